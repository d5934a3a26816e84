//! Reads the expiry date and the app's bundle id from a push certificate.

use super::der::{DerElement, SEQUENCE, elements};
use super::pem;

/// The tag of a member that older certificates do not have: their version.
const VERSION: u8 = 0xa0;
/// Dates with two digits for the year, and with four.
const SHORT_DATE: u8 = 0x17;
const LONG_DATE: u8 = 0x18;
/// The name `UID` of a subject, where Apple writes the app's bundle id.
const USER_ID: &[u8] = &[0x09, 0x92, 0x26, 0x89, 0x93, 0xf2, 0x2c, 0x64, 0x01, 0x01];

/// The relevant fields of a certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CertificateInfo {
    /// When it expires, such as `2027-04-09T14:27:56Z`.
    pub(super) expires: String,
    /// The app that it is for.
    pub(super) bundle_id: Option<String>,
}

impl CertificateInfo {
    /// Reads a canonical block.
    pub(super) fn read(certificate: &str) -> Option<CertificateInfo> {
        let der = pem::decode(certificate)?;
        let certificate = elements(&der).next()?;
        let signed = elements(certificate.content).next()?;
        let mut members = elements(signed.content).filter(|member| member.tag != VERSION);
        // The serial number, the algorithm and the issuer come before the validity.
        let (validity, subject) = (members.nth(3)?, members.next()?);
        let is_list = |element: &DerElement<'_>| element.tag == SEQUENCE;
        let lists = is_list(&validity) && is_list(&subject);
        lists.then_some(CertificateInfo {
            expires: date(elements(validity.content).nth(1)?)?,
            bundle_id: user_id(subject.content),
        })
    }
}

/// A date such as `270409142756Z` as AWS shows it.
fn date(element: DerElement<'_>) -> Option<String> {
    let text = std::str::from_utf8(element.content).ok()?;
    let digits = match element.tag {
        // Two digits mean the years from 1950 to 2049.
        SHORT_DATE if text < "5" => format!("20{text}"),
        SHORT_DATE => format!("19{text}"),
        LONG_DATE => text.to_owned(),
        _ => return None,
    };
    let digits = digits.strip_suffix('Z')?;
    if digits.len() != 14 || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let part = |from: usize| &digits[from..from + 2];
    let (year, month, day) = (&digits[..4], part(4), part(6));
    let (hour, minute, second) = (part(8), part(10), part(12));
    Some(format!("{year}-{month}-{day}T{hour}:{minute}:{second}Z"))
}

fn user_id(subject: &[u8]) -> Option<String> {
    let names = elements(subject).flat_map(|set| elements(set.content));
    names.into_iter().find_map(|name| {
        let mut parts = elements(name.content);
        let (kind, value) = (parts.next()?, parts.next()?);
        let is_user_id = kind.content == USER_ID;
        is_user_id.then(|| String::from_utf8(value.content.to_vec()).ok())?
    })
}

#[cfg(test)]
mod tests {
    use super::super::examples::{CERTIFICATE, KEY};
    use super::*;

    #[test]
    fn a_certificate_says_for_whom_and_until_when() {
        let facts = CertificateInfo {
            expires: "2126-11-29T22:31:16Z".to_owned(),
            bundle_id: Some("com.example.app".to_owned()),
        };
        assert_eq!(CertificateInfo::read(CERTIFICATE), Some(facts));
        assert_eq!(CertificateInfo::read(KEY), None);
    }

    #[test]
    fn dates_have_two_or_four_digits_for_the_year() {
        let read = |tag, text: &str| {
            let content = text.as_bytes();
            date(DerElement { tag, content })
        };
        for (tag, text, expected) in [
            (SHORT_DATE, "270409142756Z", Some("2027-04-09T14:27:56Z")),
            (SHORT_DATE, "991231235959Z", Some("1999-12-31T23:59:59Z")),
            (LONG_DATE, "20510409142756Z", Some("2051-04-09T14:27:56Z")),
            (SHORT_DATE, "2704091427Z", None),
            (LONG_DATE, "2051040914275éZ", None),
            (SEQUENCE, "270409142756Z", None),
        ] {
            assert_eq!(read(tag, text).as_deref(), expected, "{text}");
        }
    }
}
