//! A streaming session, its token, and the fragments that it offers at a given time.

use api_wire::error::{ApiError, ErrorSpec};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use prost::Message;
use ring::hmac;

use super::media::span_ms;
use super::no_fragments;
use super::selection::FragmentSelection;
use crate::Result;
use crate::store::{FragmentFilter, FragmentRow, VideoStore};

/// Separates the key of these tokens from other uses of the cluster's secret.
pub(super) const KEY_PURPOSE: &str = "video streaming sessions";
/// How long after its start a fragment is still expected. AWS uses it for `LIVE`.
pub(super) const LATE_MS_MAX: u64 = 30_000;
pub(super) static FORBIDDEN: ErrorSpec = ErrorSpec::sender("NotAuthorizedException").status(403);

#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
pub(super) enum SessionMode {
    Live = 0,
    LiveReplay = 1,
    OnDemand = 2,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
pub(super) enum DiscontinuityPolicy {
    Never = 0,
    Always = 1,
    AtBreaks = 2,
}

/// The contents of a token. Nodes of other versions read it, so tags are never reused.
#[derive(Message)]
pub(super) struct PlaybackSession {
    /// It includes the creation time, so a token does not open a later stream of the same name.
    #[prost(string, tag = "1")]
    pub(super) stream_arn: String,
    #[prost(uint64, tag = "2")]
    pub(super) expires_ms: u64,
    #[prost(bool, tag = "3")]
    pub(super) is_dash: bool,
    #[prost(enumeration = "SessionMode", tag = "4")]
    pub(super) mode: i32,
    /// It starts at the time of the first fragment.
    #[prost(message, required, tag = "5")]
    pub(super) selection: FragmentSelection,
    /// The length of a playlist. On demand, it is the exact length.
    #[prost(uint32, tag = "6")]
    pub(super) fragments_max: u32,
    #[prost(uint64, tag = "7")]
    pub(super) first_position: u64,
    #[prost(uint64, tag = "8")]
    pub(super) first_breaks: u64,
    /// The start of the first fragment on the stream's timeline. Players see it as time 0.
    #[prost(uint64, tag = "9")]
    pub(super) origin_ms: u64,
    /// The cluster's time at which time 0 was live.
    #[prost(uint64, tag = "10")]
    pub(super) live_since_ms: u64,
    #[prost(enumeration = "DiscontinuityPolicy", tag = "11")]
    pub(super) discontinuities: i32,
    #[prost(bool, tag = "12")]
    pub(super) shows_times: bool,
    #[prost(bool, tag = "13")]
    pub(super) shows_numbers: bool,
}

/// The fragments of a playlist or a manifest.
pub(super) struct PlaybackWindow {
    /// They are consecutive, and there is at least one.
    pub(super) fragments: Vec<FragmentRow>,
    /// Whether no more will follow.
    pub(super) is_final: bool,
}

impl PlaybackWindow {
    pub(super) fn bits_per_second(&self) -> u64 {
        let bytes: u64 = self.fragments.iter().map(|fragment| fragment.bytes).sum();
        bytes * 8_000 / self.fragments.iter().map(span_ms).sum::<u64>()
    }

    pub(super) fn longest_ms(&self) -> u64 {
        self.fragments.iter().map(span_ms).max().unwrap_or(0)
    }
}

impl PlaybackSession {
    pub(super) fn sign(&self, key: &hmac::Key) -> String {
        let contents = self.encode_to_vec();
        URL_SAFE_NO_PAD.encode([hmac::sign(key, &contents).as_ref(), &contents].concat())
    }

    pub(super) fn verify(token: &str, key: &hmac::Key, now_ms: u64) -> Result<PlaybackSession> {
        let token = URL_SAFE_NO_PAD.decode(token).map_err(|_| invalid_token())?;
        let (signature, contents) = token.split_first_chunk::<32>().ok_or_else(invalid_token)?;
        hmac::verify(key, contents, signature).map_err(|_| invalid_token())?;
        let session = PlaybackSession::decode(contents).map_err(|_| invalid_token())?;
        if now_ms < session.expires_ms {
            Ok(session)
        } else {
            Err(ApiError::new(&FORBIDDEN, "The session token has expired."))
        }
    }

    /// A fragment's number in the session, from 1.
    pub(super) fn sequence_number(&self, fragment: &FragmentRow) -> u64 {
        fragment.position - self.first_position + 1
    }

