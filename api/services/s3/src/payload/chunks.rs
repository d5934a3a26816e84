//! The `aws-chunked` encoding.
//!
//! A chunk is a line with its size in hexadecimal digits and perhaps `;chunk-signature=…`, then its
//! data and a line break. An empty chunk ends the data. Lines of the form `name:value` may follow.

use api_wire::error::ApiError;
use bytes::Bytes;
use ring::digest::{Context, SHA256};

use crate::errors::incomplete_body;
use crate::signature::SignatureChain;

/// The limit on a chunk's first line, and on the whole trailer.
const TEXT_BYTES_MAX: usize = 1024;

#[derive(Clone, Copy, PartialEq)]
enum Expects {
    Size,
    /// This many bytes.
    Data(usize),
    LineBreak,
    Trailer,
}

/// A decoder. It holds no data.
pub(super) struct ChunkDecoder {
    expects: Expects,
    text: Vec<u8>,
    chain: Option<SignatureChain>,
    /// The current chunk's hash and claimed signature.
    hash: Context,
    signature: String,
}

impl ChunkDecoder {
    pub(super) fn new(chain: Option<SignatureChain>) -> ChunkDecoder {
        ChunkDecoder {
            expects: Expects::Size,
            text: Vec::new(),
            chain,
            hash: Context::new(&SHA256),
            signature: String::new(),
        }
    }

    /// Consumes the start of `input`, and returns the data in it, if any.
    pub(super) fn decode(&mut self, input: &mut Bytes) -> Result<Bytes, ApiError> {
        if let Expects::Data(left) = self.expects {
            let data = input.split_to(left.min(input.len()));
            if self.chain.is_some() {
                self.hash.update(&data);
            }
            self.expects = match left - data.len() {
                0 => Expects::LineBreak,
                left => Expects::Data(left),
            };
            return Ok(data);
        }
        let end = input.iter().position(|byte| *byte == b'\n');
        self.text.extend_from_slice(&input.split_to(end.map_or(input.len(), |end| end + 1)));
        if self.text.len() > TEXT_BYTES_MAX {
            return Err(incomplete_body());
        }
        if end.is_some() && self.expects != Expects::Trailer {
            let line = std::mem::take(&mut self.text);
            self.expects = self.after_line(String::from_utf8_lossy(&line).trim_end())?;
        }
        Ok(Bytes::new())
    }

    fn after_line(&mut self, line: &str) -> Result<Expects, ApiError> {
        let next = match self.expects {
            Expects::Size => {
                let (size, signature) = line.split_once(";chunk-signature=").unwrap_or((line, ""));
                self.signature = signature.to_owned();
                match usize::from_str_radix(size, 16).map_err(|_| incomplete_body())? {
                    0 => Expects::Trailer,
                    size => return Ok(Expects::Data(size)),
                }
            }
            _ if line.is_empty() => Expects::Size,
            _ => return Err(incomplete_body()),
        };
        if let Some(chain) = &mut self.chain {
            let hash = std::mem::replace(&mut self.hash, Context::new(&SHA256));
            chain.verify_chunk(hash.finish().as_ref(), &self.signature)?;
        }
        Ok(next)
    }

    /// Checks that the last chunk has come. Returns the value of `trailer`, if one was announced.
    pub(super) fn finish(self, trailer: Option<&str>) -> Result<Option<String>, ApiError> {
        if self.expects != Expects::Trailer {
            return Err(incomplete_body());
        }
        let Some(name) = trailer else {
            return Ok(None);
        };
        let text = String::from_utf8_lossy(&self.text);
        let field = |name: &str| {
            let mut fields = text.lines().filter_map(|line| line.split_once(':'));
            let found = fields.find(|(given, _)| given.eq_ignore_ascii_case(name));
            found.map(|(_, value)| value.trim()).ok_or_else(incomplete_body)
        };
        let value = field(name)?;
        if let Some(mut chain) = self.chain {
            chain
                .verify_trailer(&format!("{name}:{value}\n"), field("x-amz-trailer-signature")?)?;
        }
        Ok(Some(value.to_owned()))
    }
}
