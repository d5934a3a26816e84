//! Signatures, and the string that they cover.
//!
//! The string holds the names and values of certain members, sorted by name, each followed by a
//! line feed (AWS: "Verifying the signatures of Amazon SNS messages"). `UnsubscribeURL` and
//! `MessageAttributes` are not among them, so one signature serves all subscribers.

use std::fmt::Write;

use super::json::JsonObjectWriter;

/// The topic's attribute `SignatureVersion`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SignatureVersion {
    /// RSA PKCS#1 v1.5 with SHA-1.
    #[default]
    Sha1,
    /// RSA PKCS#1 v1.5 with SHA-256.
    Sha256,
}

impl SignatureVersion {
    /// Reads the attribute's value.
    pub fn parse(text: &str) -> Option<SignatureVersion> {
        match text {
            "1" => Some(SignatureVersion::Sha1),
            "2" => Some(SignatureVersion::Sha256),
            _ => None,
        }
    }

    /// The value in the attribute and in envelopes.
    pub fn as_str(self) -> &'static str {
        match self {
            SignatureVersion::Sha1 => "1",
            SignatureVersion::Sha256 => "2",
        }
    }
}

/// Signs messages.
#[derive(Clone, Copy)]
pub struct NotificationSigner<'a> {
    /// The hash that [`NotificationSigner::sign`] uses.
    pub version: SignatureVersion,
    /// The URL of the signing key's certificate.
    pub certificate_url: &'a str,
    /// Returns the signature of a string, in base64.
    pub sign: &'a dyn Fn(&str) -> String,
}

impl NotificationSigner<'_> {
    /// Appends the signature and the members that describe it.
    pub(super) fn write(&self, text: &str, object: &mut JsonObjectWriter) {
        object.member("SignatureVersion", self.version.as_str());
        object.member("Signature", &(self.sign)(text));
        object.member("SigningCertURL", self.certificate_url);
    }
}

/// Builds the string to sign. Members must come sorted by name.
#[derive(Default)]
pub(super) struct StringToSign(String);

impl StringToSign {
    pub(super) fn member(mut self, name: &str, value: impl std::fmt::Display) -> StringToSign {
        writeln!(self.0, "{name}\n{value}").expect("a string takes every text");
        self
    }

    pub(super) fn finish(self) -> String {
        self.0
    }
}
