//! Reads JSON into columns, by the rules of the OpenX or the Hive deserializer.
//!
//! A value stays unparsed until its column is known, so decimals keep all their digits.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

use api_firehose::formats::{ConversionFailure, JsonReader};
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

use super::column::{HiveColumn, HiveType};
use super::scalars;
use super::times::TimestampFormats;

/// The most that one record may expand to. Even `{}` makes a null for each field of a struct, and
/// many columns may read the same key.
const EXPANDED_BYTES_MAX: usize = 32 << 20;

type Outcome = Result<(), ConversionFailure>;

pub(super) struct JsonRowReader {
    /// OpenX converts between strings, numbers and lists. Hive does not.
    is_openx: bool,
    lowercases: bool,
    replaces_dots: bool,
    timestamps: TimestampFormats,
    /// The last record's size in the columns. A nested value counts once at each level.
    pub expanded_bytes: usize,
}

impl JsonRowReader {
    /// Also gives the structs in `rows` their JSON keys.
    pub(super) fn new(rules: &JsonReader, rows: &mut HiveColumn) -> Result<JsonRowReader, String> {
        let mut reader = JsonRowReader {
            is_openx: false,
            lowercases: true,
            replaces_dots: false,
            timestamps: TimestampFormats::OpenX,
            expanded_bytes: 0,
        };
        let mut mappings = BTreeMap::new();
        match rules {
            JsonReader::OpenX { case_insensitive, dots_to_underscores, column_keys } => {
                reader.is_openx = true;
                reader.lowercases = *case_insensitive;
                reader.replaces_dots = *dots_to_underscores;
                mappings.extend(
                    column_keys.iter().map(|(name, key)| (name.to_lowercase(), key.as_str())),
                );
            }
            JsonReader::Hive { timestamp_formats } => {
                if let Some(HiveColumn { name, .. }) =
                    rows.children.iter().find(|own| own.name.contains('.'))
                {
                    return Err(format!("HiveJsonSerDe allows no period in the column {name}."));
                }
                reader.timestamps = TimestampFormats::hive(timestamp_formats)?
            }
        }
        reader.index(rows, &mappings);
        Ok(reader)
    }

    fn index(&self, column: &mut HiveColumn, mappings: &BTreeMap<String, &str>) {
        for (position, child) in column.children.iter_mut().enumerate() {
            let mapped = mappings.get(&child.name.to_lowercase()).copied();
            let key = self.field_key(mapped.unwrap_or(&child.name).into());
            column.positions.entry(key.into_owned()).or_default().push(position);
            self.index(child, mappings);
        }
    }

    /// Adds a row for each object in a record. After a failure, the caller truncates `rows`.
    pub(super) fn read(&mut self, record: &[u8], rows: &mut HiveColumn) -> Outcome {
        self.expanded_bytes = 0;
        let json = str::from_utf8(record).map_err(parse_error)?;
        if json.trim_ascii().is_empty() {
            return Err(parse_error("it is empty"));
        }
        for object in serde_json::Deserializer::from_str(json).into_iter() {
            self.fields(object.map_err(parse_error)?, rows)?;
            rows.push(Some(rows.end()));
        }
        Ok(())
    }

    fn fields(&mut self, object: Members, column: &mut HiveColumn) -> Outcome {
        let mut values = vec!["null"; column.children.len()];
        for (Text(key), value) in object.0 {
            let positions =
                column.positions.get(&*key).or_else(|| column.positions.get(&*self.field_key(key)));
            for position in positions.into_iter().flatten() {
                values[*position] = value.get();
            }
        }
        let mut fields = column.children.iter_mut().zip(values);
        fields.try_for_each(|(field, json)| self.value(json, field))
    }

    /// Adds one well-formed JSON value.
    fn value(&mut self, json: &str, column: &mut HiveColumn) -> Outcome {
        self.expanded_bytes += size_of::<i128>() + json.len();
        if self.expanded_bytes > EXPANDED_BYTES_MAX {
            return Err(malformed(format!(
                "The record expands to more than {EXPANDED_BYTES_MAX} bytes."
            )));
        }
        match (column.kind, json.as_bytes()[0]) {
            (kind, b'n') => {
                if kind == HiveType::Struct {
                    self.fields(Members(Vec::new()), column)?;
                }
                column.push(None);
                return Ok(());
            }
            (HiveType::Struct, b'{') => self.fields(parse(json)?, column)?,
            (HiveType::Struct, b'[') if self.is_openx => {
                let mut elements = parse::<Vec<&RawValue>>(json)?.into_iter();
                for field in &mut column.children {
                    self.value(elements.next().map_or("null", RawValue::get), field)?;
                }
            }
            (HiveType::Map, b'{') => self.entries(parse(json)?, column)?,
            (HiveType::Array, b'[') => {
                for element in parse::<Vec<&RawValue>>(json)? {
                    self.value(element.get(), &mut column.children[0])?;
                }
            }
            (HiveType::Array, _) if self.is_openx => self.value(json, &mut column.children[0])?,
            _ => {
                return self.scalar(json, column).ok_or_else(|| {
                    malformed(format!(
                        "The value {json:.100} does not fit the type of {}.",
                        column.name
                    ))
                });
            }
        }
        column.push(Some(column.end()));
        Ok(())
    }

