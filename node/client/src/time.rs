//! Times that users type.

use std::time::UNIX_EPOCH;

/// An age, or a time of RFC 3339. Returns milliseconds since the Unix epoch.
pub fn parse_time(time: &str) -> Result<u64, &'static str> {
    let now_ms = UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as u64;
    let age = |(unit, seconds): (char, u64)| {
        let count: u64 = time.strip_suffix(unit)?.parse().ok()?;
        Some(now_ms.saturating_sub(count.saturating_mul(seconds * 1000)))
    };
    let absolute = chrono::DateTime::parse_from_rfc3339(time).ok();
    [('s', 1), ('m', 60), ('h', 3600), ('d', 86_400)]
        .into_iter()
        .find_map(age)
        .or_else(|| absolute?.timestamp_millis().try_into().ok())
        .ok_or("expected an age such as 15m, or a UTC time such as 2026-01-31T12:00:00Z")
}
