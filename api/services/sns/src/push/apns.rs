//! Apple Push Notification service, by HTTP/2: `POST /3/device/<token>`.

use api_wire::timestamp::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::super::platform::PushPlatform;
use super::{PushMessage, PushOutcome, is_retryable};

/// The default time for which a push service retries: four weeks.
const TTL_SECONDS_DEFAULT: u64 = 28 * 24 * 3600;
/// Members of a payload that users notice.
const NOTICED: [&str; 3] = ["alert", "badge", "sound"];

/// The host that takes a platform's notifications.
pub fn host(platform: PushPlatform) -> &'static str {
    if platform.is_sandbox() { "api.sandbox.push.apple.com" } else { "api.push.apple.com" }
}

/// A request that sends one notification.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApnsRequest {
    /// The path on Apple's host.
    pub path: String,
    /// The headers, except those for authentication.
    pub headers: Vec<(&'static str, String)>,
    /// The body, JSON.
    pub body: String,
}

/// Makes the request for one device. `bundle_id` is the app's, which the message may override. A
/// plain text becomes an alert.
pub fn request(
    platform: PushPlatform,
    bundle_id: Option<&str>,
    token: &str,
    published: Timestamp,
    message: &PushMessage<'_>,
) -> ApnsRequest {
    let is_call = matches!(platform, PushPlatform::ApnsVoip | PushPlatform::ApnsVoipSandbox);
    let payload = message.payload().map(Value::Object);
    let push_type = match &payload {
        _ if is_call => "voip",
        Some(payload) if is_silent(payload) => "background",
        _ => "alert",
    };
    let own = |name: &str| {
        let text = message.attribute(&format!("AWS.SNS.MOBILE.APNS.{name}"))?;
        // A value that is invalid in a header would fail the whole request.
        let is_header = |b: u8| b == b' ' || b.is_ascii_graphic();
        let fits = !text.is_empty() && text.bytes().all(is_header);
        fits.then(|| text.to_owned())
    };
    let push_type = own("PUSH_TYPE").unwrap_or_else(|| push_type.to_owned());
    // Apple rejects high priority for background notifications.
    let priority = if push_type == "background" { "5" } else { "10" };
    let topic = bundle_id.map(|id| if is_call { format!("{id}.voip") } else { id.to_owned() });
    let headers = [
        ("apns-topic", own("TOPIC").or(topic)),
        ("apns-priority", own("PRIORITY").or(Some(priority.to_owned()))),
        ("apns-push-type", Some(push_type)),
        ("apns-expiration", Some(expiration(platform, published, message).to_string())),
        ("apns-collapse-id", own("COLLAPSE_ID")),
    ];
    let headers = headers.into_iter();
    ApnsRequest {
        path: format!("/3/device/{token}"),
        headers: headers.filter_map(|(name, value)| Some((name, value?))).collect(),
        body: body(message, payload.is_some()),
    }
}

pub(super) fn body(message: &PushMessage<'_>, is_payload: bool) -> String {
    if is_payload {
        return message.text.to_owned();
    }
    json!({ "aps": { "alert": message.text } }).to_string()
}

/// Whether a notification wakes an app up without its user noticing.
fn is_silent(payload: &Value) -> bool {
    let aps = &payload["aps"];
    let is_available = matches!(&aps["content-available"], Value::Bool(true))
        || aps["content-available"].as_u64() == Some(1);
    is_available && NOTICED.iter().all(|name| aps[name].is_null())
}

/// The time until which Apple retries, in seconds since 1970. Zero means a single attempt.
fn expiration(platform: PushPlatform, published: Timestamp, message: &PushMessage<'_>) -> u64 {
    match message.ttl_seconds(platform).unwrap_or(TTL_SECONDS_DEFAULT) {
        0 => 0,
        ttl => (published.as_millis() / 1000).saturating_add(ttl),
    }
}

/// The answer to a request that failed.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Answer {
    reason: String,
}

/// Reads the answer to a [`request`].
pub fn outcome(status: u16, body: &[u8]) -> PushOutcome {
    if status == 200 {
        return PushOutcome::Delivered;
    }
    let answer: Answer = serde_json::from_slice(body).unwrap_or_default();
    let reason = match answer.reason.as_str() {
        "" => format!("status {status}"),
        reason => reason.to_owned(),
    };
    match reason.as_str() {
        "BadDeviceToken" | "DeviceTokenNotForTopic" => PushOutcome::Gone(reason),
        _ if status == 410 => PushOutcome::Gone(reason),
        // The next attempt has a new provider token.
        "ExpiredProviderToken" => PushOutcome::Retry(reason),
        _ if is_retryable(status) => PushOutcome::Retry(reason),
        _ => PushOutcome::Rejected(reason),
    }
}

/// The claims of a provider token, which a developer team signs to authenticate. A token lasts an
/// hour. Apple allows a new one at most every 20 minutes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ApnsClaims<'a> {
    iss: &'a str,
    iat: u64,
}

/// The claims of a team.
pub fn claims(team_id: &str, now: Timestamp) -> ApnsClaims<'_> {
    ApnsClaims { iss: team_id, iat: now.as_millis() / 1000 }
}

