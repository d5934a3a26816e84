//! Financial data. Bank accounts of European countries are found by their IBAN.

use super::Row;
use super::checksums::{digits, iban, is_luhn, number};

const CARD: &[&str] = &[
    "account number",
    "american express",
    "amex",
    "bank card",
    "card",
    "card num",
    "card number",
    "cc #",
    "ccn",
    "check card",
    "credit",
    "credit card#",
    "dankort",
    "debit",
    "debit card",
    "diners club",
    "discover",
    "electron",
    "elo verification code",
    "japanese card bureau",
    "jcb",
    "mastercard",
    "mc",
    "pan",
    "payment account number",
    "payment card number",
    "pcn",
    "union pay",
    "visa",
];

/// Numbers that issuers have reserved for tests, and that would pass. AWS does not report them.
const TEST_CARDS: [u64; 47] = [
    4222222222222,
    4911830000000,
    30569309025904,
    34343434343434,
    36148900647913,
    36700102000000,
    38520000023237,
    371449635398431,
    378282246310005,
    378734493671000,
    2222405343248877,
    2222990905257051,
    2223007648726984,
    2223577120017656,
    3528000700000000,
    3530111333300000,
    3566002020360505,
    4012888888881881,
    4111111111111111,
    4444333322221111,
    4462030000000000,
    4484070000000000,
    4917300800000000,
    4917610000000000,
    5019717010103742,
    5105105105105100,
    5111010030175156,
    5185540810000019,
    5200828282828210,
    5204230080000017,
    5204740009900014,
    5420923878724339,
    5454545454545454,
    5455330760000018,
    5506900490000436,
    5506900490000444,
    5506900510000234,
    5506920809243667,
    5506922400634930,
    5506927427317625,
    5553042241984105,
    5555553753048194,
    5555555555554444,
    6011000400000000,
    6011000990139424,
    6011111111111117,
    4917610000000000003,
];

pub(super) const ROWS: &[Row] = &[
    Row::word("BankAccountNumber-DE", r"DE\d{2}(?:[ -]?\d{4}){4}[ -]?\d{2}").checked(iban).near(&[
        "account code",
        "account number",
        "accountno#",
        "accountnumber#",
        "bankleitzahl",
        "bban",
        "customer account id",
        "customer account number",
        "customer bank account id",
        "geheimzahl",
        "iban",
        "kartennummer",
        "kontonummer",
        "kreditkartennummer",
        "sepa",
    ]),
    Row::word("BankAccountNumber-ES", r"ES\d{2}(?:[ -]?\d{4}){5}").checked(iban).near(&[
        "account code",
        "account number",
        "accountno#",
        "accountnumber#",
        "bban",
        "código cuenta",
        "código cuenta bancaria",
        "cuenta cliente id",
        "customer account ID",
        "customer account number",
        "customer bank account id",
        "iban",
        "número cuenta bancaria cliente",
        "número cuenta cliente",
    ]),
    Row::word("BankAccountNumber-FR", r"FR\d{2}(?:[ -]?[A-Z0-9]{4}){5}[ -]?[A-Z0-9]{3}")
        .checked(iban)
        .near(&[
            "account code",
            "account number",
            "accountno#",
            "accountnumber#",
            "bban",
            "code bancaire",
            "compte bancaire",
            "customer account id",
            "customer account number",
            "customer bank account id",
            "iban",
            "numéro de compte",
        ]),
    Row::word("BankAccountNumber-GB", r"GB\d{2}[ -]?[A-Z]{4}(?:[ -]?\d{4}){3}[ -]?\d{2}")
        .checked(iban)
        .near(&[
            "account code",
            "account number",
            "accountno#",
            "accountnumber#",
            "bban",
            "customer account id",
            "customer account number",
            "customer bank account id",
            "iban",
            "sepa",
        ]),
    Row::word("BankAccountNumber-IT", r"IT\d{2}(?:[ -]?[A-Z0-9]{4}){5}[ -]?[A-Z0-9]{3}")
        .checked(iban)
        .near(&[
            "account code",
            "account number",
            "accountno#",
            "accountnumber#",
            "bban",
            "codice bancario",
            "conto bancario",
            "customer account id",
            "customer account number",
            "customer bank account id",
            "iban",
            "numero di conto",
        ]),
    Row::word("BankAccountNumber-US", r"\d{6,17}").near(&[
        "bank account",
        "bank acct",
        "checking account",
        "checking acct",
        "deposit account",
        "deposit acct",
        "savings account",
        "savings acct",
        "chequing account",
        "chequing acct",
    ]),
    Row::word(
        "CreditCardExpiration",
        r"(?:0?[1-9]|1[0-2]) ?[/-] ?(?:20)?\d{2}|20\d{2}[/-](?:0[1-9]|1[0-2])",
    )
    .near(&["exp d", "exp m", "exp y", "expiration", "expiry"]),
    Row::free(
        "CreditCardMagneticStripe",
        r"%B\d{13,19}\^[^^?]{2,26}\^\d{4}[^?]{0,60}\?|;\d{13,19}=\d{4}[^?]{0,40}\?",
    )
    .near(&["card data", "iso7813", "mag", "magstripe", "stripe", "swipe"]),
    Row::word(
        "CreditCardNumber",
        concat!(
            r"[2-6]\d{3}(?:[ -]?\d{4}){3}(?:[ -]?\d{3})?",
            r"|3\d{3}[ -]?\d{6}[ -]?\d{4,5}|[2-6]\d{12,18}"
        ),
    )
    .checked(card)
    .near(CARD),
    Row::word("CreditCardSecurityCode", r"\d{3,4}").near(&[
        "card id",
        "card identification code",
        "card identification number",
        "card security code",
        "card validation code",
        "card validation number",
        "card verification data",
        "card verification value",
        "cvc",
        "cvc2",
        "cvv",
        "cvv2",
        "elo verification code",
    ]),
];

/// The prefixes are those of the issuers that AWS lists.
fn card(value: &[u8]) -> bool {
    let digits = digits(value);
    if !(13..=19).contains(&digits.len()) {
        return false;
    }
    let is_issued = match number(&digits[..4]) {
        // Diners Club, JCB, American Express
        3000..=3059 | 3528..=3589 | 3400..=3499 | 3600..=3999 => true,
        // Visa and Electron; Mastercard; Dankort
        4000..=4999 | 2221..=2720 | 5100..=5599 | 5019 => true,
        // UnionPay, Discover
        6200..=6299 | 6011 | 6440..=6599 => true,
        _ => false,
    };
    is_issued && is_luhn(&digits) && !TEST_CARDS.contains(&number(&digits))
}
