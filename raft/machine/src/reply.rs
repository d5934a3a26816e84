//! A machine's reply to a command.

use std::any::Any;
use std::fmt::Debug;
use std::io;

use bytes::Bytes;

use crate::tier::RemoteRead;

/// The reply to one command.
#[derive(Debug)]
pub enum Reply {
    /// The command's answer.
    Answer(Answer),
    /// An answer that still needs data from files. It never leaves this node.
    Pending(Box<dyn PendingReply>),
    /// The command cannot be decoded, or sets a level that the leader does not know: it changed
    /// nothing, on every replica alike.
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
    /// The encoded message.
    fn to_bytes(&self) -> Bytes;
}

impl<M: prost::Message + Debug + 'static> AnswerMessage for M {
    fn to_bytes(&self) -> Bytes {
        self.encode_to_vec().into()
    }
}

/// An answer that is completed from files.
pub trait PendingReply: Debug + Send + Sync {
    /// The complete reply. Blocks on the disk.
    ///
    /// # Errors
    /// If a file cannot be read.
    fn read(&self) -> io::Result<Reply>;
}

/// A read result that still needs data from files. A clone is read again after a repair.
pub trait FromFiles: Clone + Send + 'static {
    /// The complete result.
    type Output: Send;

    /// Whether it lacks nothing, so that reading does not touch the disk.
    fn has_all(&self) -> bool;

    /// Its part in a bucket, which the caller must supply before it reads.
    fn remote(&mut self) -> Option<&mut RemoteRead> {
        None
    }

    /// Reads what is missing. Blocks on the disk.
    ///
    /// # Errors
    /// If a file cannot be read.
    fn read(self) -> io::Result<Self::Output>;
}

impl Reply {
    /// An answer of a machine.
    pub fn of(message: impl AnswerMessage) -> Reply {
        Reply::Answer(Answer(Form::Message(Box::new(message))))
    }

    /// An answer that came from another node.
    pub fn encoded(bytes: Bytes) -> Reply {
        Reply::Answer(Answer(Form::Encoded(bytes)))
    }

    /// The answer, if there is one and it is such a message.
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

    /// The answer of a machine on this node, if it is such a message.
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
    /// The encoded answer.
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
