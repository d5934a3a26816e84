//! CSV shows how values are read. The client tests read all formats with other libraries.

use api_firehose::formats::{
    ColumnCodec, JsonReader, ObjectCompression, ParquetOptions, TableFormat,
};

use super::*;

const PARQUET: TableFormat = TableFormat::Parquet(ParquetOptions {
    codec: ColumnCodec::Snappy,
    page_bytes: 1 << 20,
    dictionary: true,
    version_2: false,
});

fn openx() -> JsonReader {
    JsonReader::OpenX { case_insensitive: true, dots_to_underscores: false, column_keys: [].into() }
}

fn hive(format: &str) -> JsonReader {
    JsonReader::Hive { timestamp_formats: vec![format.to_owned()] }
}

/// A table with the single column `a`.
fn table(hive_type: &str, reader: JsonReader, format: TableFormat) -> ObjectEncoding {
    let columns = vec![("a".to_owned(), hive_type.to_owned())];
    ObjectEncoding::Table { columns, reader, format }
}

/// The object, and the number of failed records.
fn encode(encoding: &ObjectEncoding, records: &[&str]) -> (Vec<u8>, usize) {
    let mut encoder = AllFormats.encoder(encoding).unwrap();
    let failed =
        records.iter().filter_map(|record| encoder.push(record.as_bytes()).unwrap()).count();
    (encoder.finish().unwrap(), failed)
}

fn read(hive_type: &str, reader: JsonReader, json: &str) -> String {
    match encode(&table(hive_type, reader, TableFormat::Csv), &[&format!(r#"{{"A": {json}}}"#)]) {
        (csv, 0) => str::from_utf8(&csv[2..]).unwrap().trim_end().to_owned(),
        _ => "fails".to_owned(),
    }
}

#[test]
fn each_reader_has_its_rules() {
    for line in include_str!("../testdata/values.txt").lines().skip(1) {
        let cells: Vec<_> = line.split('|').map(str::trim).collect();
        let results = [openx(), hive("millis")].map(|reader| read(cells[0], reader, cells[1]));
        assert_eq!(results, cells[2..], "{line}");
    }
}

#[test]
fn hive_reads_joda_patterns() {
    for (pattern, text, expected) in [
        ("yyyy-MM-dd'T'HH:mm:ss.SSSZZ", "2020-02-03T14:05:06.5+01:00", "13:05:06.500"),
        ("yyyy-MM-dd'T'HH:mm:ssZ", "2020-02-03T14:05:06Z", "14:05:06"),
        ("EEE, d MMM yy h 'o''clock' a", "Mon, 3 Feb 20 2 o'clock PM", "14:00:00"),
        ("yyyyMMdd", "20200203", "00:00:00"),
    ] {
        assert_eq!(
            read("timestamp", hive(pattern), &format!("\"{text}\"")),
            format!("2020-02-03T{expected}Z")
        );
    }
    for pattern in ["yyyy ww", "HH:mm", "yyyy'"] {
        assert!(AllFormats.encoder(&table("timestamp", hive(pattern), PARQUET)).is_err());
    }
}

#[test]
fn a_failed_record_leaves_no_trace() {
    let good = r#"{"a": [{"s": "x", "m": {"k": [1]}, "n": 1}, null]} {}"#;
    let misfit = r#"{"a": []} {"a": [{"s": "y", "m": {"k": [2, "z"]}}]}"#;
    let deep = format!(r#"{{"b": {}"#, "[".repeat(100_000));
    for format in [PARQUET, TableFormat::Avro(ColumnCodec::Snappy)] {
        let encoding = table(
            "array<struct<s:string, m:map<string,array<tinyint>>, `n`:INT>>",
            openx(),
            format,
        );
        let records = [misfit, good, misfit, "{} {", "", "[{}]", &deep, good];
        assert_eq!(encode(&encoding, &records), (encode(&encoding, &[good, good]).0, 6));
    }
}

#[test]
fn output_is_incremental_and_repeatable() {
    let text: String = (0..40_000_u64).map(|n| (n * n * n).to_string()).collect();
    let record = format!(r#"{{"a": "{text}"}}"#);
    let compressions = [
        ObjectCompression::Gzip,
        ObjectCompression::Zip,
        ObjectCompression::Snappy,
        ObjectCompression::HadoopSnappy,
    ];
    let tables = [(PARQUET, 22), (TableFormat::Avro(ColumnCodec::None), 3), (TableFormat::Csv, 3)];
    let tables = tables.map(|(format, count)| (table("string", openx(), format), count));
    for (encoding, count) in
        compressions.map(|format| (ObjectEncoding::Bytes(format), 1)).into_iter().chain(tables)
    {
        let records: Vec<_> = (0..count).map(|n| record.replacen('0', &n.to_string(), 1)).collect();
        let records: Vec<_> = records.iter().map(String::as_str).collect();
        let mut encoder = AllFormats.encoder(&encoding).unwrap();
        let mut early = Vec::new();
        for record in &records {
            assert_eq!(encoder.push(record.as_bytes()).unwrap(), None);
            early.extend(encoder.take());
        }
        let late = encoder.finish().unwrap();
        assert!(early.len() > late.len(), "{encoding:?}");
        assert!([early, late].concat() == encode(&encoding, &records).0, "{encoding:?}");
    }
}

#[test]
fn types_and_records_are_bounded() {
    let wide = |count| {
        format!("struct<{}z:int>", (0..count).map(|n| format!("f{n}:int,")).collect::<String>())
    };
    let deep = |depth| format!("{}int{}", "struct<a:".repeat(depth), ">".repeat(depth));
    let accepts =
        |hive_type, format| AllFormats.encoder(&table(hive_type, openx(), format)).is_ok();
    let (too_wide, too_deep) = (wide(2_000), deep(17));
    for wrong in [
        "",
        "text",
        "int>",
        "decimal(39)",
        "map<int,int>",
        "struct<a:int,A:int>",
        &too_wide,
        &too_deep,
    ] {
        assert!(!accepts(wrong, PARQUET), "{wrong}");
    }
    assert!(!accepts("array<int>", TableFormat::Csv));
    assert!(!accepts("struct<a-b:int>", TableFormat::Avro(ColumnCodec::None)));
    for format in [PARQUET, TableFormat::Avro(ColumnCodec::None)] {
        assert_eq!(encode(&table(&deep(16), openx(), format), &["{}"]).1, 0);
    }
    assert_eq!(encode(&table(&wide(1_000), openx(), PARQUET), &[&"{}".repeat(2_000)]).1, 1);
}

#[test]
fn copies_of_one_key_count_towards_a_records_limit() {
    let each = |text: &'static str| (0..100).map(move |n| (format!("c{n}"), text.to_owned()));
    let encoding = ObjectEncoding::Table {
        columns: each("string").collect(),
        reader: JsonReader::OpenX {
            case_insensitive: true,
            dots_to_underscores: false,
            column_keys: each("k").collect(),
        },
        format: TableFormat::Csv,
    };
    let mut encoder = AllFormats.encoder(&encoding).unwrap();
    let record = |bytes| format!(r#"{{"k": "{}"}}"#, "x".repeat(bytes)).into_bytes();
    assert_eq!(encoder.push(&record(20_000)).unwrap(), None);
    assert!(encoder.ready_bytes() > 2_000_000, "the batch was not written");
    assert!(encoder.push(&record(500_000)).unwrap().is_some());
}
