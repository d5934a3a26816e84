//! Encodes a large `GetRecords` reply piece by piece, while it is being sent.
//!
//! A piece fits into the processor's cache, and the client receives it while the next one is
//! encoded. Records go from their blocks straight into it. The bytes are those that serde writes.

use std::io::{self, Write};

use api_wire::timestamp::Timestamp;
use base64_simd::STANDARD;
use bytes::Bytes;
use serde::Serialize;

use super::generated::{GetRecordsOutput, Record};
use super::sequence_number::{DIGITS, SequenceDigits};

/// A piece ends with the record that reaches this size.
const PIECE_BYTES: usize = 128 << 10;
/// What precedes the first record.
const HEAD: &[u8] = br#"{"Records":["#;

/// The pieces of a reply in JSON.
pub struct RecordsJson {
    /// Empty after the first piece.
    head: &'static [u8],
    records: std::vec::IntoIter<Record>,
    /// What follows the last record.
    tail: Vec<u8>,
    /// The length of all remaining pieces.
    bytes: usize,
    time: TimeText,
    digits: SequenceDigits,
}

impl RecordsJson {
    /// Whether a reply has more data than one piece.
    pub fn should_stream(output: &GetRecordsOutput) -> bool {
        let sizes = output.records.iter().map(|record| record.data.0.len());
        sizes.sum::<usize>() > PIECE_BYTES
    }

    /// Prepares a reply.
    pub fn new(mut output: GetRecordsOutput) -> RecordsJson {
        let records = std::mem::take(&mut output.records);
        let (mut tail, mut time) = (Vec::new(), TimeText::default());
        tail.json(&output);
        let mut length = Length(tail.len() + records.len().saturating_sub(1));
        for record in &records {
            write(record, &mut time, &[0; DIGITS], &mut length);
        }
        RecordsJson {
            head: HEAD,
            tail: tail.split_off(HEAD.len()),
            records: records.into_iter(),
            bytes: length.0,
            time,
            digits: SequenceDigits::default(),
        }
    }

    /// The length of all remaining pieces.
    pub fn bytes(&self) -> usize {
        self.bytes
    }
}

impl Iterator for RecordsJson {
    type Item = Bytes;

    fn next(&mut self) -> Option<Bytes> {
        let mut piece = Vec::with_capacity(self.bytes.min(PIECE_BYTES + PIECE_BYTES / 4));
        piece.text(std::mem::take(&mut self.head));
        while piece.len() < PIECE_BYTES
            && let Some(record) = self.records.next()
        {
            write(&record, &mut self.time, &self.digits.of(record.sequence_number), &mut piece);
            if !self.records.as_slice().is_empty() {
                piece.text(b",");
            }
        }
        if self.records.as_slice().is_empty() {
            piece.append(&mut self.tail);
        }
        self.bytes -= piece.len();
        (!piece.is_empty()).then(|| piece.into())
    }
}

/// Writes a record whose sequence number has these digits.
fn write(record: &Record, time: &mut TimeText, digits: &[u8; DIGITS], to: &mut impl Sink) {
    // A new member of the model must not be left out.
    let Record {
        sequence_number: _,
        approximate_arrival_timestamp,
        data,
        partition_key,
        encryption_type,
    } = record;
    to.text(br#"{"SequenceNumber":""#);
    to.text(digits);
    to.text(b"\"");
    if let Some(arrived) = approximate_arrival_timestamp {
        to.text(br#","ApproximateArrivalTimestamp":"#);
        to.text(time.of(*arrived));
    }
    to.text(br#","Data":""#);
    to.base64(&data.0);
    to.text(b"\"");
    if let Some(key) = partition_key {
        to.text(br#","PartitionKey":"#);
        to.json(key);
    }
    if let Some(encryption) = encryption_type {
        to.text(br#","EncryptionType":"#);
        to.json(encryption);
    }
    to.text(b"}");
}

/// The last time that was formatted. The records of one put share their time.
#[derive(Default)]
struct TimeText {
    time: Option<Timestamp>,
    text: Vec<u8>,
}

impl TimeText {
    fn of(&mut self, time: Timestamp) -> &[u8] {
        if self.time.replace(time) != Some(time) {
            self.text.clear();
            self.text.json(&time);
        }
        &self.text
    }
}

/// Stores or counts a reply's bytes. One function does both, so the announced length is right.
trait Sink: Write + Sized {
    fn base64(&mut self, data: &[u8]);

    fn text(&mut self, text: &[u8]) {
        self.write_all(text).expect("memory takes every write");
    }

    fn json(&mut self, value: &impl Serialize) {
        serde_json::to_writer(self, value).expect("the reply has no maps");
    }
}

impl Sink for Vec<u8> {
    fn base64(&mut self, data: &[u8]) {
        STANDARD.encode_append(data, self);
    }
}

/// Counts bytes.
struct Length(usize);

impl Sink for Length {
    fn base64(&mut self, data: &[u8]) {
        self.0 += STANDARD.encoded_length(data.len());
    }
}

impl Write for Length {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0 += bytes.len();
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::{iterator, record};
    use crate::{EncryptionType, RecordData, RecordKey, SequenceNumber};

    #[test]
    fn the_pieces_are_the_whole_reply() {
        let keys = ["k", r#""Data":""#, r#"\"Data"#, "Data", "\u{fc}\n\\"];
        let sizes = [0, 1, 2, 1_024, PIECE_BYTES, 3, 3 * PIECE_BYTES];
        let numbered = |number: usize| Record {
            sequence_number: SequenceNumber { index: number as u64, ..record().sequence_number },
            approximate_arrival_timestamp: Timestamp::from_millis(number as u64 / 3 * 250)
                .filter(|_| number != 7),
            data: RecordData(vec![number as u8; sizes[number % sizes.len()]].into()),
            partition_key: Some(RecordKey(keys[number % keys.len()].into()))
                .filter(|_| number != 8),
            encryption_type: (number % 4 == 1).then_some(EncryptionType::Kms),
        };
        for count in [0, 1, 35, 36] {
            let records = (0..count).map(numbered).collect();
            let output = GetRecordsOutput::new(records, &iterator("orders"), 5);
            let whole = serde_json::to_vec(&output).unwrap();
            let pieces = RecordsJson::new(output);
            assert_eq!(pieces.bytes(), whole.len());
            assert!(pieces.collect::<Vec<_>>().concat() == whole);
        }
    }
}
