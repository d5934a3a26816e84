//! Writing the folder's file on a disk that is full.

use std::io;
use std::time::Duration;

use raft::env::is_no_space;

/// How often it is tried again.
const PAUSE: Duration = Duration::from_secs(1);

/// Writes as soon as there is room: a full disk ends no node, as consumers can still make some.
///
/// # Errors
/// Any other that `write` has.
pub(crate) async fn when_there_is_room<T>(
    mut write: impl FnMut() -> io::Result<T>,
) -> io::Result<T> {
    let mut is_told = false;
    loop {
        match write() {
            Err(error) if is_no_space(&error) => {
                if !std::mem::replace(&mut is_told, true) {
                    tracing::warn!(%error, "the disk is full; waiting for space to write node.json");
                }
                tokio::time::sleep(PAUSE).await;
            }
            done => return done,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_a_full_disk_is_waited_for() {
        let mut answers = vec![
            Ok(7),
            Err(io::ErrorKind::StorageFull.into()),
            Err(io::ErrorKind::QuotaExceeded.into()),
        ];
        let written = when_there_is_room(|| answers.pop().expect("nobody asks again")).await;
        assert_eq!(written.expect("there was room in the end"), 7);
        let broken = when_there_is_room::<()>(|| Err(io::ErrorKind::Other.into())).await;
        assert_eq!(
            broken.expect_err("the disk is broken").kind(),
            io::ErrorKind::Other
        );
    }
}
