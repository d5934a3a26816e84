//! Credentials that identify a sender to a push service.

use std::fmt;

use api_wire::parsing;
use certificate::CertificateInfo;
use serde::Deserialize;

use super::application_attributes::{BUNDLE_ID, CREDENTIAL, PRINCIPAL, TEAM_ID};
use super::platforms::PushPlatform;
use crate::wire::Map;

mod certificate;
mod der;
mod pem;

#[cfg(test)]
pub(super) mod examples {
    //! The examples are for tests only. No service accepts them.
    pub(in super::super) const KEY: &str = include_str!("examples/key.pem");
    pub(in super::super) const CERTIFICATE: &str = include_str!("examples/certificate.pem");
}

/// Google's server for access tokens, if a service account does not name another one.
const TOKEN_URI: &str = "https://oauth2.googleapis.com/token";
const APPLE_ID_LENGTH: usize = 10;

/// The credentials of a platform application. Keys and certificates are PEM.
#[derive(Clone, PartialEq, Eq)]
pub enum PushCredentials {
    /// A service account of Google, whose key signs for access tokens.
    ServiceAccount {
        /// The service account's email address.
        client_email: String,
        /// The account's RSA key, PKCS #8.
        private_key: String,
        /// The URL that issues access tokens.
        token_uri: String,
        /// The project whose apps get the notifications.
        project_id: String,
    },
    /// A key of an Apple developer team, which signs provider tokens.
    SigningKey {
        /// The P-256 key, PKCS #8.
        key: String,
        /// The key's id within the team.
        key_id: String,
        /// The team.
        team_id: String,
        /// The app that gets the notifications.
        bundle_id: String,
    },
    /// A client certificate for Apple's service.
    Certificate {
        /// The certificate.
        certificate: String,
        /// Its key: PKCS #8, PKCS #1 or SEC 1.
        key: String,
    },
}

/// The file that Google gives for a service account.
#[derive(Deserialize)]
struct ServiceAccountFile {
    client_email: String,
    private_key: String,
    token_uri: Option<String>,
    project_id: String,
}

impl PushCredentials {
    /// Parses the credentials in an application's attributes. Returns `None` if they are malformed.
    pub(super) fn of(attributes: &Map) -> Option<PushCredentials> {
        let text = |name| attributes.get(name).map(String::as_str);
        let credential = text(CREDENTIAL)?;
        if credential.trim_start().starts_with('{') {
            return PushCredentials::service_account(credential);
        }
        let principal = text(PRINCIPAL)?;
        match (text(TEAM_ID), text(BUNDLE_ID)) {
            (None, None) => PushCredentials::certificate(principal, credential),
            (team_id, bundle_id) => {
                PushCredentials::signing_key(credential, principal, team_id?, bundle_id?)
            }
        }
    }

    fn service_account(file: &str) -> Option<PushCredentials> {
        let file: ServiceAccountFile = parsing::json(file).ok()?;
        let token_uri = file.token_uri.unwrap_or_else(|| TOKEN_URI.to_owned());
        let is_url = token_uri.starts_with("https://") || token_uri.starts_with("http://");
        // The project's id becomes a part of a path.
        let is_id = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.' | b':');
        let project_id = Some(file.project_id).filter(|id| !id.is_empty() && id.bytes().all(is_id));
        let whole = is_url && !file.client_email.is_empty();
        whole.then_some(PushCredentials::ServiceAccount {
            client_email: file.client_email,
            private_key: pem::block(&file.private_key, &["PRIVATE KEY"])?,
            token_uri,
            project_id: project_id?,
        })
    }

    fn signing_key(
        key: &str,
        key_id: &str,
        team_id: &str,
        bundle_id: &str,
    ) -> Option<PushCredentials> {
        let is_id =
            |id: &str| id.len() == APPLE_ID_LENGTH && id.bytes().all(|b| b.is_ascii_alphanumeric());
        let fits = is_id(key_id) && is_id(team_id) && is_bundle_id(bundle_id);
        fits.then_some(PushCredentials::SigningKey {
            key: pem::block(key, &["PRIVATE KEY"])?,
            key_id: key_id.to_owned(),
            team_id: team_id.to_owned(),
            bundle_id: bundle_id.to_owned(),
        })
    }

    fn certificate(certificate: &str, key: &str) -> Option<PushCredentials> {
        let certificate = pem::block(certificate, &["CERTIFICATE"])?;
        CertificateInfo::read(&certificate)?;
        let keys = ["PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY"];
        let key = pem::block(key, &keys)?;
        Some(PushCredentials::Certificate { certificate, key })
    }

    /// Whether the platform's service takes credentials of this kind.
    pub(super) fn fit(&self, platform: PushPlatform) -> bool {
        match self {
            PushCredentials::ServiceAccount { .. } => platform == PushPlatform::Gcm,
            PushCredentials::SigningKey { .. } | PushCredentials::Certificate { .. } => {
                platform.is_apple()
            }
        }
    }

