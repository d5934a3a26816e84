//! Waiting for something in another process, which can only be asked again and again.

use std::time::{Duration, Instant};

const INTERVAL_MIN: Duration = Duration::from_millis(25);
const INTERVAL_MAX: Duration = Duration::from_millis(250);

/// Asks until `check` answers with something.
///
/// # Errors
/// After `limit`, a sentence with `description` was waited for.
pub fn until<T>(
    limit: Duration,
    description: &str,
    mut check: impl FnMut() -> Option<T>,
) -> Result<T, String> {
    let began = Instant::now();
    loop {
        let polled_at = Instant::now();
        if let Some(answer) = check() {
            return Ok(answer);
        }
        if began.elapsed() >= limit {
            return Err(format!("waited {limit:?} in vain for {description}"));
        }
        // An expensive question must not take the CPU from the nodes that are to answer it.
        std::thread::sleep(polled_at.elapsed().clamp(INTERVAL_MIN, INTERVAL_MAX));
    }
}

#[test]
fn gives_up_with_the_reason() {
    let answer: Result<(), String> = until(Duration::ZERO, "rain", || None);
    assert!(answer.unwrap_err().contains("rain"));
    let mut left = 3;
    let counted = until(Duration::from_secs(5), "the third time", || {
        left -= 1;
        (left == 0).then_some("there")
    });
    assert_eq!(counted, Ok("there"));
}
