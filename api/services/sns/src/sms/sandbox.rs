//! The sandbox of new accounts, which may send to verified numbers only: a number is added, gets a
//! one-time password, and is verified with it.

use std::fmt;

use api_wire::error::ApiError;
use api_wire::types::text;

use super::super::errors::constraint;
use super::super::wire::required;
use super::phone_number::PhoneNumber;

/// A number in the sandbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SandboxNumber {
    /// The number.
    pub number: PhoneNumber,
    /// Whether messages may be sent to it.
    pub verified: bool,
}

/// The password that verifies a phone number: 5 to 8 digits.
#[derive(Clone, PartialEq, Eq)]
pub struct OneTimePassword(String);

impl OneTimePassword {
    pub(super) fn check(text: Option<String>) -> Result<OneTimePassword, ApiError> {
        const PLACE: &str = "oneTimePassword";
        let text = required(text, PLACE)?;
        let bound = match text.chars().count() {
            0..5 => "have length greater than or equal to 5",
            9.. => "have length less than or equal to 8",
            _ if text.bytes().all(|b| b.is_ascii_digit()) => return Ok(OneTimePassword(text)),
            _ => "satisfy regular expression pattern: ^[0-9]+$",
        };
        Err(constraint(&text, PLACE, bound))
    }

    /// The digits.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for OneTimePassword {
    /// Hides the digits.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("OneTimePassword(..)")
    }
}

/// The language of the message with the one-time password.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct LanguageCode(&'static str);

/// The languages of the service model. The first one is the default.
const LANGUAGES: [&str; 13] = [
    "en-US", "en-GB", "es-419", "es-ES", "de-DE", "fr-CA", "fr-FR", "it-IT", "ja-JP", "pt-BR",
    "kr-KR", "zh-CN", "zh-TW",
];

impl LanguageCode {
    pub(super) fn check(code: Option<String>) -> Result<LanguageCode, ApiError> {
        let Some(code) = code else {
            return Ok(LanguageCode(LANGUAGES[0]));
        };
        let known = LANGUAGES.into_iter().find(|known| *known == code);
        known.map(LanguageCode).ok_or_else(|| {
            let bound = format!("satisfy enum value set: [{}]", LANGUAGES.join(", "));
            constraint(&code, "languageCode", bound)
        })
    }

    /// The message with a one-time password.
    pub fn password_message(self, password: &str) -> String {
        let text = match self.0 {
            "es-419" | "es-ES" => "Su código de verificación es",
            "de-DE" => "Ihr Bestätigungscode lautet",
            "fr-CA" | "fr-FR" => "Votre code de vérification est",
            "it-IT" => "Il tuo codice di verifica è",
            "ja-JP" => "確認コード",
            "pt-BR" => "Seu código de verificação é",
            "kr-KR" => "인증 코드",
            "zh-CN" => "验证码",
            "zh-TW" => "驗證碼",
            _ => "Your verification code is",
        };
        format!("{text} {password}")
    }

    /// The code, such as `en-US`.
    pub fn as_str(&self) -> &'static str {
        self.0
    }
}

text!(LanguageCode);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_has_5_to_8_digits() {
        let check = |text: &str| OneTimePassword::check(Some(text.to_owned()));
        let password = check("12345").unwrap();
        assert_eq!(password.as_str(), "12345");
        assert!(!format!("{password:?}").contains('1'));
        for (text, bound) in [
            ("1234", "have length greater than or equal to 5"),
            ("123456789", "have length less than or equal to 8"),
            ("1234a", "satisfy regular expression pattern: ^[0-9]+$"),
        ] {
            let message = format!(
                "1 validation error detected: Value '{text}' at 'oneTimePassword' failed to \
                 satisfy constraint: Member must {bound}"
            );
            assert_eq!(check(text).unwrap_err().message(), message);
        }
    }

    #[test]
    fn languages_are_those_of_the_model() {
        let check = |code: Option<&str>| LanguageCode::check(code.map(str::to_owned));
        assert_eq!(check(None).unwrap().as_str(), "en-US");
        assert_eq!(check(Some("pt-BR")).unwrap().as_str(), "pt-BR");
        let rejected = check(Some("nl-NL")).unwrap_err();
        let values = "Member must satisfy enum value set: [en-US, en-GB, ";
        assert!(rejected.message().contains(values), "{rejected}");
    }
}