    /// The last of equal keys wins, because readers reject a map with duplicates.
    fn entries(&mut self, object: Members, map: &mut HiveColumn) -> Outcome {
        let lowercases = self.is_openx && self.lowercases;
        let mut entries = BTreeMap::new();
        for (Text(key), value) in object.0 {
            entries.insert(if lowercases { key.to_lowercase().into() } else { key }, value);
        }
        for (key, value) in entries {
            let keys = &mut map.children[0];
            keys.bytes.extend_from_slice(key.as_bytes());
            keys.push(Some(keys.end()));
            self.value(value.get(), &mut map.children[1])?;
        }
        Ok(())
    }

    fn scalar(&self, json: &str, column: &mut HiveColumn) -> Option<()> {
        let is_string = json.starts_with('"');
        let fits = match column.kind {
            HiveType::Binary => is_string,
            HiveType::String { .. } => self.is_openx || !json.starts_with(['[', '{']),
            HiveType::Date | HiveType::Timestamp | HiveType::Decimal { .. } => true,
            _ => self.is_openx || !is_string,
        };
        if !fits {
            return None;
        }
        let text: Cow<str> = if is_string && json.contains('\\') {
            parse::<Text>(json).ok()?.0
        } else if is_string {
            json[1..json.len() - 1].into()
        } else if json.starts_with(['[', '{']) {
            self.compact(json)?.into()
        } else {
            json.into()
        };
        scalars::push(&text, column, &self.timestamps)
    }

    /// OpenX writes a nested value again: without spaces, and with the keys as it has read them.
    fn compact(&self, mut json: &str) -> Option<String> {
        let mut text = String::new();
        loop {
            let (between, rest) = json.split_at(json.find('"').unwrap_or(json.len()));
            text.extend(between.split_ascii_whitespace());
            let Some(string) = serde_json::Deserializer::from_str(rest).into_iter().next() else {
                return Some(text);
            };
            let string: &RawValue = string.ok()?;
            json = rest[string.get().len()..].trim_ascii_start();
            if self.lowercases && json.starts_with(':') {
                let Text(key) = parse(string.get()).ok()?;
                text += &serde_json::to_string(&key.to_lowercase()).ok()?;
            } else {
                text += string.get();
            }
        }
    }

    fn field_key<'a>(&self, mut key: Cow<'a, str>) -> Cow<'a, str> {
        if self.lowercases {
            key = key.to_lowercase().into();
        }
        if self.replaces_dots {
            key = key.replace('.', "_").into();
        }
        key
    }
}

/// A string that is copied only if it has escapes.
#[derive(Deserialize)]
struct Text<'a>(#[serde(borrow)] Cow<'a, str>);

/// An object's members, in their order.
struct Members<'a>(Vec<(Text<'a>, &'a RawValue)>);

impl<'a> Deserialize<'a> for Members<'a> {
    fn deserialize<D: Deserializer<'a>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Members(Vec::with_capacity(16)))
    }
}

impl<'a> Visitor<'a> for Members<'a> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'a>>(mut self, mut object: A) -> Result<Self, A::Error> {
        while let Some(member) = object.next_entry()? {
            self.0.push(member);
        }
        Ok(self)
    }
}

fn parse<'a, T: Deserialize<'a>>(json: &'a str) -> Result<T, ConversionFailure> {
    serde_json::from_str(json).map_err(parse_error)
}

fn parse_error(error: impl fmt::Display) -> ConversionFailure {
    ConversionFailure {
        code: "DataFormatConversion.ParseError",
        message: format!("The record is not a sequence of JSON objects: {error}."),
    }
}

fn malformed(message: String) -> ConversionFailure {
    let code = "DataFormatConversion.MalformedData";
    ConversionFailure { code, message }
}
