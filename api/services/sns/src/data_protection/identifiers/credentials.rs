//! Credentials. A match covers as much of the key as is present.

use super::Row;

/// Matches the content between a key's begin and end lines. It stops at the next such line.
macro_rules! key {
    ($kind:literal) => {
        concat!("-----BEGIN ", $kind, "-----(?:[^-]|-{1,4}[^-])*(?:-----END ", $kind, "-----)?")
    };
}

pub(super) const ROWS: &[Row] = &[
    Row::free("AwsSecretKey", r"[a-z0-9/+]{40,}=*").checked(aws_secret).near(&[
        "aws_secret_access_key",
        "credentials",
        "secret access key",
        "secret key",
        "set-awscredential",
    ]),
    Row::free("OpenSshPrivateKey", key!("OPENSSH PRIVATE KEY")),
    Row::free("PgpPrivateKey", key!("PGP PRIVATE KEY BLOCK")),
    Row::free("PkcsPrivateKey", key!("(?:(?:RSA|DSA|EC|ENCRYPTED) )?PRIVATE KEY")),
    // Its lines end in text as they do, or in JSON with escapes.
    Row::free(
        "PuttyPrivateKey",
        concat!(
            r"PuTTY-User-Key-File-[0-9]: [a-z0-9-]+",
            r"(?:(?:\\r)?(?:\\n|\r?\n)(?:[a-z][a-z0-9-]+: [^\r\n\\\x22]*|[a-z0-9+/=]+))*"
        ),
    ),
];

/// It has 40 characters. A digest in hexadecimal, which may have as many, has letters of one case.
fn aws_secret(value: &[u8]) -> bool {
    value.len() == 40
        && value.iter().any(u8::is_ascii_lowercase)
        && value.iter().any(u8::is_ascii_uppercase)
}
