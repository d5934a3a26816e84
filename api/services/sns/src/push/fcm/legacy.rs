//! Payloads of FCM's legacy API, which Google no longer accepts. SNS translates them so that
//! programs need not change. Members common to all platforms are sent to all of them.

use api_wire::parsing;
use serde_json::{Map, Value, json};

use super::duration;

type Object = Map<String, Value>;
/// Members with their former and their present names.
type Names = [(&'static str, &'static str)];

const ALL: &Names = &[("title", "title"), ("body", "body"), ("image", "image")];
const ANDROID: &Names = &[
    ("title", "title"),
    ("body", "body"),
    ("image", "image"),
    ("icon", "icon"),
    ("color", "color"),
    ("sound", "sound"),
    ("tag", "tag"),
    ("click_action", "click_action"),
    ("android_channel_id", "channel_id"),
    ("title_loc_key", "title_loc_key"),
    ("title_loc_args", "title_loc_args"),
    ("body_loc_key", "body_loc_key"),
    ("body_loc_args", "body_loc_args"),
];
const APPLE_ALERT: &Names = &[
    ("title", "title"),
    ("subtitle", "subtitle"),
    ("body", "body"),
    ("title_loc_key", "title-loc-key"),
    ("title_loc_args", "title-loc-args"),
    ("body_loc_key", "loc-key"),
    ("body_loc_args", "loc-args"),
];
const APPLE: &Names = &[("sound", "sound"), ("click_action", "category"), ("badge", "badge")];
const WEB: &Names = &[
    ("title", "title"),
    ("body", "body"),
    ("image", "image"),
    ("icon", "icon"),
    ("tag", "tag"),
    ("badge", "badge"),
];
/// How a message is sent to Android devices.
const ANDROID_DELIVERY: &Names = &[
    ("priority", "priority"),
    ("collapse_key", "collapse_key"),
    ("restricted_package_name", "restricted_package_name"),
    ("direct_boot_ok", "direct_boot_ok"),
];

/// Translates a legacy payload into an equivalent request body.
pub(super) fn translate(legacy: Object) -> Object {
    let member = |name: &str| legacy.get(name).and_then(Value::as_object);
    let notification = member("notification").cloned().unwrap_or_default();
    let data = member("data").map(texts).unwrap_or_default();

    let mut android = Object::from_iter([("priority".to_owned(), "high".into())]);
    android.extend(renamed(&legacy, ANDROID_DELIVERY));
    if let Some(ttl) = legacy.get("time_to_live").and_then(seconds) {
        android.insert("ttl".to_owned(), duration(ttl));
    }
    put(&mut android, "notification", renamed(&notification, ANDROID));
    put(&mut android, "data", data.clone());

    let mut web = Object::new();
    let mut web_notification = renamed(&notification, WEB);
    web_notification.retain(|name, value| name != "badge" || value.is_string());
    put(&mut web, "notification", web_notification);
    put(&mut web, "data", data.clone());

    let mut message = Object::new();
    put(&mut message, "notification", renamed(&notification, ALL));
    put(&mut message, "data", data);
    put(&mut message, "android", android);
    put(&mut message, "webpush", web);
    let aps = apple(&legacy, &notification);
    if !aps.is_empty() {
        let payload = json!({ "payload": { "aps": aps } });
        message.insert("apns".to_owned(), payload);
    }
    let mut body = Object::new();
    put(&mut body, "message", message);
    if legacy.get("dry_run") == Some(&Value::Bool(true)) {
        body.insert("validate_only".to_owned(), true.into());
    }
    body
}

fn apple(legacy: &Object, notification: &Object) -> Object {
    let mut aps = renamed(notification, APPLE);
    aps.retain(|name, value| name != "badge" || value.is_u64());
    put(&mut aps, "alert", renamed(notification, APPLE_ALERT));
    for (name, here) in
        [("content_available", "content-available"), ("mutable_content", "mutable-content")]
    {
        if legacy.get(name) == Some(&Value::Bool(true)) {
            aps.insert(here.to_owned(), 1.into());
        }
    }
    aps
}

