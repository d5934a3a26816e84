//! Text messages: who may get them, and what an account's messages are like.

mod phone_number;
mod sandbox;
mod sms_attributes;
mod wire;

pub mod check_if_phone_number_is_opted_out;
pub mod create_sms_sandbox_phone_number;
pub mod delete_sms_sandbox_phone_number;
pub mod get_sms_attributes;
pub mod get_sms_sandbox_account_status;
pub mod list_origination_numbers;
pub mod list_phone_numbers_opted_out;
pub mod list_sms_sandbox_phone_numbers;
pub mod opt_in_phone_number;
pub mod set_sms_attributes;
pub mod verify_sms_sandbox_phone_number;

pub use phone_number::PhoneNumber;
pub use sandbox::{LanguageCode, OneTimePassword, SandboxNumber};
pub use sms_attributes::{SmsAttributes, SmsSettings, SmsType};
