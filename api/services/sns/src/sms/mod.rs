//! Text messages: who may get them, and what an account's messages are like.

mod ops;
mod phone_number;
mod sandbox;
mod sms_attributes;
mod wire;

pub use ops::*;
pub use phone_number::PhoneNumber;
pub use sandbox::{LanguageCode, OneTimePassword, SandboxNumber};
pub use sms_attributes::{SmsAttributes, SmsSettings, SmsType};