/// The members that are there, with their present names.
fn renamed(members: &Object, names: &Names) -> Object {
    let rename = |(legacy, present): &(&str, &str)| {
        let value = members.get(*legacy)?.clone();
        let value = if legacy.ends_with("_args") { list(value) } else { value };
        Some(((*present).to_owned(), value))
    };
    names.iter().filter_map(rename).collect()
}

/// The legacy API allowed argument lists as strings.
fn list(value: Value) -> Value {
    let items = value.as_str().and_then(|text| parsing::json(text).ok());
    items.filter(Value::is_array).unwrap_or(value)
}

/// Converts data values to strings, as the legacy API did on delivery.
fn texts(data: &Object) -> Object {
    let text = |(name, value): (&String, &Value)| {
        let text = match value {
            Value::String(text) => text.clone(),
            other => other.to_string(),
        };
        (name.clone(), text.into())
    };
    data.iter().map(text).collect()
}

/// A number, which the legacy API also allowed as a string.
fn seconds(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| value.as_str()?.parse().ok())
}

fn put(to: &mut Object, name: &str, value: Object) {
    if !value.is_empty() {
        to.insert(name.to_owned(), Value::Object(value));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn translated(legacy: Value) -> Value {
        let Value::Object(legacy) = legacy else {
            panic!("{legacy}");
        };
        Value::Object(translate(legacy))
    }

    /// The example in AWS's documentation.
    #[test]
    fn what_all_platforms_know_goes_to_all_of_them() {
        let legacy = json!({
            "notification": {
                "title": "a", "body": "b", "android_channel_id": "c", "body_loc_args": ["d"],
                "body_loc_key": "e", "click_action": "f", "color": "g", "icon": "h", "sound": "i",
                "tag": "j", "title_loc_args": ["k"], "title_loc_key": "l",
            },
            "data": { "message": "m" },
        });
        let data = json!({ "message": "m" });
        let present = json!({ "message": {
            "notification": { "title": "a", "body": "b" },
            "android": {
                "priority": "high",
                "notification": {
                    "body_loc_args": ["d"], "title_loc_args": ["k"], "color": "g", "sound": "i",
                    "icon": "h", "tag": "j", "title_loc_key": "l", "title": "a", "body": "b",
                    "click_action": "f", "channel_id": "c", "body_loc_key": "e",
                },
                "data": data,
            },
            "apns": { "payload": { "aps": {
                "alert": {
                    "title-loc-args": ["k"], "title-loc-key": "l", "loc-args": ["d"],
                    "loc-key": "e", "title": "a", "body": "b",
                },
                "category": "f",
                "sound": "i",
            } } },
            "webpush": {
                "notification": { "icon": "h", "tag": "j", "body": "b", "title": "a" },
                "data": data,
            },
            "data": data,
        } });
        assert_eq!(translated(legacy), present);
    }

    #[test]
    fn delivery_is_as_it_was() {
        let legacy = json!({
            "data": { "count": 1, "deep": { "a": [true] } },
            "time_to_live": 3600,
            "priority": "normal",
            "collapse_key": "deals",
            "restricted_package_name": "com.example.shop",
            "content_available": true,
            "dry_run": true,
            "registration_ids": ["other"],
        });
        let data = json!({ "count": "1", "deep": r#"{"a":[true]}"# });
        let present = json!({
            "validate_only": true,
            "message": {
                "android": {
                    "priority": "normal", "ttl": "3600s", "collapse_key": "deals",
                    "restricted_package_name": "com.example.shop", "data": data,
                },
                "apns": { "payload": { "aps": { "content-available": 1 } } },
                "webpush": { "data": data },
                "data": data,
            },
        });
        assert_eq!(translated(legacy), present);
    }

    #[test]
    fn a_badge_goes_where_its_type_is_known() {
        let badge = |badge: Value| {
            let body = translated(json!({ "notification": { "badge": badge } }));
            let message = &body["message"];
            let apple = !message["apns"]["payload"]["aps"]["badge"].is_null();
            (apple, !message["webpush"]["notification"]["badge"].is_null())
        };
        assert_eq!(badge(json!(5)), (true, false));
        assert_eq!(badge(json!("5")), (false, true));
        let args = json!({ "notification": { "body_loc_args": "[\"a\"]" } });
        let args = &translated(args)["message"]["android"]["notification"]["body_loc_args"];
        assert_eq!(*args, json!(["a"]));
    }
}
