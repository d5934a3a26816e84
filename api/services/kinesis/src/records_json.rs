//! Encodes a large `GetRecords` reply piece by piece, while it is being sent.
//!
//! serde writes the reply without the records' data. The data then goes from its block into the
//! gaps. A piece fits into the processor's cache, and the client receives it while the next one is
//! encoded.

use base64_simd::STANDARD;
use bytes::{Buf, Bytes};
use memchr::memmem;

use super::generated::GetRecordsOutput;

/// A piece ends with the record that reaches this size.
const PIECE_BYTES: usize = 128 << 10;
/// What precedes a gap. No string contains it, because JSON escapes quotes.
const BEFORE_DATA: &[u8] = br#""Data":""#;

/// The pieces of a reply in JSON.
pub struct RecordsJson {
    /// The rest of the reply, without data.
    outline: Bytes,
    data: std::vec::IntoIter<Bytes>,
    gaps: memmem::Finder<'static>,
}

impl RecordsJson {
    /// Whether a reply has more data than one piece.
    pub fn suits(output: &GetRecordsOutput) -> bool {
        let sizes = output.records.iter().map(|record| record.data.0.len());
        sizes.sum::<usize>() > PIECE_BYTES
    }

    /// Prepares a reply.
    pub fn new(mut output: GetRecordsOutput) -> RecordsJson {
        let records = output.records.iter_mut();
        let data: Vec<_> = records.map(|record| std::mem::take(&mut record.data.0)).collect();
        let mut outline = Vec::with_capacity(200 * data.len());
        serde_json::to_writer(&mut outline, &output).expect("the reply has no maps");
        RecordsJson {
            outline: outline.into(),
            data: data.into_iter(),
            gaps: memmem::Finder::new(BEFORE_DATA),
        }
    }

    /// The length of all remaining pieces.
    pub fn bytes(&self) -> usize {
        let data = self.data.as_slice().iter();
        self.outline.len() + data.map(|data| STANDARD.encoded_length(data.len())).sum::<usize>()
    }
}

impl Iterator for RecordsJson {
    type Item = Bytes;

    fn next(&mut self) -> Option<Bytes> {
        if self.data.as_slice().is_empty() {
            return Some(std::mem::take(&mut self.outline)).filter(|rest| !rest.is_empty());
        }
        let mut piece = Vec::with_capacity(PIECE_BYTES + PIECE_BYTES / 4);
        while piece.len() < PIECE_BYTES
            && let Some(data) = self.data.next()
        {
            let found = self.gaps.find(&self.outline).expect("each record has a gap");
            let gap = found + BEFORE_DATA.len();
            piece.extend_from_slice(&self.outline[..gap]);
            self.outline.advance(gap);
            STANDARD.encode_append(data, &mut piece);
        }
        Some(piece.into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::{iterator, record};
    use crate::{Record, RecordData};

    #[test]
    fn the_pieces_are_the_whole_reply() {
        let keys = ["k", r#""Data":""#, r#"\"Data"#, "Data", "\u{fc}\n\\"];
        let sizes = [0, 1, 2, 1_024, PIECE_BYTES, 3, 3 * PIECE_BYTES];
        let records = (0..35).map(|number| Record {
            data: RecordData(vec![number as u8; sizes[number % sizes.len()]].into()),
            partition_key: Some(keys[number % keys.len()].to_owned()),
            ..record()
        });
        let output = GetRecordsOutput::new(records.collect(), &iterator("orders"), 5);
        let whole = serde_json::to_vec(&output).unwrap();
        let pieces = RecordsJson::new(output);
        assert_eq!(pieces.bytes(), whole.len());
        assert!(pieces.collect::<Vec<_>>().concat() == whole);
    }
}