#[cfg(test)]
mod tests {
    use super::super::super::message_attributes::MessageAttribute;
    use super::super::attribute;
    use super::*;

    fn send(
        platform: PushPlatform,
        text: &str,
        structured: bool,
        attributes: &[MessageAttribute],
    ) -> ApnsRequest {
        let message = PushMessage { text, structured, attributes };
        let published = Timestamp::from_millis(1_000_500).unwrap();
        request(platform, Some("com.example.shop"), "0a1b", published, &message)
    }

    fn headers(request: &ApnsRequest) -> String {
        let headers = request.headers.iter();
        let headers = headers.map(|(name, value)| format!("{}={value}", &name["apns-".len()..]));
        headers.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn a_plain_text_is_an_alert() {
        let sent = send(PushPlatform::Apns, "Hello \"you\"", false, &[]);
        assert_eq!(sent.path, "/3/device/0a1b");
        assert_eq!(sent.body, r#"{"aps":{"alert":"Hello \"you\""}}"#);
        assert_eq!(
            headers(&sent),
            "topic=com.example.shop priority=10 push-type=alert expiration=2420200"
        );
        let broken = send(PushPlatform::Apns, "{", true, &[]);
        assert_eq!(broken.body, r#"{"aps":{"alert":"{"}}"#);
    }

    #[test]
    fn the_payload_says_whether_users_notice() {
        for (payload, push_type) in [
            (r#"{"aps":{"content-available":1},"a":"b"}"#, "background"),
            (r#"{"aps":{"content-available":true}}"#, "background"),
            (r#"{"aps":{"content-available":"1"}}"#, "alert"),
            (r#"{"aps":{"content-available":1,"sound":"a"}}"#, "alert"),
            (r#"{"aps":{"alert":"a"}}"#, "alert"),
        ] {
            let sent = send(PushPlatform::MacosSandbox, payload, true, &[]);
            assert_eq!(sent.body, payload);
            let priority = if push_type == "alert" { 10 } else { 5 };
            let expected = format!("priority={priority} push-type={push_type} ");
            assert!(headers(&sent).contains(&expected), "{payload}");
        }
        let call = send(PushPlatform::ApnsVoip, "{}", true, &[]);
        let expected = "topic=com.example.shop.voip priority=10 push-type=voip ";
        assert!(headers(&call).starts_with(expected), "{call:?}");
    }

    #[test]
    fn attributes_set_the_headers() {
        let attributes = [
            attribute("APNS.TOPIC", "com.example.other"),
            attribute("APNS.PRIORITY", "1"),
            attribute("APNS.PUSH_TYPE", "background"),
            attribute("APNS.COLLAPSE_ID", "deals"),
            attribute("APNS_SANDBOX.TTL", "0"),
        ];
        let sent = send(PushPlatform::ApnsSandbox, "a", false, &attributes);
        assert_eq!(
            headers(&sent),
            "topic=com.example.other priority=1 push-type=background expiration=0 \
             collapse-id=deals"
        );
        let broken = [attribute("APNS.COLLAPSE_ID", "a\r\nb"), attribute("APNS.TTL", "60")];
        let sent = send(PushPlatform::Apns, "a", false, &broken);
        assert!(headers(&sent).ends_with("expiration=1060"), "{sent:?}");
    }

    #[test]
    fn answers_tell_what_to_do() {
        let of = |status, reason: &str| {
            let body = json!({ "reason": reason }).to_string();
            outcome(status, body.as_bytes())
        };
        assert_eq!(outcome(200, b""), PushOutcome::Delivered);
        for (status, reason) in [
            (410, "Unregistered"),
            (410, "ExpiredToken"),
            (400, "BadDeviceToken"),
            (400, "DeviceTokenNotForTopic"),
        ] {
            assert_eq!(of(status, reason), PushOutcome::Gone(reason.to_owned()));
        }
        for (status, reason) in [
            (403, "ExpiredProviderToken"),
            (429, "TooManyRequests"),
            (500, "InternalServerError"),
            (503, "Shutdown"),
        ] {
            assert_eq!(of(status, reason), PushOutcome::Retry(reason.to_owned()));
        }
        for (status, reason) in
            [(403, "InvalidProviderToken"), (413, "PayloadTooLarge"), (400, "BadTopic")]
        {
            assert_eq!(of(status, reason), PushOutcome::Rejected(reason.to_owned()));
        }
        assert_eq!(outcome(502, b""), PushOutcome::Retry("status 502".to_owned()));
    }

    #[test]
    fn a_team_says_when_it_signed() {
        let now = Timestamp::from_millis(1_769_860_800_999).unwrap();
        let claims = serde_json::to_value(claims("TEAM456789", now)).unwrap();
        assert_eq!(claims, json!({ "iss": "TEAM456789", "iat": 1_769_860_800 }));
        assert_eq!(host(PushPlatform::MacosSandbox), "api.sandbox.push.apple.com");
        assert_eq!(host(PushPlatform::ApnsVoip), "api.push.apple.com");
    }
}
