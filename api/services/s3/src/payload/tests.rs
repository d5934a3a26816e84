use super::*;

const BODY: &str = "4\r\n1234\r\n5\r\n56789\r\n0\r\nx-amz-checksum-crc32:y/Q5Jg==\r\n\r\n";

fn decode(body: &str, piece_bytes: usize) -> Result<Vec<u8>, ApiError> {
    let mut headers = HeaderMap::new();
    set_header(&mut headers, PAYLOAD_HASH, "STREAMING-UNSIGNED-PAYLOAD-TRAILER")?;
    set_header(&mut headers, "x-amz-trailer", "x-amz-checksum-crc32")?;
    set_header(&mut headers, "x-amz-decoded-content-length", "9")?;
    let (mut payload, mut data) = (UploadPayload::new(&headers, None)?, Vec::new());
    for mut piece in body.as_bytes().chunks(piece_bytes).map(Bytes::copy_from_slice) {
        while !piece.is_empty() {
            data.extend(payload.decode(&mut piece)?);
        }
    }
    payload.finish().map(|_| data)
}

#[test]
fn chunks_may_arrive_in_pieces_of_any_size() {
    for piece_bytes in 1..=BODY.len() {
        assert_eq!(decode(BODY, piece_bytes).unwrap(), b"123456789");
    }
}

#[test]
fn a_body_that_is_cut_or_changed_anywhere_is_rejected() {
    for at in 0..BODY.trim_end().len() {
        assert!(decode(&BODY[..at], 7).is_err(), "cut at {at}");
        let changed = format!("{}f{}", &BODY[..at], &BODY[at + 1..]);
        assert!(decode(&changed, 7).is_err(), "{changed:?}");
    }
    assert!(decode(&format!("{BODY}{}", "\r\n".repeat(1000)), 7).is_err());
}

/// The check values of the CRC catalogue.
#[test]
fn crcs_have_their_published_values() {
    for (name, value) in
        [("crc32", "cbf43926"), ("crc32c", "e3069283"), ("crc64nvme", "ae8b14860a799888")]
    {
        let mut digest = RunningChecksum::named(name).unwrap();
        digest.update(b"1234");
        digest.update(b"56789");
        assert_eq!(hex::encode(digest.finish()), value);
    }
}
