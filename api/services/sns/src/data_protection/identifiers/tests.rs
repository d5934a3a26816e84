//! Each identifier finds what it is for, and leaves alone what only looks alike.

use super::{KNOWN, NOT_FOUND, PHONE_NUMBER, Row, managed};

/// Texts with the values that an identifier finds in `«»`. The first one of each has a value, and
/// another one has none.
const TEXTS: &[(&str, &[&str])] = &[
    (
        "AwsSecretKey",
        &[
            "aws_secret_access_key=«wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY»",
            r#"{"credentials":"\n«wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY»"}"#,
            "secret key: wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEYS",
            "secret key: da39a3ee5e6b4b0d3255bfef95601890afd80709",
        ],
    ),
    (
        "BankAccountNumber-DE",
        &[
            "IBAN «DE89370400440532013000», BIC",
            "iban: «DE89 3704 0044 0532 0130 00»",
            "IBAN DE88370400440532013000",
        ],
    ),
    (
        "BankAccountNumber-ES",
        &["iban «ES91 2100 0418 4502 0005 1332»", "iban ES92 2100 0418 4502 0005 1332"],
    ),
    (
        "BankAccountNumber-FR",
        &["iban «FR1420041010050500013M02606»", "iban FR1420041010050500013M02607"],
    ),
    (
        "BankAccountNumber-GB",
        &["iban «GB29 NWBK 6016 1331 9268 19»", "iban GB29 NWBK 6016 1331 9268 18"],
    ),
    (
        "BankAccountNumber-IT",
        &["iban «IT60X0542811101000000123456»", "iban IT60X0542811101000000123457"],
    ),
    ("BankAccountNumber-US", &["bank account «123456789»", "bank account 12345"]),
    ("CepCode-BR", &["CEP «01310-100»", "CEP 1310-100"]),
    ("Cnpj-BR", &["CNPJ «11.222.333/0001-81»", "CNPJ 11.222.333/0001-82"]),
    ("CpfCode-BR", &["CPF «529.982.247-25»", "CPF 529.982.247-26", "CPF 111.111.111-11"]),
    ("CreditCardExpiration", &["expiry «09/27»", "expiry «2027-09»", "expiry 13/27"]),
    (
        "CreditCardMagneticStripe",
        &[
            "swipe «%B4539894458086459^DOE/JANE^27091010000000000?»",
            "swipe «;4539894458086459=27091010000000000?»",
            "swipe 4539894458086459",
        ],
    ),
    (
        "CreditCardNumber",
        &[
            "My credit card number is «4539894458086459»",
            "12 cards: 7 «4539 8944 5808 6459», «3400-000000-00009»",
            r#"{"customerCard":{"no_\n«4539894458086459»_"}}"#,
            // A wrong digit, a number for tests, and one that is longer.
            "card 4539894458086458, 4111111111111111, 45398944580864590000",
        ],
    ),
    ("CreditCardSecurityCode", &["CVV «123»", "cvc 12"]),
    (
        "DateOfBirth",
        &[
            "born: dob «1985-12-10»",
            "Birthday «10 December 1985»",
            "dob «Dec. 10, 1985»",
            "dob 1985",
        ],
    ),
    (
        "DrugEnforcementAgencyNumber-US",
        &["DEA number «AB1234563»", "DEA number «F91234563»", "DEA number AB1234564"],
    ),
    (
        "EmailAddress",
        &[
            "Write to «jane.doe+news@mail.example.com», or call",
            r#"{"to":"\n«jo@example.org»","cc":'«o'neil@example.org»'}"#,
            "«müller@bücher.example»",
            "jane@localhost, @jane, jane@, a@b.c",
        ],
    ),
    ("HealthInsuranceCardNumber-EU", &["EHIC «80756001234567890123»", "EHIC 123456789"]),
    ("HealthInsuranceClaimNumber-US", &["HICN «123-45-6789A»", "HICN 123-45-6789"]),
    (
        "HealthInsuranceNumber-FR",
        &["carte vitale «2 55 08 14 168 025 38»", "carte vitale 255081416802539"],
    ),
    ("HealthcareProcedureCode-US", &["HCPCS «J1100»", "HCPCS Z1100"]),
    ("IndividualTaxIdentificationNumber-US", &["ITIN «912-70-1234»", "ITIN 912-10-1234"]),
    (
        "InseeCode-FR",
        &["insee «255081416802538»", "insee «185052A00401567»", "insee 255081416802539"],
    ),
    (
        "IpAddress",
        &[
            "from «192.168.1.20», to «fe80::1». And «::1» or «2001:db8:0:0:0:0:0:1»",
            r#"{"ip":"\n«10.0.0.1»","old":"«::ffff:10.0.0.1»"}"#,
            "at 12:30:45 std::fs read 1.3.6.1.4.1.311 and 300.1.1.1, v1.2.3, ::",
        ],
    ),
    (
        "LatLong",
        &[
            "position «41.948614,-87.655311»",
            "position «-33.8688, 151.2093»",
            "position 41.948614, 187.655311",
        ],
    ),
    ("MedicareBeneficiaryNumber-US", &["MBI «1EG4-TE5-MK73»", "MBI 1BG4-TE5-MK73"]),
    ("NationalDrugCode-US", &["NDC «0777-3105-02»", "NDC 777-310-02"]),
    (
        "NationalIdentificationNumber-DE",
        &["Ausweisnummer «L01X00T471»", "Ausweisnummer CFGHJKLMN, L01X"],
    ),
    ("NationalIdentificationNumber-ES", &["DNI «12345678Z»", "DNI 12345678A"]),
    (
        "NationalIdentificationNumber-IT",
        &["codice fiscale «RSSMRA85T10A562S»", "codice fiscale RSSMRA85T10A562T"],
    ),
    ("NationalInsuranceNumber-GB", &["NINO «AB 12 34 56 C»", "NINO AB 12 34 56 E, QQ 12 34 56 C"]),
    ("NationalProviderId-US", &["NPI «1234567893»", "NPI 1234567890"]),
    ("NhsNumber-GB", &["NHS «943 476 5919»", "NHS 943 476 5918"]),
    ("NieNumber-ES", &["NIE «X1234567L»", "NIE X1234567M"]),
    ("NifNumber-ES", &["NIF «12345678Z»", "NIF 12345678A"]),
    (
        "OpenSshPrivateKey",
        &[
            "a «-----BEGIN OPENSSH PRIVATE KEY-----\nb3Bl+/=\n-----END OPENSSH PRIVATE KEY-----» b",
            "-----BEGIN OPENSSH PUBLIC KEY-----",
        ],
    ),
    ("PassportNumber-CA", &["passport «AB123456»", "passport AB12345"]),
    ("PassportNumber-DE", &["Reisepass «C01X00T47»", "Reisepass CFGHJKLMN"]),
    ("PassportNumber-ES", &["pasaporte «AAA123456»", "pasaporte A123456"]),
    ("PassportNumber-FR", &["passeport «12AB34567»", "passeport 12A345678"]),
    ("PassportNumber-GB", &["passport number «123456789»", "passport number 12345678"]),
    ("PassportNumber-IT", &["passaporto «AA1234567»", "passaporto AA123456"]),
    ("PassportNumber-US", &["passport «C12345678»", "passport 12345678"]),
    ("PermanentResidenceNumber-CA", &["PR number «RA0302123456»", "PR number RA03021"]),
    ("PersonalHealthNumber-CA", &["PHN «9876 543 210»", "PHN 98765"]),
    (
        "PgpPrivateKey",
        &[
            concat!(
                "«-----BEGIN PGP PRIVATE KEY BLOCK-----\nComment: a-b\n\nlQ==\n",
                "-----END PGP PRIVATE KEY BLOCK-----»\n"
            ),
            "-----BEGIN PGP PUBLIC KEY BLOCK-----",
        ],
    ),
    (
        "PhoneNumber",
        &["«+1 206 555 0100», «+49 (0)171 1234567», phone («206) 555-0100»", "order 2065550100"],
    ),
    ("PhoneNumber-BR", &["telefone («11) 91234-5678»", "«+55 11 91234-5678»", "1234-5678"]),
    ("PhoneNumber-DE", &["Tel. «0171/1234567»", "«+49 171 1234567»", "0171/1234567"]),
    ("PhoneNumber-ES", &["phone «612 345 678»", "«+34 612 345 678»", "612 345 678"]),
    ("PhoneNumber-FR", &["tel «01 23 45 67 89»", "«+33 1 23 45 67 89»", "01 23 45 67 89"]),
    ("PhoneNumber-GB", &["mobile «07700 900123»", "«+44 7700 900123»", "07700 900123"]),
    ("PhoneNumber-IT", &["phone «312 345 6789»", "«+39 312 345 6789»", "312 345 6789"]),
    (
        "PhoneNumber-US",
        &[
            "phone «206-555-0100»",
            "«+1 (206) 555-0100», «1-206-555-0100»",
            "206-555-0100, +1 106 555 0100",
        ],
    ),
    (
        "PkcsPrivateKey",
        &[
            r#"{"key":"«-----BEGIN RSA PRIVATE KEY-----\nMIIE\n-----END RSA PRIVATE KEY-----»\n"}"#,
            "«-----BEGIN PRIVATE KEY-----\nMIIE»",
            "-----BEGIN CERTIFICATE-----\nMIIE\n-----END CERTIFICATE-----",
        ],
    ),
    ("PostalCode-CA", &["Ottawa, «K1A 0B1»", "K1D 0B1, a1b2c3, D1A 0B1"]),
    (
        "PuttyPrivateKey",
        &[
            concat!(
                "«PuTTY-User-Key-File-2: ssh-rsa\nEncryption: none\nComment: my key\n",
                "Public-Lines: 1\nAAAA\nPrivate-Lines: 1\nAAAA\nPrivate-MAC: 0a1b»\n\nIt is mine."
            ),
            r#"{"key":"«PuTTY-User-Key-File-3: ssh-ed25519\r\nPrivate-MAC: 0a1b»","a":1}"#,
            "PuTTY-User-Manual: none",
        ],
    ),
    ("RgNumber-BR", &["RG «12.345.678-9»", "RG 12.345"]),
    ("SocialInsuranceNumber-CA", &["SIN «046 454 286»", "SIN 046 454 287"]),
    ("Ssn-ES", &["SSN «28/12345678/40»", "SSN 28/1234567/40"]),
    (
        "Ssn-US",
        &[
            "ssn: «123-45-6789»",
            r#"{"userSsn":«123456789»}"#,
            "ssn 000-45-6789, 666-45-6789, 900-45-6789, 123-00-6789, 123-45-0000, 123-45-67890",
            // The keyword is part of another word, or too far away.
            "Lessness 123-45-6789",
            "ssn ......................................................... 123-45-6789",
        ],
    ),
    ("TaxId-DE", &["Steuer-ID «86 095 742 719»", "Steuer-ID 86 095 742 718"]),
    ("TaxId-ES", &["CIF «A58818501»", "CIF I58818501"]),
    ("TaxId-FR", &["tax id «30 23 217 600 053»", "tax id 30 23 217 600 054"]),
    ("TaxId-GB", &["UTR «12345 67890»", "UTR 1234 67890"]),
    (
        "VehicleIdentificationNumber",
        &["VIN «1HGCM82633A004352»", "VIN 1HGCM82633A0O4352, 12345678901234567"],
    ),
    ("ZipCode-US", &["ZIP code «98109-1234»", "ZIP code 9810"]),
];

