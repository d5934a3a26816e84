//! Converts lines of JSON to Parquet, and prints the seconds that it took without I/O.
//! `against_pyarrow.py` runs it.

use std::error::Error;
use std::time::Instant;

use api_firehose::formats::{
    ColumnCodec, JsonReader, ObjectEncoding, OutputFormats, ParquetOptions, TableFormat,
};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().collect();
    let [_, input, output, columns] = &arguments[..] else {
        return Err(r#"usage: to_parquet INPUT OUTPUT '[["id", "bigint"]]'"#.into());
    };
    let encoding = ObjectEncoding::Table {
        columns: serde_json::from_str(columns)?,
        reader: JsonReader::OpenX {
            case_insensitive: true,
            dots_to_underscores: false,
            column_keys: [].into(),
        },
        format: TableFormat::Parquet(ParquetOptions {
            codec: ColumnCodec::Snappy,
            page_bytes: 1 << 20,
            dictionary: true,
            version_2: false,
        }),
    };
    let records = std::fs::read_to_string(input)?;
    let started = Instant::now();
    let mut encoder = node_formats::AllFormats.encoder(&encoding)?;
    for record in records.lines() {
        if let Some(failure) = encoder.push(record.as_bytes())? {
            return Err(failure.message.into());
        }
    }
    let object = encoder.finish()?;
    println!("{}", started.elapsed().as_secs_f64());
    Ok(std::fs::write(output, object)?)
}
