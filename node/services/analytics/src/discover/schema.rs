//! Infers columns and their types from JSON or CSV.

use std::collections::{BTreeMap, BTreeSet};

use api_analytics::*;
use serde_json::Value;

pub(super) const ROWS_MAX: usize = 100;
/// The limit of AWS's model.
const COLUMNS_MAX: usize = 1_000;
/// Longer paths are left out. Each one repeats the names of its parents.
const PATH_BYTES_MAX: usize = 256;

/// The format, the name and mapping of each column, and the rows.
type Table = (RecordFormat, Vec<(String, Option<String>)>, Vec<Vec<Value>>);

pub(super) fn infer(sample: Vec<String>) -> Option<DiscoverInputSchemaOutput> {
    let is_json = sample.iter().any(|text| text.trim_start().starts_with(['{', '[']));
    let (record_format, columns, rows) = if is_json { json(&sample) } else { csv(&sample) }?;
    let mut taken = BTreeSet::new();
    let columns = columns.into_iter().enumerate().map(|(n, (name, mapping))| {
        let mut name = name.replace(|c: char| !c.is_alphanumeric(), "_");
        while name.is_empty() || !taken.insert(name.clone()) {
            name += &format!("_{n}");
        }
        let values = rows.iter().map(|row| &row[n]).filter(|value| !value.is_null());
        RecordColumn { name, mapping, sql_type: sql_type(&Vec::from_iter(values)) }
    });
    Some(DiscoverInputSchemaOutput {
        input_schema: Some(SourceSchema {
            record_format,
            record_encoding: Some("UTF-8".to_owned()),
            record_columns: columns.collect(),
        }),
        parsed_input_records: Some(rows.iter().map(|row| row.iter().map(text).collect()).collect()),
        processed_input_records: None,
        raw_input_records: Some(sample),
    })
}

fn json(sample: &[String]) -> Option<Table> {
    let parsers = sample.iter().map(|text| serde_json::Deserializer::from_str(text));
    let values = parsers.flat_map(|parser| parser.into_iter().map_while(Result::ok));
    let objects = values.filter(Value::is_object).take(ROWS_MAX);
    let objects = Vec::from_iter(objects.map(|it| BTreeMap::from_iter(leaves("$".to_owned(), it))));
    let paths = BTreeSet::from_iter(objects.iter().flat_map(BTreeMap::keys));
    let column = |path: &&String| {
        let name = path.rsplit('.').next().unwrap_or_default();
        (name.trim_matches(['[', '\'', ']']).to_owned(), Some(path.to_string()))
    };
    let rows = objects.iter().map(|object| {
        paths.iter().map(|path| object.get(*path).cloned().unwrap_or_default()).collect()
    });
    let format = RecordFormat {
        record_format_type: RecordFormatType::Json,
        mapping_parameters: Some(MappingParameters {
            json_mapping_parameters: Some(JsonMappingParameters { record_row_path: "$".into() }),
            csv_mapping_parameters: None,
        }),
    };
    let fits = (1..=COLUMNS_MAX).contains(&paths.len());
    fits.then(|| (format, paths.iter().map(column).collect(), rows.collect()))
}

/// All values other than objects, with their paths.
fn leaves(path: String, value: Value) -> Vec<(String, Value)> {
    let member = |(name, value): (String, _)| {
        if name.contains(['.', ' ', '[']) {
            leaves(format!("{path}.['{name}']"), value)
        } else {
            leaves(format!("{path}.{name}"), value)
        }
    };
    match value {
        _ if path.len() > PATH_BYTES_MAX => Vec::new(),
        Value::Object(members) => members.into_iter().flat_map(member).collect(),
        value => vec![(path, value)],
    }
}

fn csv(sample: &[String]) -> Option<Table> {
    let lines = sample.iter().flat_map(|text| split(text, '\n'));
    let lines = Vec::from_iter(lines.filter(|line| !line.trim().is_empty()).take(ROWS_MAX));
    let delimiter = [',', '\t', ';', '|'].into_iter().find(|delimiter| {
        let widths = BTreeSet::from_iter(lines.iter().map(|it| split(it, *delimiter).count()));
        matches!(Vec::from_iter(widths)[..], [2..=COLUMNS_MAX])
    })?;
    let cell = |cell: &str| match cell.strip_prefix('"').and_then(|it| it.strip_suffix('"')) {
        Some(quoted) => quoted.replace("\"\"", "\"").into(),
        None if cell.is_empty() => Value::Null,
        None => cell.parse().unwrap_or_else(|_| cell.into()),
    };
    let row = |line: &&str| Vec::from_iter(split(line, delimiter).map(str::trim).map(cell));
    let mut rows = Vec::from_iter(lines.iter().map(row));
    let is_text = |row: &Vec<Value>| row.iter().all(|it| it.is_string() || it.is_null());
    let columns = if is_text(&rows[0]) && !rows.iter().all(is_text) {
        rows.remove(0).iter().map(|name| (text(name), None)).collect()
    } else {
        (0..rows[0].len()).map(|n| (format!("COL{n}"), None)).collect()
    };
    let format = RecordFormat {
        record_format_type: RecordFormatType::Csv,
        mapping_parameters: Some(MappingParameters {
            json_mapping_parameters: None,
            csv_mapping_parameters: Some(CsvMappingParameters {
                record_row_delimiter: if lines[0].ends_with('\r') { "\r\n" } else { "\n" }.into(),
                record_column_delimiter: delimiter.into(),
            }),
        }),
    };
    Some((format, columns, rows))
}

/// Splits at each delimiter outside quotes.
fn split(text: &str, delimiter: char) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    text.split(move |c| {
        is_quoted ^= c == '"';
        c == delimiter && !is_quoted
    })
}

fn sql_type(values: &[&Value]) -> String {
    let all = |test: fn(&Value) -> bool| !values.is_empty() && values.iter().all(|it| test(it));
    let types = [
        ("BOOLEAN", all(Value::is_boolean)),
        ("INTEGER", all(|it| it.as_i64().is_some_and(|it| i32::try_from(it).is_ok()))),
        ("BIGINT", all(Value::is_i64)),
        ("DOUBLE", all(Value::is_number)),
    ];
    let longest = values.iter().map(|it| text(it).chars().count()).fold(4, usize::max);
    match types.into_iter().find(|(_, fits)| *fits) {
        Some((name, _)) => name.to_owned(),
        None => format!("VARCHAR({})", longest.next_power_of_two()),
    }
}

fn text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}