fn found(name: &str, text: &str) -> String {
    let identifier = format!("arn:aws:dataprotection::aws:data-identifier/{name}");
    let finder = managed(&identifier).unwrap();
    let mut marked = String::new();
    let mut done = 0;
    for range in finder.find(text.as_bytes()).ranges {
        marked.push_str(&text[done..range.start]);
        marked.push_str(&format!("«{}»", &text[range.clone()]));
        done = range.end;
    }
    marked + &text[done..]
}

#[test]
fn values_are_found_and_false_friends_are_not() {
    let mut wrong = Vec::new();
    for (name, texts) in TEXTS {
        for text in *texts {
            let found = found(name, &text.replace(['«', '»'], ""));
            if found != *text {
                wrong.push(format!("{name}: {text}\n    found: {found}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_identifier_has_a_true_and_a_false_friend() {
    for known in KNOWN.iter().filter(|known| !known.name.starts_with("DriversLicense-")) {
        let texts = TEXTS.iter().find(|(name, _)| *name == known.name);
        let (_, texts) = texts.unwrap_or_else(|| panic!("no text for {}", known.name));
        assert!(texts[0].contains('«'), "{}", known.name);
        assert!(texts.iter().any(|text| !text.contains('«')), "{}", known.name);
    }
}

/// The value of a row's first text.
fn value(row: &Row) -> &'static str {
    let texts = TEXTS.iter().find(|(name, _)| *name == row.name);
    texts.map_or("D123-4567", |(_, texts)| {
        let (_, value) = texts[0].split_once('«').unwrap();
        value.split_once('»').unwrap().0
    })
}

#[test]
fn each_keyword_counts() {
    let mut wrong = Vec::new();
    let rows = KNOWN.iter().filter(|known| known.name != PHONE_NUMBER);
    let rows = rows.flat_map(|known| &known.rows);
    for row in rows.filter(|row| !row.keywords.is_empty()) {
        let value = value(row);
        let marked = format!("«{value}»");
        let alone = format!("Here it is: {value}");
        if found(row.name, &alone) != alone {
            wrong.push(format!("{}: found without a keyword", row.name));
        }
        for keyword in row.keywords {
            for keyword in [keyword.to_string(), keyword.replace(' ', "_"), keyword.to_uppercase()]
            {
                if !found(row.name, &format!("{keyword} {value}")).contains(&marked) {
                    wrong.push(format!("{}: not found after {keyword}", row.name));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn what_cannot_be_found_is_rejected() {
    let rejected = |identifier: &str| managed(identifier).unwrap_err();
    for name in NOT_FOUND {
        let identifier = format!("arn:aws:dataprotection::aws:data-identifier/{name}");
        assert!(rejected(&identifier).starts_with("Millrace cannot find the data identifier"));
    }
    for identifier in [
        "arn:aws:dataprotection::aws:data-identifier/ShoeSize",
        "arn:aws:dataprotection::aws:data-identifier/DriversLicense",
        "arn:aws:iam::aws:data-identifier/EmailAddress",
        "EmailAddress",
    ] {
        assert_eq!(rejected(identifier), format!("Unknown data identifier {identifier}"));
    }
    let china = "arn:aws-cn:dataprotection::aws:data-identifier/EmailAddress";
    assert!(managed(china).is_ok());
    assert!(managed("arn:aws:dataprotection:us-east-1::data-identifier/EmailAddress").is_ok());
}

/// Values of all identifiers, cut and joined at random places.
#[test]
fn odd_texts_are_read_too() {
    let values = TEXTS.iter().flat_map(|(_, texts)| *texts);
    let all: String = values.map(|text| text.replace(['«', '»'], "")).collect();
    let characters: Vec<char> = all.chars().collect();
    let mut seed: u32 = 1;
    let mut next = |most: usize| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (seed >> 8) as usize % most
    };
    for _ in 0..300 {
        let mut text = String::new();
        for _ in 0..20 {
            let begin = next(characters.len());
            text.extend(characters[begin..].iter().take(next(24)));
        }
        for known in KNOWN.iter() {
            // It would panic at a place within a character.
            let found = found(known.name, &text);
            assert_eq!(found.replace(['«', '»'], ""), text, "{}", known.name);
            assert!(!found.contains("«»"), "{}: {text}", known.name);
        }
    }
}
