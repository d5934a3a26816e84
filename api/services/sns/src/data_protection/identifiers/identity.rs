//! Government identifiers: identity cards, social security numbers and passports.

use super::Row;
use super::checksums::{digits, letters_and_digits, luhn, number};

/// The number of INSEE, which is also that of social security: sex, year, month, place, and a key.
pub(super) const FRENCH: &str =
    concat!(r"[12] ?\d{2} ?(?:0[1-9]|1[0-2]|[2-9]\d) ?(?:\d{2}|2[AB])", r" ?\d{3} ?\d{3} ?\d{2}");
/// The letters that follow from the number of a Spanish document.
const SPANISH_LETTERS: &[u8; 23] = b"TRWAGMYFPDXBNJZSQVHLCKE";
const ITALIAN_ODD: [u32; 26] =
    [1, 0, 5, 7, 9, 13, 15, 17, 19, 21, 2, 4, 18, 20, 11, 3, 6, 8, 12, 14, 16, 10, 22, 25, 24, 23];

pub(super) const ROWS: &[Row] = &[
    Row::word("InseeCode-FR", FRENCH).checked(french).near(&[
        "assurance sociale",
        "carte nationale d’identité",
        "cni",
        "code sécurité sociale",
        "French social security number",
        "fssn#",
        "insee",
        "insurance number",
        "national id number",
        "nationalid#",
        "numéro d'assurance",
        "sécurité sociale",
        "sécurité sociale non.",
        "sécurité sociale numéro",
        "social",
        "social security",
        "social security number",
        "socialsecuritynumber",
        "ss#",
        "ssn",
        "ssn#",
    ]),
    Row::word(
        "NationalIdentificationNumber-DE",
        r"[CFGHJKLMNPRTVWXYZ][CFGHJKLMNPRTVWXYZ0-9]{8}\d?",
    )
    .checked(|value| !digits(value).is_empty())
    .near(&[
        "ausweisnummer",
        "id number",
        "identification number",
        "identity number",
        "insurance number",
        "personal id",
        "personalausweis",
    ]),
    Row::word("NationalIdentificationNumber-ES", r"\d{8}[ -]?[A-Z]").checked(spanish).near(&[
        "dni",
        "dni#",
        "dninúmero#",
        "documento nacional de identidad",
        "identidad único",
        "identidadúnico#",
        "insurance number",
        "national identification number",
        "national identity",
        "nationalid#",
        "nationalidno#",
        "número nacional identidad",
        "personal identification number",
        "personal identity no",
        "unique identity number",
        "uniqueid#",
    ]),
    Row::word(
        "NationalIdentificationNumber-IT",
        concat!(
            r"[A-Z]{3} ?[A-Z]{3} ?[0-9LMNP-V]{2}[A-EHLMPRST][0-9LMNP-V]{2}",
            r" ?[A-Z][0-9LMNP-V]{3}[A-Z]"
        ),
    )
    .checked(italian)
    .near(&[
        "codice fiscal",
        "codice fiscale",
        "dati anagrafici",
        "ehic",
        "health card",
        "health insurance card",
        "p. iva",
        "partita i.v.a.",
        "personal data",
        "tax code",
        "tessera sanitaria",
    ]),
    Row::word(
        "NationalInsuranceNumber-GB",
        r"[A-CEGHJ-PR-TW-Z][A-CEGHJ-NPR-TW-Z][ -]?\d{2}[ -]?\d{2}[ -]?\d{2}[ -]?[A-D]",
    )
    .near(&[
        "insurance no.",
        "insurance number",
        "insurance#",
        "national insurance number",
        "nationalinsurance#",
        "nationalinsurancenumber",
        "nin",
        "nino",
    ]),
    Row::word("PassportNumber-CA", r"[A-Z]{2}\d{6}|[A-Z]\d{6}[A-Z]{2}").near(&[
        "passeport",
        "passeport#",
        "passport",
        "passport#",
        "passportno",
        "passportno#",
    ]),
    Row::word("PassportNumber-DE", r"[CFGHJKLMNPRTVWXYZ][CFGHJKLMNPRTVWXYZ0-9]{8}\d?")
        .checked(|value| !digits(value).is_empty())
        .near(&[
            "ausstellungsdatum",
            "ausstellungsort",
            "geburtsdatum",
            "passport",
            "passports",
            "reisepass",
            "reisepass–nr",
            "reisepassnummer",
        ]),
    Row::word("PassportNumber-ES", r"[A-Z]{2,3}-?\d{6}").near(&[
        "españa pasaporte",
        "libreta pasaporte",
        "número pasaporte",
        "pasaporte",
        "passport",
        "passport book",
        "passport no",
        "passport number",
        "spain passport",
    ]),
    Row::word("PassportNumber-FR", r"\d{2}[A-Z]{2}\d{5}").near(&[
        "numéro de passeport",
        "passeport",
        "passeport#",
        "passeport #",
        "passeportn °",
        "passeport n °",
        "passeportNon",
        "passeport non",
    ]),
    Row::word("PassportNumber-GB", r"\d{9}").near(&[
        "passeport #",
        "passeport n °",
        "passeportNon",
        "passeport non",
        "passeportn °",
        "passport #",
        "passport no",
        "passport number",
        "passport#",
        "passportid",
    ]),
    Row::word("PassportNumber-IT", r"[A-Z]{2}\d{7}|[A-Z]\d{8}").near(&[
        "italian passport number",
        "numéro passeport",
        "numéro passeport italien",
        "passaporto",
        "passaporto italiana",
        "passaporto numero",
        "passport number",
        "repubblica italiana passaporto",
    ]),
    Row::word("PassportNumber-US", r"[A-Z0-9]\d{8}").near(&["passport", "travel document"]),
    Row::word("PermanentResidenceNumber-CA", r"[A-Z]{2}[ -]?(?:\d{10}|\d{7})").near(&[
        "carte résident permanent",
        "numéro carte résident permanent",
        "numéro résident permanent",
        "permanent resident card",
        "permanent resident card number",
        "permanent resident no",
        "permanent resident no.",
        "permanent resident number",
        "pr no",
        "pr no.",
        "pr non",
        "pr number",
        "résident permanent no.",
        "résident permanent non",
    ]),
    Row::word("RgNumber-BR", r"\d{1,2}\.?\d{3}\.?\d{3}-?[0-9X]").near(&["registro geral", "rg"]),
    Row::word("SocialInsuranceNumber-CA", r"\d{3}[ -]?\d{3}[ -]?\d{3}").checked(luhn).near(&[
        "canadian id",
        "numéro d'assurance sociale",
        "social insurance number",
        "sin",
    ]),
    Row::word("Ssn-ES", r"\d{2}[ /-]?\d{8}[ /-]?\d{2}").near(&[
        "número de la seguridad social",
        "social security no.",
        "social security no. número de la seguridad social",
        "social security number",
        "socialsecurityno#",
        "ssn",
        "ssn#",
    ]),
    Row::word("Ssn-US", r"\d{3}-\d{2}-\d{4}|\d{3} \d{2} \d{4}|\d{9}")
        .checked(social_security)
        .near(&["social security", "ss#", "ssn"]),
];

