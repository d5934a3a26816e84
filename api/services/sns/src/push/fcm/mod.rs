//! Firebase Cloud Messaging, by its HTTP v1 API: `POST /v1/projects/<project>/messages:send`.

use api_wire::timestamp::Timestamp;
use serde::Serialize;
use serde_json::{Map, Value, json};

use super::super::platform::PushPlatform;
use super::PushMessage;

mod legacy;
mod outcome;

pub use outcome::outcome;

/// The member of a payload that is in the form of the HTTP v1 API already.
const V1: &str = "fcmV1Message";
/// FCM keeps trying for four weeks at most.
const TTL_SECONDS_MAX: u64 = 28 * 24 * 3600;
/// The OAuth scope of an access token.
const SCOPE: &str = "https://www.googleapis.com/auth/firebase.messaging";
const ACCESS_SECONDS: u64 = 3600;

/// A request that sends one notification.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FcmRequest {
    /// The path on Google's host.
    pub path: String,
    /// The body, JSON.
    pub body: String,
}

/// Makes the request for one device. A payload of the former API is translated as AWS does it; a
/// plain text becomes its `data`, under the key `default`.
pub fn request(project_id: &str, token: &str, message: &PushMessage<'_>) -> FcmRequest {
    let mut body = body_of(message);
    let notification = object(&mut body, "message");
    notification.insert("token".to_owned(), token.into());
    if let Some(ttl) = message.ttl_seconds(PushPlatform::Gcm) {
        let android = object(notification, "android");
        android.insert("ttl".to_owned(), duration(ttl));
    }
    FcmRequest {
        path: format!("/v1/projects/{project_id}/messages:send"),
        body: Value::Object(body).to_string(),
    }
}

fn body_of(message: &PushMessage<'_>) -> Map<String, Value> {
    let mut payload = message.payload().unwrap_or_else(|| {
        let data = json!({ "default": message.text });
        Map::from_iter([("data".to_owned(), data)])
    });
    match payload.remove(V1) {
        Some(Value::Object(v1)) => v1,
        _ => legacy::translate(payload),
    }
}

/// The size of a message as FCM counts it: the keys and values of its data and its notification.
/// A message may repeat them for each kind of device.
pub(super) fn payload_bytes(message: &PushMessage<'_>) -> usize {
    let body = Value::Object(body_of(message));
    let bytes = |part: &Value| -> usize {
        let members =
            ["data", "notification"].into_iter().filter_map(|name| part[name].as_object());
        members.flatten().map(|(key, value)| key.len() + value.as_str().map_or(0, str::len)).sum()
    };
    bytes(&body["message"]).max(bytes(&body["message"]["android"]))
}

/// The member with that name. It is replaced by an object if it is not one.
fn object<'a>(of: &'a mut Map<String, Value>, name: &str) -> &'a mut Map<String, Value> {
    let member = of.entry(name).or_insert(Value::Null);
    if !member.is_object() {
        *member = Value::Object(Map::new());
    }
    member.as_object_mut().expect("it was made an object")
}

fn duration(seconds: u64) -> Value {
    format!("{}s", seconds.min(TTL_SECONDS_MAX)).into()
}

/// The claims that a service account signs to get an access token from Google.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FcmClaims<'a> {
    iss: &'a str,
    scope: &'static str,
    aud: &'a str,
    iat: u64,
    exp: u64,
}

/// The claims of the service account of that address. The access token lasts an hour.
pub fn claims<'a>(client_email: &'a str, token_uri: &'a str, now: Timestamp) -> FcmClaims<'a> {
    let iat = now.as_millis() / 1000;
    FcmClaims { iss: client_email, scope: SCOPE, aud: token_uri, iat, exp: iat + ACCESS_SECONDS }
}

#[cfg(test)]
mod tests {
    use super::super::attribute;
    use super::*;

    fn body(text: &str, structured: bool, ttl: Option<&'static str>) -> Value {
        let attributes = ttl.map(|ttl| attribute("GCM.TTL", ttl));
        let message = PushMessage { text, structured, attributes: attributes.as_slice() };
        let request = request("shop-1", "t", &message);
        assert_eq!(request.path, "/v1/projects/shop-1/messages:send");
        serde_json::from_str(&request.body).unwrap()
    }

    #[test]
    fn a_payload_of_the_present_api_gets_the_token() {
        let own = r#"{"fcmV1Message":{"validate_only":true,"message":{"data":{"a":"b"}}}}"#;
        let expected = json!({
            "validate_only": true,
            "message": { "data": { "a": "b" }, "token": "t" },
        });
        assert_eq!(body(own, true, None), expected);
        let with_ttl = r#"{"fcmV1Message":{"message":{"android":{"ttl":"9s","priority":"high"}}}}"#;
        let expected = json!({
            "message": { "android": { "ttl": "5s", "priority": "high" }, "token": "t" },
        });
        assert_eq!(body(with_ttl, true, Some("5")), expected);
    }

    #[test]
    fn a_plain_text_becomes_data() {
        let data = json!({ "default": r#"{"a":1}"# });
        for structured in [false, true] {
            let text = if structured { "plain" } else { r#"{"a":1}"# };
            let body = body(text, structured, Some("99999999"));
            let expected = if structured { &json!({ "default": "plain" }) } else { &data };
            assert_eq!(&body["message"]["data"], expected);
            assert_eq!(body["message"]["android"]["ttl"], "2419200s");
            assert_eq!(body["message"]["token"], "t");
        }
    }

    #[test]
    fn a_service_account_asks_for_an_hour() {
        let now = Timestamp::from_millis(1_769_860_800_999).unwrap();
        let claims = claims("sns@shop-1", "https://oauth2.googleapis.com/token", now);
        let expected = json!({
            "iss": "sns@shop-1",
            "scope": "https://www.googleapis.com/auth/firebase.messaging",
            "aud": "https://oauth2.googleapis.com/token",
            "iat": 1_769_860_800,
            "exp": 1_769_864_400,
        });
        assert_eq!(serde_json::to_value(claims).unwrap(), expected);
    }
}
