//! Platform endpoint attributes: the device token, custom user data, and whether the endpoint is
//! enabled.

use api_wire::error::ApiError;

use super::super::errors::{invalid_because, missing};
use super::platforms::PushPlatform;
use crate::wire::Map;

const TOKEN: &str = "Token";
const USER_DATA: &str = "CustomUserData";
const ENABLED: &str = "Enabled";

const USER_DATA_BYTES_MAX: usize = 2048;
const TOKEN_BYTES_MAX: usize = 8192;
const APPLE_TOKEN_DIGITS_MAX: usize = 400;

/// The attributes of an endpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeviceAttributes {
    /// The token that identifies the app on the device to the push service.
    pub token: String,
    /// Opaque data of the caller. Empty if there is none.
    pub user_data: String,
    /// Whether it gets notifications.
    pub enabled: bool,
    /// `ChannelId` and `UserId`, which only Baidu's endpoints have.
    pub baidu: Map,
}

/// A partial update of an endpoint's attributes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeviceChange {
    /// The new token.
    pub token: Option<String>,
    /// The new data.
    pub user_data: Option<String>,
    /// Whether it gets notifications from now on.
    pub enabled: Option<bool>,
    /// New values of `ChannelId` and `UserId`.
    pub baidu: Map,
}

impl DeviceAttributes {
    /// The attributes of a new endpoint. Entries in `attributes` override the request's dedicated
    /// members.
    pub(super) fn of_new(
        platform: PushPlatform,
        token: Option<String>,
        user_data: Option<String>,
        attributes: Option<Map>,
    ) -> Result<DeviceAttributes, ApiError> {
        let token = token.ok_or_else(|| missing("token"))?;
        let token = check_token(platform, token).map_err(|e| invalid_because(TOKEN, e))?;
        let user_data = check_user_data(user_data.unwrap_or_default());
        let new = DeviceAttributes {
            token,
            user_data: user_data.map_err(|e| invalid_because(USER_DATA, e))?,
            enabled: true,
            baidu: Map::new(),
        };
        let change = DeviceChange::read(platform, attributes.unwrap_or_default())?;
        Ok(new.changed(change))
    }

    /// The attributes after a change.
    pub fn changed(self, change: DeviceChange) -> DeviceAttributes {
        DeviceAttributes {
            token: change.token.unwrap_or(self.token),
            user_data: change.user_data.unwrap_or(self.user_data),
            enabled: change.enabled.unwrap_or(self.enabled),
            baidu: self.baidu.into_iter().chain(change.baidu).collect(),
        }
    }

    /// The attributes as responses show them.
    pub fn to_map(&self) -> Map {
        let mut map = Map::from([
            (TOKEN.to_owned(), self.token.clone()),
            (ENABLED.to_owned(), self.enabled.to_string()),
        ]);
        if !self.user_data.is_empty() {
            map.insert(USER_DATA.to_owned(), self.user_data.clone());
        }
        map.extend(self.baidu.clone());
        map
    }
}

impl DeviceChange {
    /// The change that `SetEndpointAttributes` asks for.
    pub(super) fn check(
        platform: PushPlatform,
        attributes: Option<Map>,
    ) -> Result<DeviceChange, ApiError> {
        let attributes = attributes.filter(|attributes| !attributes.is_empty());
        DeviceChange::read(platform, attributes.ok_or_else(|| missing("attributes"))?)
    }

    fn read(platform: PushPlatform, attributes: Map) -> Result<DeviceChange, ApiError> {
        let mut change = DeviceChange::default();
        for (name, value) in attributes {
            let value_error = |reason: &str| {
                let reason = format!("Invalid value for attribute: {name}{reason}");
                invalid_because("Attributes", reason)
            };
            let because = |reason: &str| value_error(&format!(": {reason}"));
            match name.as_str() {
                TOKEN => change.token = Some(check_token(platform, value).map_err(because)?),
                USER_DATA => change.user_data = Some(check_user_data(value).map_err(because)?),
                ENABLED => {
                    let enabled = value.to_ascii_lowercase().parse();
                    change.enabled = Some(enabled.map_err(|_| value_error(""))?);
                }
                "ChannelId" | "UserId" if platform == PushPlatform::Baidu => {
                    let id = check_user_data(value).map_err(because)?;
                    change.baidu.insert(name, id);
                }
                _ => {
                    let reason = format!("Invalid attribute name: {name}");
                    return Err(invalid_because("Attributes", reason));
                }
            }
        }
        Ok(change)
    }
}