    /// Fragments of one run share an initialization segment. A break starts a new run only if the
    /// player is told of the discontinuity.
    pub(super) fn run(&self, fragment: &FragmentRow) -> u64 {
        match self.discontinuities() {
            DiscontinuityPolicy::Never => 0,
            _ => fragment.breaks - self.first_breaks,
        }
    }

    /// The oldest stored fragment of a run, by binary search.
    pub(super) async fn start_of_run(&self, store: &VideoStore, run: u64) -> Result<FragmentRow> {
        let from = |position: u64| FragmentFilter::ALL.positions(position..);
        let (mut low, mut high) = (self.first_position, self.first_position);
        if run > 0 {
            high =
                store.last(FragmentFilter::ALL, 1).await?.pop().map_or(low, |last| last.position);
        }
        while low < high {
            let middle = low.midpoint(high);
            match store.first(from(middle), 1).await?.pop() {
                Some(fragment) if self.run(&fragment) < run => low = middle + 1,
                _ => high = middle,
            }
        }
        let found = self.fragment(store, from(low)).await?;
        (self.run(&found) == run).then_some(found).ok_or_else(no_fragments)
    }

    pub(super) async fn window(&self, store: &VideoStore, now_ms: u64) -> Result<PlaybackWindow> {
        let (end, limit) = (self.end(store).await?, self.fragments_max as usize);
        let all = FragmentFilter::ALL.positions(self.first_position..end);
        let mut fragments = match self.mode() {
            SessionMode::Live | SessionMode::OnDemand => store.last(all, limit).await?,
            SessionMode::LiveReplay => {
                // A fragment is due when its end is, as if it were live.
                let due_ms = self.origin_ms + now_ms.saturating_sub(self.live_since_ms);
                let mut due = store.last(all.elapsed_ms(..=due_ms), limit + 1).await?;
                if due.len() > 1 {
                    due.pop_if(|last| last.elapsed_ms + span_ms(last) > due_ms);
                }
                due
            }
        };
        fragments.drain(..fragments.len().saturating_sub(limit));
        let last = fragments.last().ok_or_else(no_fragments)?;
        let next = last.position + 1;
        // A replay also ends if its range is over and the camera has stopped.
        let is_past = |end_ms: u64| end_ms.max(last.server_ms) + LATE_MS_MAX < now_ms;
        let is_over = self.selection.end_ms.is_some_and(is_past);
        let is_final = next == end
            || is_over && store.first(FragmentFilter::ALL.positions(next..), 1).await?.is_empty();
        Ok(PlaybackWindow { fragments, is_final })
    }

    /// The first fragment of `select`, if it belongs to the session.
    pub(super) async fn fragment(
        &self,
        store: &VideoStore,
        select: FragmentFilter,
    ) -> Result<FragmentRow> {
        let found = store.first(select, 1).await?.pop();
        // The end is read last, because it may appear in between.
        let positions = self.first_position..self.end(store).await?;
        found.filter(|fragment| positions.contains(&fragment.position)).ok_or_else(no_fragments)
    }

    /// The position after the session's last fragment, or `u64::MAX` while that is open.
    async fn end(&self, store: &VideoStore) -> Result<u64> {
        let (first, selection) = (self.first_position, &self.selection);
        match self.mode() {
            SessionMode::Live => Ok(u64::MAX),
            SessionMode::LiveReplay => selection.end(store, first, self.first_breaks).await,
            SessionMode::OnDemand => Ok(first + u64::from(self.fragments_max)),
        }
    }
}

pub(super) fn invalid_token() -> ApiError {
    ApiError::new(&FORBIDDEN, "The session token is invalid.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_expires_and_belongs_to_one_cluster() {
        let [key, other] = [b"a", b"b"].map(|secret| hmac::Key::new(hmac::HMAC_SHA256, secret));
        let token = PlaybackSession { expires_ms: 500, ..PlaybackSession::default() }.sign(&key);
        assert!(PlaybackSession::verify(&token, &key, 499).is_ok());
        assert!(PlaybackSession::verify(&token, &key, 500).unwrap_err().is(&FORBIDDEN));
        assert!(PlaybackSession::verify(&token, &other, 499).unwrap_err().is(&FORBIDDEN));
    }
}
