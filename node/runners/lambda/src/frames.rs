//! Splits a process's output into log messages: lines of text, and frames of any number of lines.
//!
//! AWS's runtime clients write frames to the descriptor in `_LAMBDA_TELEMETRY_LOG_FD`. Here that
//! leads to the same pipe as standard output, so that frames and lines keep their order.

/// With these words before it, a command has the descriptor. The shell opens the pipe anew, because
/// Node.js makes its standard output non-blocking.
pub(crate) const WITH_CHANNEL: [&str; 4] = [
    "/bin/sh",
    "-c",
    r#"command exec 3>>/dev/stdout || exec 3>&1; export _LAMBDA_TELEMETRY_LOG_FD=3; exec "$@""#,
    "sh",
];

/// A longer message is split. It still fits into a log event if all its bytes are replaced.
const MESSAGE_BYTES_MAX: usize = 240 << 10;
/// A frame has these bytes, its flags, its length in 4 bytes, perhaps a time, and its message.
const MAGIC: [u8; 3] = [0xa5, 0x5a, 0x00];
/// The flag of a frame with a time. That is ignored, so that no event precedes an earlier one.
const HAS_TIME: u8 = 0b10;
const TIME_BYTES: usize = 8;

pub(crate) struct LogMessage {
    pub(crate) text: String,
    pub(crate) is_frame: bool,
}

/// It holds one message at most, whatever length a frame announces.
#[derive(Default)]
pub(crate) struct LogFrameSplitter {
    partial: Vec<u8>,
    state: State,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum State {
    #[default]
    Line,
    Header,
    /// With the number of missing bytes.
    Frame(u32),
}

impl LogFrameSplitter {
    /// Returns the messages that these bytes complete.
    pub(crate) fn feed(&mut self, bytes: &[u8]) -> Vec<LogMessage> {
        let mut messages = Vec::new();
        for &byte in bytes {
            self.partial.push(byte);
            let next = match self.state {
                State::Line if byte == 0 && self.partial.ends_with(&MAGIC) => {
                    self.partial.truncate(self.partial.len() - MAGIC.len());
                    State::Header
                }
                State::Line if byte != b'\n' && self.partial.len() < MESSAGE_BYTES_MAX => continue,
                State::Line | State::Frame(1) => State::Line,
                State::Header => {
                    self.read_header();
                    continue;
                }
                State::Frame(missing) => {
                    self.state = State::Frame(missing - 1);
                    if self.partial.len() < MESSAGE_BYTES_MAX {
                        continue;
                    }
                    self.state
                }
            };
            messages.extend(self.end());
            self.state = next;
        }
        messages
    }

    /// Ends the current message. So an incomplete frame takes nothing from the next invocation.
    pub(crate) fn end(&mut self) -> Option<LogMessage> {
        let (bytes, state) = (std::mem::take(&mut self.partial), std::mem::take(&mut self.state));
        (!bytes.is_empty() && state != State::Header).then(|| LogMessage {
            text: String::from_utf8_lossy(&bytes).into_owned(),
            is_frame: state != State::Line,
        })
    }

    fn read_header(&mut self) {
        let Some((&[flags, length @ ..], time)) = self.partial.split_first_chunk::<5>() else {
            return;
        };
        if flags & HAS_TIME == 0 || time.len() == TIME_BYTES {
            self.partial.clear();
            self.state = match u32::from_be_bytes(length) {
                0 => State::Line,
                length => State::Frame(length),
            };
        }
    }
}
