//! Checks signatures as AWS tells receivers to.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::signature::{RSA_PKCS1_2048_8192_SHA1_FOR_LEGACY_USE_ONLY, UnparsedPublicKey};
use serde_json::Value;
use x509_parser::pem::parse_x509_pem;

use super::visit;

/// Checks the signature of a message over these members, its topic and its type.
pub(super) fn check(message: &Value, members: &[&str]) {
    let text =
        |name: &str| message[name].as_str().unwrap_or_else(|| panic!("no {name}: {message}"));
    assert_eq!(text("SignatureVersion"), "1");
    let signed = members.iter().chain(&["TopicArn", "Type"]);
    let signed: String = signed.map(|name| format!("{name}\n{}\n", text(name))).collect();
    let certificate = visit(text("SigningCertURL"));
    assert_eq!(certificate.status, 200);
    let (_, pem) = parse_x509_pem(certificate.body.as_bytes()).unwrap();
    let certificate = pem.parse_x509().unwrap();
    let key = &*certificate.public_key().subject_public_key.data;
    let key = UnparsedPublicKey::new(&RSA_PKCS1_2048_8192_SHA1_FOR_LEGACY_USE_ONLY, key);
    let signature = STANDARD.decode(text("Signature")).unwrap();
    key.verify(signed.as_bytes(), &signature)
        .unwrap_or_else(|_| panic!("a wrong signature: {message}"));
}