/// Apple's tokens are hexadecimal, and AWS returns them in lower case.
fn check_token(platform: PushPlatform, token: String) -> Result<String, &'static str> {
    if token.is_empty() {
        return Err("cannot be empty");
    }
    if platform.is_apple() {
        let is_hexadecimal = token.bytes().all(|b| b.is_ascii_hexdigit());
        if !is_hexadecimal || token.len() > APPLE_TOKEN_DIGITS_MAX {
            return Err("iOS device tokens must be no more than 400 hexadecimal characters");
        }
        return Ok(token.to_ascii_lowercase());
    }
    if token.len() > TOKEN_BYTES_MAX {
        return Err("must be at most 8192 bytes long in UTF-8 encoding");
    }
    Ok(token)
}

fn check_user_data(data: String) -> Result<String, &'static str> {
    if data.len() > USER_DATA_BYTES_MAX {
        return Err("must be at most 2048 bytes long in UTF-8 encoding");
    }
    Ok(data)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn map(attributes: &[(&str, &str)]) -> Option<Map> {
        let own = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
        Some(attributes.iter().map(own).collect())
    }

    fn new(platform: PushPlatform, token: &str, data: &str) -> Result<DeviceAttributes, String> {
        let (token, data) = (Some(token.to_owned()), Some(data.to_owned()));
        let new = DeviceAttributes::of_new(platform, token, data, None);
        new.map_err(|error| error.message().replace("Invalid parameter: ", ""))
    }

    #[test]
    fn an_endpoint_needs_a_token() {
        let apple = "Token Reason: iOS device tokens must be no more than 400 hexadecimal \
                     characters";
        let (long, longer) = ("a".repeat(401), "a".repeat(8193));
        for (platform, token, rejection) in [
            (PushPlatform::Gcm, "", "Token Reason: cannot be empty"),
            (
                PushPlatform::Gcm,
                &longer,
                "Token Reason: must be at most 8192 bytes long in UTF-8 encoding",
            ),
            (PushPlatform::Apns, &long, apple),
            (PushPlatform::Apns, "../x", apple),
        ] {
            assert_eq!(new(platform, token, ""), Err(rejection.to_owned()));
        }
        assert_eq!(new(PushPlatform::Apns, "0A1b", "").unwrap().token, "0a1b");
        assert_eq!(new(PushPlatform::Gcm, "A:b-_", "").unwrap().token, "A:b-_");
        let none = DeviceAttributes::of_new(PushPlatform::Gcm, None, None, None);
        assert_eq!(none, Err(missing("token")));
    }

    #[test]
    fn user_data_are_a_member_or_an_attribute() {
        let long = "é".repeat(1025);
        let reason = "must be at most 2048 bytes long in UTF-8 encoding";
        let rejection = format!("CustomUserData Reason: {reason}");
        assert_eq!(new(PushPlatform::Gcm, "t", &long), Err(rejection));
        assert!(new(PushPlatform::Gcm, "t", &long[2..]).is_ok());
        let both = DeviceAttributes::of_new(
            PushPlatform::Gcm,
            Some("t".to_owned()),
            Some("member".to_owned()),
            map(&[(USER_DATA, "attribute"), (ENABLED, "False")]),
        );
        let expected = map(&[(TOKEN, "t"), (USER_DATA, "attribute"), (ENABLED, "false")]);
        assert_eq!(Some(both.unwrap().to_map()), expected);
    }

    #[test]
    fn a_change_names_what_changes() {
        let long = "a".repeat(2049);
        for (name, value, reason) in [
            ("Other", "1", "Invalid attribute name: Other"),
            (ENABLED, "1", "Invalid value for attribute: Enabled"),
            (TOKEN, "", "Invalid value for attribute: Token: cannot be empty"),
            (
                USER_DATA,
                &long,
                "Invalid value for attribute: CustomUserData: must be at most 2048 bytes long in \
                 UTF-8 encoding",
            ),
        ] {
            let rejected = DeviceChange::check(PushPlatform::Gcm, map(&[(name, value)]));
            assert_eq!(rejected, Err(invalid_because("Attributes", reason)));
        }
        let none = DeviceChange::check(PushPlatform::Gcm, Some(Map::new()));
        assert_eq!(none, Err(missing("attributes")));
        let before = new(PushPlatform::Gcm, "t", "data").unwrap();
        let change = DeviceChange::check(PushPlatform::Gcm, map(&[(USER_DATA, "")])).unwrap();
        let after = before.changed(change);
        assert_eq!(Some(after.to_map()), map(&[(TOKEN, "t"), (ENABLED, "true")]));
    }
}
