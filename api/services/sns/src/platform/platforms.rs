//! The push services that deliver notifications to apps.

use api_wire::error::ApiError;
use api_wire::types::text;

use super::super::errors::invalid_because;

/// A push service, as AWS names it. They sort as their names do.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PushPlatform {
    /// Amazon Device Messaging.
    Adm,
    /// Apple's service, for apps from the App Store.
    Apns,
    /// Apple's service, for apps under development.
    ApnsSandbox,
    /// Apple's service for calls over the internet.
    ApnsVoip,
    /// Apple's VoIP service, for apps under development.
    ApnsVoipSandbox,
    /// Baidu Cloud Push.
    Baidu,
    /// Firebase Cloud Messaging, by its former name.
    Gcm,
    /// Apple's service, for macOS.
    Macos,
    /// Apple's service for macOS, for apps under development.
    MacosSandbox,
    /// Microsoft's service for Windows Phone.
    Mpns,
    /// Microsoft's service for Windows.
    Wns,
}

impl PushPlatform {
    /// All platforms.
    pub const ALL: [PushPlatform; 11] = [
        PushPlatform::Adm,
        PushPlatform::Apns,
        PushPlatform::ApnsSandbox,
        PushPlatform::ApnsVoip,
        PushPlatform::ApnsVoipSandbox,
        PushPlatform::Baidu,
        PushPlatform::Gcm,
        PushPlatform::Macos,
        PushPlatform::MacosSandbox,
        PushPlatform::Mpns,
        PushPlatform::Wns,
    ];

    /// Its name in requests and ARNs, and its key in a message with per-protocol bodies.
    pub fn as_str(self) -> &'static str {
        match self {
            PushPlatform::Adm => "ADM",
            PushPlatform::Apns => "APNS",
            PushPlatform::ApnsSandbox => "APNS_SANDBOX",
            PushPlatform::ApnsVoip => "APNS_VOIP",
            PushPlatform::ApnsVoipSandbox => "APNS_VOIP_SANDBOX",
            PushPlatform::Baidu => "BAIDU",
            PushPlatform::Gcm => "GCM",
            PushPlatform::Macos => "MACOS",
            PushPlatform::MacosSandbox => "MACOS_SANDBOX",
            PushPlatform::Mpns => "MPNS",
            PushPlatform::Wns => "WNS",
        }
    }

    /// The platform of that name.
    pub fn named(name: &str) -> Option<PushPlatform> {
        let mut all = PushPlatform::ALL.into_iter();
        all.find(|platform| platform.as_str() == name)
    }

    /// Whether it is one of Apple's.
    pub(crate) fn is_apple(self) -> bool {
        use PushPlatform::{Apns, ApnsSandbox, ApnsVoip, ApnsVoipSandbox, Macos, MacosSandbox};
        matches!(self, Apns | ApnsSandbox | ApnsVoip | ApnsVoipSandbox | Macos | MacosSandbox)
    }

    /// Whether its apps are under development. Apple has another host for them.
    pub(crate) fn is_sandbox(self) -> bool {
        use PushPlatform::{ApnsSandbox, ApnsVoipSandbox, MacosSandbox};
        matches!(self, ApnsSandbox | ApnsVoipSandbox | MacosSandbox)
    }

    /// Whether Millrace can reach its push service. The other platforms have applications and
    /// endpoints, too, but `Publish` and `Subscribe` reject those.
    pub fn is_reachable(self) -> bool {
        self == PushPlatform::Gcm || self.is_apple()
    }

    /// The platform of a new application.
    pub(super) fn of_new(name: &str) -> Result<PushPlatform, ApiError> {
        let unknown = || invalid_because("Platform", format_args!("{name} is not supported"));
        PushPlatform::named(name).ok_or_else(unknown)
    }
}

text!(PushPlatform);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn platforms_sort_as_their_names_do() {
        let names = PushPlatform::ALL.map(PushPlatform::as_str);
        assert!(names.is_sorted());
        assert!(PushPlatform::ALL.is_sorted());
        assert_eq!(names.map(PushPlatform::named), PushPlatform::ALL.map(Some));
        assert_eq!(PushPlatform::named("gcm"), None);
    }

    #[test]
    fn applications_are_for_every_platform() {
        for platform in PushPlatform::ALL {
            assert_eq!(PushPlatform::of_new(platform.as_str()), Ok(platform));
        }
        let error = PushPlatform::of_new("AAA").unwrap_err();
        assert_eq!(error.message(), "Invalid parameter: Platform Reason: AAA is not supported");
    }
}
