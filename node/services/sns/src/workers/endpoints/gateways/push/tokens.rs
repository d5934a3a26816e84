//! Authentication tokens for push services. Each is cached until it expires.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use api_sns::platform::PushCredentials;
use api_sns::push::{apns, fcm};
use api_wire::foreign;
use api_wire::timestamp::Timestamp;
use http::HeaderMap;
use http::header::{CONTENT_TYPE, HeaderValue};
use node_core::http_client::HttpClient;
use node_core::workers::frame::after;
use parking_lot::Mutex;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use raft::command::catalog::ResourceKey;
use tokio::time::Instant;

use super::jwt;

/// Apple accepts a token for an hour, and allows a new one at most every 20 minutes.
const PROVIDER_TOKEN_SPAN: Duration = Duration::from_secs(50 * 60);
/// Google's access tokens are renewed this long before they expire.
const MARGIN: Duration = Duration::from_secs(60);
/// The grant type for exchanging a JWT for an access token (RFC 7523).
const GRANT: &str = "urn:ietf:params:oauth:grant-type:jwt-bearer";

/// A token and its expiry time.
#[derive(Clone)]
struct Token {
    /// The version of the application record that the token was created for.
    version: u64,
    text: String,
    until: Instant,
}

type PushTokenSlot = Arc<tokio::sync::Mutex<Option<Token>>>;

/// Tokens by platform application.
#[derive(Default)]
pub(super) struct PushTokenCache(Mutex<BTreeMap<ResourceKey, PushTokenSlot>>);

impl PushTokenCache {
    /// Returns an application's token. `client` connects to an address chosen by the application's
    /// owner.
    ///
    /// # Errors
    /// If signing with the credentials fails, or Google rejects them.
    pub(super) async fn get(
        &self,
        application: &ResourceKey,
        version: u64,
        credentials: &PushCredentials,
        client: &HttpClient,
        now: Timestamp,
    ) -> anyhow::Result<String> {
        let slot = self.0.lock().entry(application.clone()).or_default().clone();
        // Concurrent callers wait for the same token.
        let mut token = slot.lock().await;
        if let Some(known) = token.as_ref()
            && known.version == version
            && Instant::now() < known.until
        {
            return Ok(known.text.clone());
        }
        let (text, span) = create_token(credentials, client, now).await?;
        let until = after(Instant::now(), span);
        let new = Token { version, text: text.clone(), until };
        *token = Some(new);
        Ok(text)
    }

    /// Keeps only the tokens of applications that still exist.
    pub(super) fn retain(&self, exists: impl Fn(&ResourceKey) -> bool) {
        self.0.lock().retain(|application, _| exists(application));
    }

    /// Drops a token that the service no longer accepts.
    pub(super) fn forget(&self, application: &ResourceKey) {
        self.0.lock().remove(application);
    }
}

async fn create_token(
    credentials: &PushCredentials,
    client: &HttpClient,
    now: Timestamp,
) -> anyhow::Result<(String, Duration)> {
    match credentials {
        PushCredentials::ServiceAccount { client_email, private_key, token_uri, .. } => {
            let claims = fcm::claims(client_email, token_uri, now);
            exchange(client, token_uri, &jwt::rs256(&claims, private_key)?).await
        }
        PushCredentials::SigningKey { key, key_id, team_id, .. } => {
            let token = jwt::es256(&apns::claims(team_id, now), key, key_id)?;
            Ok((token, PROVIDER_TOKEN_SPAN))
        }
        PushCredentials::Certificate { .. } => anyhow::bail!("a certificate needs no token"),
    }
}

async fn exchange(
    client: &HttpClient,
    token_uri: &str,
    assertion: &str,
) -> anyhow::Result<(String, Duration)> {
    let grant = utf8_percent_encode(GRANT, NON_ALPHANUMERIC);
    let form = format!("grant_type={grant}&assertion={assertion}");
    let mut headers = HeaderMap::new();
    let form_type = HeaderValue::from_static("application/x-www-form-urlencoded");
    headers.insert(CONTENT_TYPE, form_type);
    let answer = client.post(token_uri, headers, form.into()).await;
    let answer = answer.map_err(|reason| anyhow::anyhow!("no access token: {reason}"))?;
    anyhow::ensure!(
        answer.status.is_success(),
        "no access token: the server responded with {}",
        answer.status
    );
    let granted = foreign::access_token(&answer.body);
    let (token, lifetime) = granted.context("no access token in the response")?;
    Ok((token, lifetime.saturating_sub(MARGIN)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_of_deleted_applications_are_dropped() {
        let [kept, deleted] = ["kept", "deleted"]
            .map(|name| ResourceKey { name: name.to_owned(), ..ResourceKey::default() });
        let slots = [kept.clone(), deleted].map(|key| (key, PushTokenSlot::default()));
        let tokens = PushTokenCache(Mutex::new(slots.into()));
        tokens.retain(|key| *key == kept);
        assert!(tokens.0.lock().keys().eq([&kept]));
    }
}
