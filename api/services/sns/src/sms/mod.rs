//! SMS: recipients and account settings.

mod ops;
mod phone_number;
mod sandbox;
mod sms_attributes;

pub use ops::*;
pub use phone_number::PhoneNumber;
pub use sandbox::{LanguageCode, OneTimePassword, SandboxNumber};
pub use sms_attributes::{SmsAttributes, SmsSettings, SmsType};