    /// The app that Apple's service is to notify.
    pub fn bundle_id(&self) -> Option<String> {
        match self {
            PushCredentials::ServiceAccount { .. } => None,
            PushCredentials::SigningKey { bundle_id, .. } => Some(bundle_id.clone()),
            PushCredentials::Certificate { certificate, .. } => {
                let bundle_id = CertificateInfo::read(certificate)?.bundle_id;
                bundle_id.filter(|bundle_id| is_bundle_id(bundle_id))
            }
        }
    }

    /// When they expire, as AWS shows it, if they do.
    pub(super) fn expires(&self) -> Option<String> {
        match self {
            PushCredentials::Certificate { certificate, .. } => {
                CertificateInfo::read(certificate).map(|facts| facts.expires)
            }
            _ => None,
        }
    }

    /// AWS's name for the authentication method.
    pub(super) fn method(&self) -> &'static str {
        match self {
            PushCredentials::Certificate { .. } => "Certificate",
            _ => "Token",
        }
    }
}

/// Whether a string can be an app's bundle id, which becomes a header.
fn is_bundle_id(text: &str) -> bool {
    let is_allowed = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.');
    !text.is_empty() && text.bytes().all(is_allowed)
}

impl fmt::Debug for PushCredentials {
    /// Hides the key.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            PushCredentials::ServiceAccount { client_email, project_id, .. } => f
                .debug_struct("ServiceAccount")
                .field("client_email", client_email)
                .field("project_id", project_id)
                .finish_non_exhaustive(),
            PushCredentials::SigningKey { key_id, team_id, bundle_id, .. } => f
                .debug_struct("SigningKey")
                .field("key_id", key_id)
                .field("team_id", team_id)
                .field("bundle_id", bundle_id)
                .finish_non_exhaustive(),
            PushCredentials::Certificate { .. } => {
                f.debug_struct("Certificate").finish_non_exhaustive()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::examples::{CERTIFICATE, KEY};
    use super::*;

    fn of(attributes: &[(&str, &str)]) -> Option<PushCredentials> {
        let own = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
        PushCredentials::of(&attributes.iter().map(own).collect())
    }

    fn file(change: impl Fn(&mut serde_json::Value)) -> String {
        let mut file = serde_json::json!({
            "type": "service_account",
            "project_id": "shop-1",
            "private_key": KEY,
            "client_email": "sns@shop-1.iam.gserviceaccount.com",
        });
        change(&mut file);
        file.to_string()
    }

    #[test]
    fn google_wants_a_service_account() {
        let read = of(&[(CREDENTIAL, &file(|_| ()))]).unwrap();
        assert!(read.fit(PushPlatform::Gcm) && !read.fit(PushPlatform::Apns));
        let PushCredentials::ServiceAccount { private_key, token_uri, .. } = &read else {
            panic!("{read:?}");
        };
        assert_eq!((private_key.as_str(), token_uri.as_str()), (KEY, TOKEN_URI));
        for broken in [
            "AAAAold-server-key".to_owned(),
            "{".to_owned(),
            file(|file| file["private_key"] = "key".into()),
            file(|file| file["project_id"] = "../x".into()),
            file(|file| file["token_uri"] = "file:///etc".into()),
            file(|file| file["client_email"] = "".into()),
        ] {
            assert_eq!(of(&[(CREDENTIAL, &broken)]), None, "{broken}");
        }
    }

    #[test]
    fn apple_wants_a_signing_key_or_a_certificate() {
        let (team, app) = ((TEAM_ID, "TEAM456789"), (BUNDLE_ID, "com.example.shop"));
        let key = [(CREDENTIAL, KEY), (PRINCIPAL, "KEY4567890"), team, app];
        let read = of(&key).unwrap();
        assert!(read.fit(PushPlatform::ApnsVoip) && !read.fit(PushPlatform::Gcm));
        assert_eq!(read.bundle_id().as_deref(), Some("com.example.shop"));
        assert_eq!((read.method(), read.expires()), ("Token", None));
        assert_eq!(of(&key[..3]), None);
        assert_eq!(of(&[key[0], (PRINCIPAL, "short"), team, app]), None);
        assert_eq!(of(&[key[0], key[1], team, (BUNDLE_ID, "a\r\nb")]), None);

        let certificate = [(CREDENTIAL, KEY), (PRINCIPAL, CERTIFICATE)];
        let read = of(&certificate).unwrap();
        assert_eq!(read.method(), "Certificate");
        assert_eq!(read.bundle_id().as_deref(), Some("com.example.app"));
        assert_eq!(read.expires().as_deref(), Some("2126-11-29T22:31:16Z"));
        assert_eq!(of(&certificate[..1]), None);
        assert_eq!(of(&[(CREDENTIAL, CERTIFICATE), certificate[1]]), None);
    }

    #[test]
    fn debug_output_has_no_key() {
        let secret = KEY.lines().nth(1).unwrap();
        let google = of(&[(CREDENTIAL, &file(|_| ()))]);
        let apple = of(&[(CREDENTIAL, KEY), (PRINCIPAL, CERTIFICATE)]);
        for credentials in [google, apple] {
            let shown = format!("{:?}", credentials.unwrap());
            assert!(!shown.contains(secret), "{shown}");
        }
    }
}
