//! Phone and fax numbers. One with its country's code needs no keyword.

use super::Row;

const KEYWORDS: &[&str] = &[
    "cell",
    "contact",
    "fax",
    "fax number",
    "mobile",
    "phone",
    "phone number",
    "tel",
    "telephone",
    "telephone number",
];
const BRAZILIAN: &[&str] = &[
    "cel",
    "cell",
    "celular",
    "contact",
    "fax",
    "fax number",
    "fone",
    "mobile",
    "móvel",
    "número residencial",
    "numero residencial",
    "phone",
    "phone number",
    "tel",
    "telefone",
    "telephone",
    "telephone number",
];

pub(super) const ROWS: &[Row] = &[
    Row::free("PhoneNumber-BR", r"(?:\+|\b00)55(?:[ .()-]{0,2}\d){10,11}\b"),
    Row::free("PhoneNumber-BR", r"(?:\b|\()\d{2}\)?[ .-]?9?\d{4}[ .-]?\d{4}\b").near(BRAZILIAN),
    Row::free("PhoneNumber-DE", r"(?:\+|\b00)49(?:[ ./()-]{0,3}\d){6,13}\b"),
    Row::free("PhoneNumber-DE", r"(?:\b|\()0\d(?:[ ./()-]{0,3}\d){5,11}\b").near(KEYWORDS),
    Row::free("PhoneNumber-ES", r"(?:\+|\b00)34(?:[ .-]?\d){9}\b"),
    Row::free("PhoneNumber-ES", r"\b[6-9]\d{2}(?:[ .-]?\d){6}\b").near(KEYWORDS),
    Row::free("PhoneNumber-FR", r"(?:\+|\b00)33(?:[ .()-]{0,3}\d){9,10}\b"),
    Row::free("PhoneNumber-FR", r"\b0[1-9](?:[ .-]?\d{2}){4}\b").near(KEYWORDS),
    Row::free("PhoneNumber-GB", r"(?:\+|\b00)44(?:[ .()-]{0,3}\d){9,11}\b"),
    Row::free("PhoneNumber-GB", r"(?:\b|\()0\d(?:[ .()-]{0,2}\d){8,9}\b").near(KEYWORDS),
    Row::free("PhoneNumber-IT", r"(?:\+|\b00)39(?:[ ./-]?\d){6,11}\b"),
    Row::free("PhoneNumber-IT", r"\b[03](?:[ ./-]?\d){5,10}\b").near(KEYWORDS),
    // Canada has the same form.
    Row::free("PhoneNumber-US", r"(?:\+1[ .-]?|\b1[ .-])\(?[2-9]\d{2}\)?[ .-]?\d{3}[ .-]?\d{4}\b"),
    Row::free("PhoneNumber-US", r"(?:\b|\()[2-9]\d{2}\)?[ .-]?\d{3}[ .-]?\d{4}\b").near(KEYWORDS),
];
