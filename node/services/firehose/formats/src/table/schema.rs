//! Parses the Hive types of a Glue table, such as `array<struct<id:bigint,price:decimal(9,2)>>`.

use std::collections::BTreeSet;

use super::column::{HiveColumn, HiveType};

/// The most columns, including nested ones. Each has its own buffers in a Parquet writer.
const COLUMNS_MAX: usize = 2_000;
const DEPTH_MAX: usize = 16;
const STRING: HiveType = HiveType::String { chars_max: usize::MAX };

/// Returns a struct whose fields are the table's columns.
pub(super) fn parse(columns: &[(String, String)]) -> Result<HiveColumn, String> {
    let mut parser = Parser { rest: "", columns: 0 };
    let mut fields = Vec::new();
    for (name, hive_type) in columns {
        parser.rest = hive_type;
        let column = parser.column(name, 0).filter(|_| parser.rest.trim().is_empty());
        if parser.columns > COLUMNS_MAX {
            return Err(format!("The table has more than {COLUMNS_MAX} columns and fields."));
        }
        fields.push(column.ok_or_else(|| {
            format!("The type of column {name} is malformed or not supported: {hive_type:.200}")
        })?);
    }
    if fields.is_empty() || !are_distinct(&fields) {
        return Err("The table must have columns, and their names must differ.".to_owned());
    }
    Ok(HiveColumn::new("", HiveType::Struct, fields))
}

struct Parser<'a> {
    rest: &'a str,
    columns: usize,
}

impl<'a> Parser<'a> {
    fn column(&mut self, name: &str, depth: usize) -> Option<HiveColumn> {
        self.columns += 1;
        if depth > DEPTH_MAX || self.columns > COLUMNS_MAX {
            return None;
        }
        let word = self.word()?.to_ascii_lowercase();
        if self.skip('<').is_none() {
            return Some(HiveColumn::new(name, self.scalar(&word)?, Vec::new()));
        }
        let mut children = Vec::new();
        while children.is_empty() || self.skip(',').is_some() {
            let child = match (word.as_str(), children.len()) {
                ("struct", _) => self.word().filter(|_| self.skip(':').is_some())?,
                ("map", 0) => "key",
                ("map", _) => "value",
                _ => "element",
            };
            children.push(self.column(child, depth + 1)?);
        }
        self.skip('>')?;
        let kind = match (word.as_str(), &children[..]) {
            ("array", [_]) => HiveType::Array,
            ("map", [key, _]) if key.kind == STRING => HiveType::Map,
            ("struct", fields) if are_distinct(fields) => HiveType::Struct,
            _ => return None,
        };
        Some(HiveColumn::new(name, kind, children))
    }

    fn scalar(&mut self, word: &str) -> Option<HiveType> {
        let mut numbers: Vec<u16> = Vec::new();
        if self.skip('(').is_some() {
            while numbers.is_empty() || self.skip(',').is_some() {
                numbers.push(self.word()?.parse().ok()?);
            }
            self.skip(')')?;
        }
        let decimal =
            |precision, scale| HiveType::Decimal { precision: precision as u8, scale: scale as u8 };
        Some(match (word, &numbers[..]) {
            ("boolean", []) => HiveType::Boolean,
            ("tinyint", []) => HiveType::Integer { bits: 8 },
            ("smallint", []) => HiveType::Integer { bits: 16 },
            ("int" | "integer", []) => HiveType::Integer { bits: 32 },
            ("bigint", []) => HiveType::Integer { bits: 64 },
            ("float", []) => HiveType::Float,
            ("double", []) => HiveType::Double,
            ("decimal", []) => decimal(10, 0),
            ("decimal", &[precision @ 1..=38]) => decimal(precision, 0),
            ("decimal", &[precision @ 1..=38, scale]) if scale <= precision => {
                decimal(precision, scale)
            }
            ("date", []) => HiveType::Date,
            ("timestamp", []) => HiveType::Timestamp,
            ("string", []) => STRING,
            ("char" | "varchar", &[length @ 1..=u16::MAX]) => {
                HiveType::String { chars_max: length.into() }
            }
            ("binary", []) => HiveType::Binary,
            _ => return None,
        })
    }

    fn word(&mut self) -> Option<&'a str> {
        let word;
        (word, self.rest) = match self.skip('`') {
            Some(()) => self.rest.split_once('`')?,
            None => self.rest.split_at(
                self.rest.find(['<', '>', '(', ')', ',', ':']).unwrap_or(self.rest.len()),
            ),
        };
        Some(word.trim()).filter(|word| !word.is_empty())
    }

    fn skip(&mut self, symbol: char) -> Option<()> {
        self.rest = self.rest.trim_start().strip_prefix(symbol)?;
        Some(())
    }
}

fn are_distinct(fields: &[HiveColumn]) -> bool {
    let mut names = BTreeSet::new();
    fields.iter().all(|field| names.insert(field.name.to_lowercase()))
}
