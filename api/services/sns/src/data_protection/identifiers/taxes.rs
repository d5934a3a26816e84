//! Tax identifiers of people and companies.

use super::Row;
use super::checksums::{digits, is_uniform, number, weighted};
use super::identity::spanish;

const SPANISH: &[&str] = &[
    "cif",
    "cif número",
    "cifnúmero#",
    "nie",
    "nif",
    "número de contribuyente",
    "número de identidad de extranjero",
    "número de identificación fiscal",
    "número de impuesto corporativo",
    "personal tax number",
    "tax id",
    "tax identification number",
    "tax number",
    "tin",
    "tin#",
];

pub(super) const ROWS: &[Row] = &[
    Row::word("Cnpj-BR", r"\d{2}\.?\d{3}\.?\d{3}/?\d{4}-?\d{2}")
        .checked(|value| brazilian(value, 9))
        .near(&[
            "cadastro nacional da pessoa jurídica",
            "cadastro nacional da pessoa juridica",
            "cnpj",
        ]),
    Row::word("CpfCode-BR", r"\d{3}\.?\d{3}\.?\d{3}-?\d{2}")
        .checked(|value| brazilian(value, 11))
        .near(&[
            "Cadastro de pessoas fisicas",
            "cadastro de pessoas físicas",
            "cadastro de pessoa física",
            "cadastro de pessoa fisica",
            "cpf",
        ]),
    Row::word(
        "IndividualTaxIdentificationNumber-US",
        r"9\d{2}[ -]?(?:5\d|6[0-5]|7\d|8[0-8]|9[0-24-9])[ -]?\d{4}",
    )
    .near(&["individual taxpayer identification number", "itin", "i.t.i.n."]),
    Row::word("NieNumber-ES", r"[XYZ][ -]?\d{7}[ -]?[A-Z]").checked(spanish).near(SPANISH),
    Row::word("NifNumber-ES", r"(?:\d{8}|[KLM][ -]?\d{7})[ -]?[A-Z]")
        .checked(spanish)
        .near(SPANISH),
    Row::word("TaxId-DE", r"[1-9]\d(?: ?\d{3}){3}").checked(german).near(&[
        "identifikationsnummer",
        "steuer id",
        "steueridentifikationsnummer",
        "steuernummer",
        "tax id",
        "tax identification number",
        "tax number",
    ]),
    Row::word("TaxId-ES", r"[A-HJNP-SUVW]-?\d{7}-?[0-9A-J]").near(SPANISH),
    Row::word("TaxId-FR", r"[0-3]\d(?: ?\d{2})(?: ?\d{3}){3}").checked(french).near(&[
        "numéro d'identification fiscale",
        "tax id",
        "tax identification number",
        "tax number",
        "tin",
        "tin#",
    ]),
    Row::word("TaxId-GB", r"\d{5} ?\d{5}").near(&[
        "paye",
        "tax id",
        "tax id no.",
        "tax id number",
        "tax identification",
        "tax identification#",
        "tax no.",
        "tax number",
        "tax reference",
        "tax#",
        "taxid#",
        "temporary reference number",
        "tin",
        "trn",
        "unique tax reference",
        "unique taxpayer reference",
        "utr",
    ]),
];

/// Two check digits. Weights rise from the right, from 2 up to a greatest one, and begin again.
fn brazilian(value: &[u8], weight_max: u32) -> bool {
    let digits = digits(value);
    let is_right = |end: usize| {
        let before: Vec<u32> = digits[..end].iter().rev().copied().collect();
        let rest = weighted(&before, (2..=weight_max).cycle()) % 11;
        digits[end] == if rest < 2 { 0 } else { 11 - rest }
    };
    let end = digits.len();
    !is_uniform(&digits) && is_right(end - 2) && is_right(end - 1)
}

/// ISO 7064, mod 11, 10.
fn german(value: &[u8]) -> bool {
    let digits = digits(value);
    let product = digits[..10].iter().fold(10, |product, digit| {
        let sum = (product + digit) % 10;
        (if sum == 0 { 10 } else { sum }) * 2 % 11
    });
    (11 - product) % 10 == digits[10]
}

fn french(value: &[u8]) -> bool {
    let digits = digits(value);
    number(&digits[..10]) % 511 == number(&digits[10..])
}
