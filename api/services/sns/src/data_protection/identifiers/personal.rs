//! Personal data: locations, contact details, birth dates and vehicles.

use std::net::{Ipv4Addr, Ipv6Addr};
use std::str;

use super::Row;

pub(super) const ROWS: &[Row] = &[
    Row::word("CepCode-BR", r"\d{5}-?\d{3}").near(&[
        "cep",
        "código de endereçamento postal",
        "codigo de endereçamento postal",
    ]),
    Row::word(
        "DateOfBirth",
        concat!(
            r"\d{1,2}[ ./-]\d{1,2}[ ./-](?:\d{4}|\d{2})|\d{4}[ ./-]\d{1,2}[ ./-]\d{1,2}",
            r"|\d{1,2}(?:st|nd|rd|th|\.)?[ /-]?(?:of )?",
            r"(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6},?[ /-]?\d{2,4}",
            r"|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}\.?[ /-]?",
            r"\d{1,2}(?:st|nd|rd|th)?,?[ /-]\d{2,4}"
        ),
    )
    .near(&["dob", "date of birth", "birthdate", "birth date", "birthday", "b-day", "bday"]),
    // Letters of all alphabets count: they have bytes from 80 on.
    Row::free(
        "EmailAddress",
        concat!(
            r"[a-z0-9_+\x80-\xff][a-z0-9._%+'\x80-\xff-]*",
            r"@(?:[a-z0-9\x80-\xff][a-z0-9\x80-\xff-]*\.)+[a-z\x80-\xff]{2,}"
        ),
    ),
    // More than four parts is not an IP address.
    Row::word("IpAddress", r"\d{1,3}(?:\.\d{1,3}){3,}").checked(parses::<Ipv4Addr>).whole(),
    // `std::fs` is not an address, and `::` alone is the unspecified address.
    Row::free(
        "IpAddress",
        concat!(
            r"(?:(?:\\[nrt]|\b)[0-9a-f]{1,4}:|\B::)(?:[0-9a-f]{0,4}:){0,7}",
            r"(?:\d{1,3}(?:\.\d{1,3}){3}\b|[0-9a-f]{1,4}\b|\B)"
        ),
    )
    .checked(|value| value.len() > 2 && parses::<Ipv6Addr>(value)),
    Row::free("LatLong", r"(?:\\[nrt]-?|\B-|\b)\d{1,2}\.\d{2,} ?[,;/ ] ?-?\d{1,3}\.\d{2,}\b")
        .checked(coordinates)
        .near(&[
            "coordinate",
            "coordinates",
            "lat long",
            "latitude longitude",
            "location",
            "position",
        ]),
    Row::word(
        "PostalCode-CA",
        r"(?-i:[ABCEGHJ-NPRSTVXY]\d[ABCEGHJ-NPRSTV-Z][ -]?\d[ABCEGHJ-NPRSTV-Z]\d)",
    ),
    Row::word("VehicleIdentificationNumber", r"[A-HJ-NPR-Z0-9]{13}\d{4}")
        .checked(|value| value.iter().any(u8::is_ascii_alphabetic))
        .near(&[
            "Fahrgestellnummer",
            "niv",
            "numarul de identificare",
            "numarul seriei de sasiu",
            "serie sasiu",
            "numer VIN",
            "Número de Identificação do Veículo",
            "Número de Identificación de Automóviles",
            "numéro d'identification du véhicule",
            "vehicle identification number",
            "vin",
            "VIN numeris",
        ]),
    Row::word("ZipCode-US", r"\d{5}(?:-\d{4})?").near(&["zip code", "zip+4"]),
];

fn parses<T: str::FromStr>(value: &[u8]) -> bool {
    str::from_utf8(value).is_ok_and(|text| text.parse::<T>().is_ok())
}

/// Degrees of latitude and longitude.
fn coordinates(value: &[u8]) -> bool {
    let text = str::from_utf8(value).unwrap_or_default();
    let parts = text.split([',', ';', '/', ' ']).filter(|part| !part.is_empty());
    let degrees: Vec<f64> = parts.filter_map(|part| part.parse().ok()).collect();
    matches!(degrees[..], [latitude, longitude] if latitude.abs() <= 90.0 && longitude.abs() <= 180.0)
}
