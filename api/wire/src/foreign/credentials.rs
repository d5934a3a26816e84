//! Basic (RFC 7617) and Digest (RFC 7616) authentication with the credentials of a URL.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http::header::WWW_AUTHENTICATE;
use http::{HeaderMap, HeaderValue, Uri};
use md5::Md5;
use percent_encoding::percent_decode_str;
use sha2::{Digest, Sha256};

use super::challenge::AuthChallenge;

/// Each challenge is answered once, so its nonce is always used for the first time.
const NONCE_COUNT: &str = "00000001";

/// A user name and a password.
pub struct UserPassword {
    user: Vec<u8>,
    password: Vec<u8>,
}

impl UserPassword {
    /// The credentials of `scheme://user:password@host`. In `user@host` the password is empty.
    pub fn of(url: &Uri) -> Option<UserPassword> {
        let (both, _) = url.authority()?.as_str().rsplit_once('@')?;
        let (user, password) = both.split_once(':').unwrap_or((both, ""));
        Some(UserPassword {
            user: percent_decode_str(user).collect(),
            password: percent_decode_str(password).collect(),
        })
    }

    /// The `Authorization` header for Basic authentication.
    pub fn basic(&self) -> Option<HeaderValue> {
        let both = [&self.user[..], &self.password].join(&b':');
        secret(&format!("Basic {}", STANDARD.encode(both)))
    }

    /// The `Authorization` header for a POST of `body` to `url`, after a 401 with these headers.
    /// Digest is preferred. `random` must be new each time. Returns `None` if the server offers no
    /// supported scheme.
    pub fn answer(
        &self,
        headers: &HeaderMap,
        url: &Uri,
        body: &[u8],
        random: u128,
    ) -> Option<HeaderValue> {
        let headers = headers.get_all(WWW_AUTHENTICATE).iter();
        let headers = headers.filter_map(|header| str::from_utf8(header.as_bytes()).ok());
        let mut offers_basic = false;
        for challenge in headers.flat_map(AuthChallenge::all) {
            offers_basic |= challenge.scheme == "basic";
            if challenge.scheme == "digest"
                && let Some(header) = self.digest(&challenge, url, body, &format!("{random:032x}"))
            {
                return secret(&header);
            }
        }
        self.basic().filter(|_| offers_basic)
    }

    /// Returns `None` if the challenge is incomplete or demands something unsupported.
    fn digest(
        &self,
        challenge: &AuthChallenge,
        url: &Uri,
        body: &[u8],
        own: &str,
    ) -> Option<String> {
        let (realm, nonce) = (challenge.get("realm")?, challenge.get("nonce")?);
        let algorithm = challenge.get("algorithm").unwrap_or("MD5");
        let name = algorithm.to_ascii_lowercase();
        let hash: fn(&[&[u8]]) -> String = match name.strip_suffix("-sess").unwrap_or(&name) {
            "md5" => |parts| format!("{:x}", Md5::digest(parts.join(&b':'))),
            "sha-256" => |parts| format!("{:x}", Sha256::digest(parts.join(&b':'))),
            _ => return None,
        };
        let hash_strings = |parts: &[&str]| hash(&[parts.join(":").as_bytes()]);
        let protection = match challenge.get("qop") {
            Some(offered) => {
                let is_offered = |qop: &&str| offered.split(',').any(|one| one.trim() == *qop);
                Some(["auth", "auth-int"].into_iter().find(is_offered)?)
            }
            None => None,
        };
        let target = match url.query() {
            Some(query) => format!("{}?{query}", url.path()),
            None => url.path().to_owned(),
        };
        let mut key = hash(&[&self.user, realm.as_bytes(), &self.password]);
        if name.ends_with("-sess") {
            key = hash_strings(&[&key, nonce, own]);
        }
        let request = match protection {
            Some("auth-int") => hash_strings(&["POST", &target, &hash(&[body])]),
            _ => hash_strings(&["POST", &target]),
        };
        let response = match protection {
            Some(qop) => hash_strings(&[&key, nonce, NONCE_COUNT, own, qop, &request]),
            None => hash_strings(&[&key, nonce, &request]),
        };
        let mut parameters = vec![
            quoted("username", str::from_utf8(&self.user).ok()?),
            quoted("realm", realm),
            quoted("nonce", nonce),
            quoted("uri", &target),
            quoted("response", &response),
            format!("algorithm={algorithm}"),
        ];
        if let Some(qop) = protection {
            parameters.push(format!("qop={qop}, nc={NONCE_COUNT}, {}", quoted("cnonce", own)));
        }
        parameters.extend(challenge.get("opaque").map(|opaque| quoted("opaque", opaque)));
        Some(format!("Digest {}", parameters.join(", ")))
    }
}

fn quoted(name: &str, value: &str) -> String {
    format!("{name}=\"{}\"", value.replace('\\', "\\\\").replace('"', "\\\""))
}

fn secret(header: &str) -> Option<HeaderValue> {
    let mut value = HeaderValue::from_bytes(header.as_bytes()).ok()?;
    value.set_sensitive(true);
    Some(value)
}
