//! Follows a stream with `GetMedia` and its tokens, and lists its fragments.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use anyhow::{Context as _, Result, ensure};
use http_body_util::{BodyExt, Full};
use node_media::ebml::{self, ElementHead, find, find_all};
use serde_json::{Value, json};
use tokio::time::timeout;

use super::ledger::{FRAGMENT_MS, FragmentLedger, header};
use super::{IDLE_TIMEOUT, call, open, text};
use crate::services::{WorkloadContext, pause};

/// Reads until the camera has ended and nothing is left. It often leaves, and resumes on any node.
pub(super) async fn follow(
    context: &WorkloadContext,
    ledger: &RefCell<FragmentLedger>,
    has_ended: &Cell<bool>,
) -> Result<()> {
    let mut rng = context.rng.child("follower");
    let mut selector = json!({"StartSelectorType": "EARLIEST"});
    'calls: loop {
        pause(&mut rng, 500).await;
        let input = json!({"StreamName": context.name, "StartSelector": selector});
        let body = Full::from(input.to_string()).boxed_unsync();
        let (is_last, acknowledged) = (has_ended.get(), ledger.borrow().unacknowledged());
        let request = http::Request::post("/getMedia");
        let Some(mut transfer) = open(context, &mut rng, request, body).await? else {
            continue;
        };
        let mut buffer = Vec::new();
        loop {
            match timeout(IDLE_TIMEOUT, transfer.body.frame()).await {
                Ok(Some(Ok(frame))) => {
                    buffer.extend_from_slice(&frame.into_data().unwrap_or_default())
                }
                Ok(None) => break,
                _ => continue 'calls,
            }
            while let Some(token) = take_fragment(&mut buffer, &mut ledger.borrow_mut()) {
                selector =
                    json!({"StartSelectorType": "CONTINUATION_TOKEN", "ContinuationToken": token?});
                if rng.percent(10) {
                    continue 'calls;
                }
            }
        }
        if !buffer.is_empty() {
            let tags = find(&buffer, ebml::SEGMENT).and_then(|mut rest| take_tags(&mut rest));
            let is_outage =
                tags.as_ref().and_then(|tags| tags.get("ERROR_ID")).is_some_and(|id| id == "5000");
            ensure!(is_outage, "whole: GetMedia ended with {} odd bytes: {tags:?}", buffer.len());
            continue;
        }
        ledger.borrow().check_caught_up(acknowledged)?;
        if is_last {
            return Ok(());
        }
    }
}

/// Removes and checks the first document, once it is complete. Returns its continuation token.
fn take_fragment(buffer: &mut Vec<u8>, ledger: &mut FragmentLedger) -> Option<Result<String>> {
    let mut rest = buffer.strip_prefix(&header()[..])?;
    let number = take_tags(&mut rest)?.remove("FRAGMENT_NUMBER")?;
    let timecode = find(&rest[ElementHead::parse(rest).ok()??.bytes..], ebml::TIMESTAMP)?;
    let index = (ebml::uint(timecode)? / FRAGMENT_MS) as usize;
    let sent = &ledger.footage.get(index)?.bytes;
    if rest.split_off(..sent.len())? != &sent[..] {
        return Some(Err(anyhow::anyhow!("whole: fragment {index} was read with other bytes")));
    }
    let token = take_tags(&mut rest)?.remove("CONTINUATION_TOKEN");
    *buffer = rest.to_vec();
    Some(ledger.read(index, &number).and(token.context("whole: no token follows a fragment")))
}

/// Removes an element of tags. Their names lose AWS's prefix.
fn take_tags(bytes: &mut &[u8]) -> Option<BTreeMap<String, String>> {
    let head = ElementHead::parse(bytes).ok()??;
    let tags = find(bytes.split_off(..head.bytes + head.size? as usize)?, ebml::TAGS)?;
    let pairs = find_all(find(tags, ebml::TAG)?, ebml::SIMPLE_TAG).map(|tag| {
        let name = ebml::text(find(tag, ebml::TAG_NAME)?).replace("AWS_KINESISVIDEO_", "");
        Some((name, ebml::text(find(tag, ebml::TAG_STRING)?).into_owned()))
    });
    pairs.collect()
}

/// The number and size of each fragment.
pub(super) async fn list(context: &WorkloadContext) -> Result<Vec<(String, usize)>> {
    let (mut all, mut token) = (Vec::new(), Value::Null);
    loop {
        let input = json!({"MaxResults": 8, "NextToken": token});
        let mut page = call(context, "ListFragments", input).await?;
        for fragment in page["Fragments"].as_array().into_iter().flatten() {
            let size = fragment["FragmentSizeInBytes"].as_u64().unwrap_or(0) as usize;
            all.push((text(&fragment["FragmentNumber"]).to_owned(), size));
        }
        token = page["NextToken"].take();
        if token.is_null() {
            return Ok(all);
        }
    }
}
