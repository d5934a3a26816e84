//! A machine's reply to a command, in a form that does not depend on the kind of machine.
//!
//! Each kind answers with its own protobuf message. The engine carries that message without knowing
//! its type, and the caller recovers it with [`MachineReply::into_message`].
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
pub enum MachineReply {
    /// A complete answer.
    Answer(MachineAnswer),
    /// An answer that still needs data from files. It never leaves this node.
    Pending(Box<dyn PendingReply>),
    /// The command cannot be decoded, or sets a level that the leader does not know. It changed
    /// nothing on any replica.
    Unintelligible,
}

/// A machine's answer. Every replica produces one and few are sent, so it is encoded lazily.
pub struct MachineAnswer(AnswerForm);

enum AnswerForm {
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
    fn read(&self) -> io::Result<MachineReply>;
}

/// A read result that still needs data from files. A clone is read again after a repair.
pub trait FromFiles: Clone + Send + 'static {
    /// The complete result.
    type Output: Send;

    /// Whether all data is in memory, so that `read` does not touch the disk.
    fn has_all_data(&self) -> bool;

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

impl MachineReply {
    /// Wraps a local machine's answer, without encoding it.
    pub fn of(message: impl AnswerMessage) -> MachineReply {
        MachineReply::Answer(MachineAnswer(AnswerForm::Message(Box::new(message))))
    }

    /// Wraps an encoded answer that came from another node.
    pub fn encoded(bytes: Bytes) -> MachineReply {
        MachineReply::Answer(MachineAnswer(AnswerForm::Encoded(bytes)))
    }

    /// Returns the answer as an `M`. Returns `None` if there is no answer, or it is not an `M`.
    pub fn into_message<M: prost::Message + Default + 'static>(self) -> Option<M> {
        let MachineReply::Answer(MachineAnswer(form)) = self else {
            return None;
        };
        match form {
            AnswerForm::Message(message) => {
                let message: Box<dyn Any> = message;
                message.downcast().ok().map(|message| *message)
            }
            AnswerForm::Encoded(bytes) => M::decode(bytes).ok(),
        }
    }

    /// Borrows a local machine's answer as an `M`. Returns `None` for an encoded answer.
    pub fn message<M: 'static>(&self) -> Option<&M> {
        match self {
            MachineReply::Answer(MachineAnswer(AnswerForm::Message(message))) => {
                let message: &dyn Any = &**message;
                message.downcast_ref()
            }
            _ => None,
        }
    }
}

impl MachineAnswer {
    /// Encodes the answer for another node.
    pub fn into_bytes(self) -> Bytes {
        match self.0 {
            AnswerForm::Message(message) => message.to_bytes(),
            AnswerForm::Encoded(bytes) => bytes,
        }
    }
}

impl Debug for MachineAnswer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.0 {
            AnswerForm::Message(message) => message.fmt(f),
            AnswerForm::Encoded(bytes) => write!(f, "{} encoded bytes", bytes.len()),
        }
    }
}
