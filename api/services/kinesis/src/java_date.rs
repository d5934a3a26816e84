//! Times in messages: `Thu Jan 22 01:22:02 UTC 2015`.

use std::fmt;

use api_wire::timestamp::utc;

/// A time in milliseconds since 1970, shown as Java shows dates.
pub(super) struct JavaDate(pub(super) u64);

impl fmt::Display for JavaDate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        utc(self.0).format("%a %b %d %H:%M:%S UTC %Y").fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::JavaDate;

    #[test]
    fn dates_are_shown_as_java_shows_them() {
        for (millis, text) in [
            (0, "Thu Jan 01 00:00:00 UTC 1970"),
            (1_421_889_722_999, "Thu Jan 22 01:22:02 UTC 2015"),
            (951_782_400_000, "Tue Feb 29 00:00:00 UTC 2000"),
        ] {
            assert_eq!(JavaDate(millis).to_string(), text);
        }
    }
}