/// The number without its last two digits, and these, give 97. Corsica's places have a letter.
pub(super) fn french(value: &[u8]) -> bool {
    let value = letters_and_digits(value);
    let department = match value.get(6) {
        Some(b'A') => 19,
        Some(b'B') => 18,
        _ => number(&digits(&value[5..7])),
    };
    let (before, after) = (number(&digits(&value[..5])), number(&digits(&value[7..13])));
    let whole = (before * 100 + department) * 1_000_000 + after;
    97 - whole % 97 == number(&digits(&value[13..]))
}

/// A number and the letter that follows from it. X, Y and Z stand for a first digit.
pub(super) fn spanish(value: &[u8]) -> bool {
    let value = letters_and_digits(value);
    let Some((letter, number_part)) = value.split_last() else {
        return false;
    };
    let first = match number_part.first() {
        Some(b'Y') => 1,
        Some(b'Z') => 2,
        _ => 0,
    };
    let number = first * 10_000_000 + number(&digits(number_part));
    *letter == SPANISH_LETTERS[(number % 23) as usize]
}

fn italian(value: &[u8]) -> bool {
    let value = letters_and_digits(value);
    let Some((letter, code)) = value.split_last() else {
        return false;
    };
    let sum: u32 = code
        .iter()
        .enumerate()
        .map(|(place, byte)| {
            let value = match byte {
                b'0'..=b'9' => byte - b'0',
                letter => letter - b'A',
            };
            // Places count from 1.
            if place % 2 == 0 { ITALIAN_ODD[usize::from(value)] } else { u32::from(value) }
        })
        .sum();
    u32::from(letter - b'A') == sum % 26
}

/// Rejects numbers that were never issued.
fn social_security(value: &[u8]) -> bool {
    let digits = digits(value);
    let area = number(&digits[..3]);
    let is_given = !matches!(area, 0 | 666 | 900..);
    is_given && number(&digits[3..5]) > 0 && number(&digits[5..]) > 0
}
