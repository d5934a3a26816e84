//! How the log ends: closed, or with a failure. Nobody waits for ever.

use super::Writer;
use crate::error::WalError;

impl Writer {
    pub(super) fn close(&mut self) {
        self.folder = None;
        self.refuse(&WalError::Closed);
    }

    pub(super) fn fail(&mut self, error: WalError) {
        tracing::error!(%error, "the write-ahead log has failed and takes nothing more");
        let reason = error.to_string();
        self.folder = None;
        self.refuse(&WalError::Failed(reason.into()));
    }

    /// Ends the log and tells everybody who still waits, in order.
    fn refuse(&mut self, reason: &WalError) {
        let queued = self.shared.end(reason.clone());
        let mut bytes = 0;
        for op in self
            .in_flight
            .drain(..)
            .chain(self.waiting.drain(..))
            .chain(queued)
        {
            bytes += op.bytes();
            if let Some(done) = op.done {
                done(Err(reason.clone()));
            }
        }
        self.shared.release(bytes);
    }
}

impl Drop for Writer {
    /// The last handle is gone, or the thread is dying: nobody may wait for ever.
    fn drop(&mut self) {
        if self.folder.is_some() {
            self.refuse(&WalError::Failed("its writer has stopped".into()));
        }
    }
}
