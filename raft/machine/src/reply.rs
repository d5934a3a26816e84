//! A machine's reply to a command, in a form that does not depend on the kind of machine.
//!
//! Each kind answers with its own protobuf message. The engine carries that message without knowing
//! its type, and the caller recovers it with [`Reply::into_message`].
//!
//! Applying an entry never reads a file. So a reply that needs evicted payloads is *pending*, and
//! the leader completes it afterwards. [`FromFiles`] does the same for reads that bypass the log.

use std::any::Any;
use std::fmt::Debug;
use std::io;

use bytes::Bytes;

use crate::tier::RemoteRead;

/// The reply to one command.
#[derive(Debug)]
pub enum Reply {
    /// A complete answer.
    Answer(Answer),
    /// An answer that still needs data from files. It never leaves this node.
    Pending(Box<dyn PendingReply>),
    /// The command cannot be decoded, or sets a level that the leader does not know. It changed
    /// nothing on any replica.
    Unintelligible,
}

/// A machine's answer. Every replica produces one and few are sent, so it is encoded lazily.
pub struct Answer(Form);

enum Form {
    Message(Box<dyn AnswerMessage>),
    Encoded(Bytes),
}

/// A protobuf message that is an answer.
pub trait AnswerMessage: Any + Debug + Send + Sync {
    fn to_bytes(&self) -> Bytes;
}

impl<M: prost::Message + Debug + 'static> AnswerMessage for M {
    fn to_bytes(&self) -> Bytes {
        self.encode_to_vec().into()
    }
}

/// An answer that is completed from files.
pub trait PendingReply: Debug + Send + Sync {
    /// Reads the missing data, and returns the complete reply. Blocks on the disk.
    ///
    /// # Errors
    /// If a file cannot be read.
    fn read(&self) -> io::Result<Reply>;
}

/// A read result that still needs data from files. A clone is read again after a repair.
pub trait FromFiles: Clone + Send + 'static {
    /// The complete result.
    type Output: Send;

    /// Whether all data is in memory, so that `read` does not touch the disk.
    fn has_all(&self) -> bool;

    /// The part of the data that is in a bucket. The caller must fetch it before calling `read`.
    fn remote(&mut self) -> Option<&mut RemoteRead> {
        None
    }

    /// Reads the missing data, and returns the complete result. Blocks on the disk.
    ///
    /// # Errors
    /// If a file cannot be read.
    fn read(self) -> io::Result<Self::Output>;
}

impl Reply {
    /// Wraps a local machine's answer, without encoding it.
    pub fn of(message: impl AnswerMessage) -> Reply {
        Reply::Answer(Answer(Form::Message(Box::new(message))))
    }

    /// Wraps an encoded answer that came from another node.
    pub fn encoded(bytes: Bytes) -> Reply {
        Reply::Answer(Answer(Form::Encoded(bytes)))
    }

    /// Returns the answer as an `M`. Returns `None` if there is no answer, or it is not an `M`.
    pub fn into_message<M: prost::Message + Default + 'static>(self) -> Option<M> {
        let Reply::Answer(Answer(form)) = self else {
            return None;
        };
        match form {
            Form::Message(message) => {
                let message: Box<dyn Any> = message;
                message.downcast().ok().map(|message| *message)
            }
            Form::Encoded(bytes) => M::decode(bytes).ok(),
        }
    }

    /// Borrows a local machine's answer as an `M`. Returns `None` for an encoded answer.
    pub fn message<M: 'static>(&self) -> Option<&M> {
        match self {
            Reply::Answer(Answer(Form::Message(message))) => {
                let message: &dyn Any = &**message;
                message.downcast_ref()
            }
            _ => None,
        }
    }
}

impl Answer {
    /// Encodes the answer for another node.
    pub fn into_bytes(self) -> Bytes {
        match self.0 {
            Form::Message(message) => message.to_bytes(),
            Form::Encoded(bytes) => bytes,
        }
    }
}

impl Debug for Answer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.0 {
            Form::Message(message) => message.fmt(f),
            Form::Encoded(bytes) => write!(f, "{} encoded bytes", bytes.len()),
        }
    }
}
