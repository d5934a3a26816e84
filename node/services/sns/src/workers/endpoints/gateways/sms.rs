//! Sends SMS messages through the operator's gateway.
//!
//! Each message is a POST with a JSON body. The gateway may report the cost as `priceInUSD`. Status
//! 410 means that the recipient has opted out. The number then stays opted out until
//! `OptInPhoneNumber`. The gateway must reject a message that costs more than its `MaxPrice`.

use api_sns::delivery_policy::DeliveryOutcome;
use api_sns::sms::{SmsSettings, SmsType};
use http::header::{CONTENT_TYPE, HeaderValue};
use http::{HeaderMap, StatusCode};
use serde::Serialize;

use super::{GatewayClients, GatewayOutcome};
use crate::phones::AccountPhones;

/// An SMS message to one phone.
pub(in crate::workers::endpoints) struct SmsDelivery {
    /// The phone numbers of the sending account.
    pub(in crate::workers::endpoints) phones: AccountPhones,
    pub(in crate::workers::endpoints) number: String,
    /// The account's settings, with the message's overrides.
    pub(in crate::workers::endpoints) settings: SmsSettings,
    pub(in crate::workers::endpoints) message_id: String,
}

/// The request body for the gateway.
#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Request<'a> {
    phone_number: &'a str,
    message: &'a str,
    #[serde(rename = "SenderID", skip_serializing_if = "Option::is_none")]
    sender: Option<&'a str>,
    #[serde(rename = "SMSType")]
    sms_type: &'static str,
    message_id: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    max_price: Option<&'a str>,
}

impl GatewayClients {
    pub(super) async fn send_text(&self, text: &SmsDelivery, message: &[u8]) -> GatewayOutcome {
        let reject =
            |reason: &str| GatewayOutcome::new(DeliveryOutcome::Rejected, reason.to_owned());
        match text.phones.check_recipient(&self.backend, &text.number, &text.settings).await {
            Ok(None) => {}
            Ok(Some(reason)) => return reject(reason),
            Err(error) => return GatewayOutcome::new(DeliveryOutcome::Retry, error.to_string()),
        }
        let Some(url) = &self.config.texts else {
            return self.store_in_inbox(&text.number, None, message, "--sms-gateway");
        };
        let request = Request {
            phone_number: &text.number,
            message: &String::from_utf8_lossy(message),
            sender: text.settings.sender.as_deref(),
            sms_type: SmsType::as_str(text.settings.sms_type),
            message_id: &text.message_id,
            max_price: text.settings.max_price.as_deref(),
        };
        let body = serde_json::to_vec(&request).expect("a request has only texts");
        let mut headers = HeaderMap::new();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
        let answer = self.own.post(url, headers, body.into()).await;
        let recorded = match &answer {
            Ok(answer) if answer.status == StatusCode::GONE => {
                text.phones.opt_out(&self.backend, &text.number).await
            }
            Ok(answer) if answer.status.is_success() => {
                let price_usd = api_wire::foreign::text_price_usd(&answer.body);
                text.phones.spend(&self.backend, price_usd).await
            }
            _ => Ok(()),
        };
        if let Err(error) = recorded {
            tracing::warn!(%error, "could not record the outcome of an SMS message");
        }
        GatewayOutcome::of_answer(answer)
    }
}
