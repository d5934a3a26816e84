//! Health: insurance and medical numbers.

use super::Row;
use super::checksums::{digits, is_luhn, is_uniform, weighted};

const EUROPEAN_CARD: &[&str] = &[
    "assicurazione sanitaria numero",
    "carta assicurazione numero",
    "carte d’assurance maladie",
    "carte européenne d'assurance maladie",
    "ceam",
    "ehic",
    "ehic#",
    "finland health insurance card",
    "finlandehicnumber#",
    "finska sjukförsäkringskort",
    "gesundheitskarte",
    "hälsokort",
    "health card",
    "health card number",
    "health insurance card",
    "health insurance number",
    "insurance card number",
    "krankenversicherungskarte",
    "krankenversicherungsnummer",
    "medical account number",
    "numero conto medico",
    "numéro d’assurance maladie",
    "numéro de carte d’assurance",
    "numéro de compte medical",
    "número de cuenta médica",
    "número de seguro de salud",
    "número de tarjeta de seguro",
    "sairaanhoitokortin",
    "sairausvakuutuskortti",
    "sairausvakuutusnumero",
    "sjukförsäkring nummer",
    "sjukförsäkringskort",
    "suomen sairausvakuutuskortti",
    "suomi ehic-numero",
    "tarjeta de salud",
    "terveyskortti",
    "tessera sanitaria assicurazione numero",
    "versicherungsnummer",
];

pub(super) const ROWS: &[Row] = &[
    Row::word("DrugEnforcementAgencyNumber-US", r"[A-Z][A-Z9]\d{7}")
        .checked(drug_enforcement)
        .near(&["dea number", "dea registration"]),
    Row::word("HealthcareProcedureCode-US", r"[A-V]\d{4}|\d{4}[0-9FMTU]").near(&[
        "current procedural terminology",
        "hcpcs",
        "healthcare common procedure coding system",
    ]),
    // The number of the card: 80 for health, a country, an institution, and a serial number.
    Row::word("HealthInsuranceCardNumber-EU", r"80(?:[ -]?\d){18}").near(EUROPEAN_CARD),
    Row::word("HealthInsuranceClaimNumber-US", r"\d{3}-?\d{2}-?\d{4}-?[A-Z][A-Z0-9]?").near(&[
        "health insurance claim number",
        "hic no",
        "hic no.",
        "hic number",
        "hic#",
        "hicn",
        "hicn#.",
        "hicno#",
    ]),
    Row::word("HealthInsuranceNumber-FR", super::identity::FRENCH)
        .checked(super::identity::french)
        .near(&["carte d'assuré social", "carte vitale", "insurance card"]),
    Row::word(
        "MedicareBeneficiaryNumber-US",
        concat!(
            r"[1-9][AC-HJKMNP-RT-Y][AC-HJKMNP-RT-Y0-9]\d-?",
            r"[AC-HJKMNP-RT-Y][AC-HJKMNP-RT-Y0-9]\d-?[AC-HJKMNP-RT-Y]{2}\d{2}"
        ),
    )
    .near(&["mbi", "medicare beneficiary"]),
    Row::word(
        "NationalDrugCode-US",
        r"\d{4}-\d{4}-\d{2}|\d{5}-\d{3}-\d{2}|\d{5}-\d{4}-\d{1,2}|\d{10,11}",
    )
    .near(&["national drug code", "ndc"]),
    Row::word("NationalProviderId-US", r"[12]\d{9}").checked(provider).near(&[
        "hipaa",
        "n.p.i",
        "national provider",
        "npi",
    ]),
    Row::word("NhsNumber-GB", r"\d{3}[ -]?\d{3}[ -]?\d{4}")
        .checked(health_service)
        .near(&["national health service", "NHS"]),
    Row::word("PersonalHealthNumber-CA", r"\d{4}[ -]?\d{3}[ -]?\d{3}|\d{5}-?\d{4}").near(&[
        "canada healthcare number",
        "msp number",
        "personal healthcare number",
        "phn",
        "soins de santé",
    ]),
];

fn drug_enforcement(value: &[u8]) -> bool {
    // The second character may be a 9.
    let digits = digits(&value[2..]);
    weighted(&digits, [1, 2, 1, 2, 1, 2]) % 10 == digits[6]
}

/// The Luhn check, with the prefix for health in the United States.
fn provider(value: &[u8]) -> bool {
    is_luhn(&[&[8, 0, 8, 4, 0], digits(value).as_slice()].concat())
}

fn health_service(value: &[u8]) -> bool {
    let digits = digits(value);
    let check = 11 - weighted(&digits, (2..=10).rev()) % 11;
    !is_uniform(&digits) && check % 11 == digits[9]
}
