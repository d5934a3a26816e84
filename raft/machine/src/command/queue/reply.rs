//! What a queue partition answers.

use super::claim::Claimed;
use super::receive::Received;
use super::send::Sent;

/// What a command answered.
#[derive(Clone, PartialEq, prost::Message)]
pub struct QueueReply {
    /// The answer.
    #[prost(oneof = "QueueAnswer", tags = "1, 2, 3, 4, 5")]
    pub answer: Option<QueueAnswer>,
}

/// The kinds of answers.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum QueueAnswer {
    /// To [`Send`](super::Send).
    #[prost(message, tag = "1")]
    Sent(Sent),
    /// To [`Receive`](super::Receive).
    #[prost(message, tag = "2")]
    Received(Received),
    /// To all others.
    #[prost(message, tag = "3")]
    Outcomes(Outcomes),
    /// The whole command was refused: one of [`Outcome`], as a number.
    #[prost(enumeration = "Outcome", tag = "4")]
    Refused(i32),
    /// To [`Claim`](super::Claim).
    #[prost(message, tag = "5")]
    Claimed(Claimed),
}

/// To commands about received messages.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Outcomes {
    /// One for each receipt of the command, in order.
    #[prost(enumeration = "Outcome", repeated, tag = "1")]
    pub outcomes: Vec<i32>,
}

/// What became of one part of a command. Node code turns these into SQS errors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum Outcome {
    /// Never sent by this version.
    Unspecified = 0,
    /// Done, or already done before.
    Done = 1,
    /// FIFO: the receipt's visibility timeout has passed, or the message was handed out again.
    ReceiptExpired = 2,
    /// The message is no longer there.
    NoSuchMessage = 3,
    /// The message is not in flight.
    NotInFlight = 4,
    /// The message would be invisible for more than 12 hours since it was received.
    BeyondTwelveHours = 5,
    /// A purge was made less than 60 seconds ago.
    PurgeInProgress = 6,
    /// Too many messages are in flight.
    TooManyInFlight = 7,
    /// A receive with this attempt id was made before, and what it gave out is not as it was.
    AttemptNotRetryable = 8,
    /// The send never takes effect here: see [`Fence`](super::Fence).
    Fenced = 9,
    /// To a waiting receive: the queue has more partitions than the asker knows. It is no answer of
    /// the machine's.
    QueueGrew = 10,
}
