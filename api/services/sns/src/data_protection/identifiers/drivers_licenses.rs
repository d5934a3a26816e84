//! Driver's licences. Formats vary by country and sometimes by region. Any code with four digits
//! near one of the country's keywords therefore matches.

use super::Row;
use super::checksums::four_digits;

const ENGLISH: &[&str] = &[
    "dl#",
    "dl:",
    "dl :",
    "dlno#",
    "driver licence",
    "driver license",
    "driver permit",
    "drivers lic.",
    "drivers licence",
    "driver's licence",
    "drivers license",
    "driver's license",
    "drivers permit",
    "driver's permit",
    "drivers permit number",
    "driving licence",
    "driving license",
    "driving permit",
];
const CANADIAN: &[&str] = &[
    "dl#",
    "dl:",
    "dlno#",
    "driver licence",
    "driver license",
    "driver permit",
    "drivers lic.",
    "drivers licence",
    "driver's licence",
    "drivers license",
    "driver's license",
    "drivers permit",
    "driver's permit",
    "driving licence",
    "driving license",
    "driving permit",
    "permis de conduire",
];
const GERMAN: &[&str] = &[
    "fuehrerschein",
    "fuehrerschein- nr",
    "fuehrerscheinnummer",
    "fuhrerschein",
    "führerschein",
    "fuhrerschein- nr",
    "führerschein- nr",
    "fuhrerscheinnummer",
    "führerscheinnummer",
];
const BELGIAN: &[&str] = &[
    "fuehrerschein",
    "fuehrerscheinnummer",
    "fuhrerschein",
    "führerschein",
    "fuhrerscheinnummer",
    "führerscheinnummer",
    "numéro permis conduire",
    "permis de conduire",
    "rijbewijs",
    "rijbewijsnummer",
];
const PORTUGUESE: &[&str] = &[
    "carta de condução",
    "carteira de habilitação",
    "carteira de motorist",
    "carteira habilitação",
    "carteira motorist",
    "licença condução",
    "licença de condução",
    "número de licença",
    "número licença",
    "permissão condução",
    "permissão de condução",
];
const SPANISH: &[&str] = &[
    "carnet conducer",
    "carnet de conducir",
    "el carnet de conducer",
    "licencia conducer",
    "licencia de manejo",
    "número carnet conducer",
    "número de carnet de conducer",
    "número de permiso conducer",
    "número de permiso de conducer",
    "número licencia conducer",
    "número permiso conducer",
    "permiso conducción",
    "permiso conducer",
    "permiso de conducción",
];

/// A country's licences.
const fn of(name: &'static str, keywords: &'static [&'static str]) -> Row {
    Row::word(name, r"[A-Z0-9][A-Z0-9/-]{3,19}")
        .checked(four_digits)
        .near(keywords)
}

pub(super) const ROWS: &[Row] = &[
    of(
        "DriversLicense-AT",
        &["führerschein", "fuhrerschein", "führerschein republik österreich"],
    ),
    of("DriversLicense-AU", ENGLISH),
    of("DriversLicense-BE", BELGIAN),
    of(
        "DriversLicense-BG",
        &[
            "превозно средство",
            "свидетелство за управление на моторно",
            "свидетелство за управление на мпс",
            "сумпс",
            "шофьорска книжка",
        ],
    ),
    of("DriversLicense-CA", CANADIAN),
    of("DriversLicense-CY", &["άδεια οδήγησης"]),
    of(
        "DriversLicense-CZ",
        &[
            "číslo licence",
            "císlo licence řidiče",
            "číslo řidičského průkazu",
            "ovladače lic.",
            "povolení k jízdě",
            "povolení řidiče",
            "řidiči povolení",
            "řidičský prúkaz",
            "řidičský průkaz",
        ],
    ),
    of("DriversLicense-DE", GERMAN),
    of("DriversLicense-DK", &["kørekort", "kørekortnummer"]),
    of(
        "DriversLicense-EE",
        &[
            "juhi litsentsi number",
            "juhiloa number",
            "juhiluba",
            "juhiluba number",
        ],
    ),
    of("DriversLicense-ES", SPANISH),
    of(
        "DriversLicense-FI",
        &[
            "ajokortin numero",
            "ajokortti",
            "förare lic.",
            "körkort",
            "körkort nummer",
            "kuljettaja lic.",
            "permis de conduire",
        ],
    ),
    of("DriversLicense-FR", &["permis de conduire"]),
    of("DriversLicense-GB", ENGLISH),
    of(
        "DriversLicense-GR",
        &["άδεια οδήγησης", "δεια οδήγησης", "adeia odigisis"],
    ),
    of("DriversLicense-HR", &["vozačka dozvola"]),
    of(
        "DriversLicense-HU",
        &[
            "illesztőprogramok lic",
            "jogosítvány",
            "jogsi",
            "licencszám",
            "vezető engedély",
            "vezetői engedély",
        ],
    ),
    of("DriversLicense-IE", &["ceadúnas tiomána"]),
    of(
        "DriversLicense-IT",
        &[
            "patente di guida",
            "patente di guida numero",
            "patente guida",
            "patente guida numero",
        ],
    ),
    of("DriversLicense-LT", &["vairuotojo pažymėjimas"]),
    of("DriversLicense-LU", &["fahrerlaubnis", "führerschäin"]),
    of(
        "DriversLicense-LV",
        &[
            "autovadītāja apliecība",
            "licences numurs",
            "vadītāja apliecība",
            "vadītāja apliecības numurs",
            "vadītāja atļauja",
            "vadītāja licences numurs",
            "vadītāji lic.",
        ],
    ),
    of("DriversLicense-MT", &["liċenzja tas-sewqan"]),
    of(
        "DriversLicense-NL",
        &["permis de conduire", "rijbewijs", "rijbewijsnummer"],
    ),
    of(
        "DriversLicense-PL",
        &["numer licencyjny", "prawo jazdy", "zezwolenie na prowadzenie"],
    ),
    of("DriversLicense-PT", PORTUGUESE),
    of(
        "DriversLicense-RO",
        &["numărul permisului de conducere", "permis de conducere"],
    ),
    of(
        "DriversLicense-SE",
        &[
            "ajokortin numero",
            "dlno# ajokortti",
            "drivere lic.",
            "förare lic.",
            "körkort",
            "körkort nummer",
            "körkortsnummer",
            "kuljettajat lic.",
        ],
    ),
    of("DriversLicense-SI", &["vozniško dovoljenje"]),
    of(
        "DriversLicense-SK",
        &[
            "číslo licencie",
            "číslo vodičského preukazu",
            "ovládače lic.",
            "povolenia vodičov",
            "povolenie jazdu",
            "povolenie na jazdu",
            "povolenie vodiča",
            "vodičský preukaz",
        ],
    ),
    of("DriversLicense-US", ENGLISH),
];
