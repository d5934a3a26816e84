//! Makes a shard of its rows, and refuses those that no shard has.

use std::collections::BTreeMap;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::{FORMAT, MetaRecord};
use crate::base::chunk::Chunk;
use crate::base::clock::Clock;
use crate::base::message_row::MessageRow;
use crate::base::payload::Payload;
use crate::base::ring::NUMBERS_END;
use crate::base::row::{LoadError, number_in_key};
use crate::base::window::WindowLoader;
use crate::base::{idempotency, skip};
use crate::level::Level;
use crate::shard::blocks::{Block, Blocks};
use crate::shard::found::body;
use crate::shard::open::{BLOCK_RECORDS, OpenBlock};
use crate::shard::summary::Summary;
use crate::shard::{Shard, records};
use crate::tables;

impl Shard {
    pub(crate) fn load(
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
        chunks: Vec<Chunk>,
    ) -> Result<Shard, LoadError> {
        let mut meta = None;
        let limits = idempotency::limits(idempotency::QUEUE_BYTES);
        let mut invocations = WindowLoader::new(limits);
        let (mut payloads, mut summaries) = (BTreeMap::new(), BTreeMap::new());
        let mut pages = BTreeMap::new();
        for (key, value) in rows {
            match key.first() {
                Some(&tables::META) => meta = Some(decode_meta(value)?),
                Some(&tables::INVOCATIONS) => invocations.add(&key, value)?,
                Some(&tables::MESSAGES) => {
                    let row = MessageRow::from_encoded(value)?;
                    payloads.insert(number_in_key(&key)?, row.into_payload());
                }
                Some(&tables::BLOCKS) => {
                    let summary = Summary::decode(value)
                        .map_err(|error| LoadError::undecodable(tables::BLOCKS, error))?;
                    summaries.insert(number_in_key(&key)?, summary);
                }
                Some(&tables::OPEN_RECORDS) => drop(pages.insert(number_in_key(&key)?, value)),
                table => return Err(LoadError::unknown_table(table, "a shard")),
            }
        }
        for row in chunks.into_iter().flat_map(Chunk::rows) {
            let (number, row) = row?;
            payloads.insert(number, row.into_payload());
        }
        let meta = meta.ok_or_else(|| damaged("the meta row is missing"))?;
        let blocks = join(payloads, summaries)?;
        let open = OpenBlock::load(meta.open_first, pages.into_iter().collect())?;
        check_order(&blocks, open.summary(), &meta)?;
        Ok(Shard {
            clock: Clock::at(Millis(meta.now_ms)),
            level: Level(meta.level),
            settings: meta.settings.unwrap_or_default(),
            is_closed: meta.is_closed,
            blocks: Blocks::load(blocks, meta.blocks_end)?,
            open,
            last_arrived: Millis(meta.last_arrived_ms),
            kept_since: Millis(meta.kept_since_ms),
            throughput: meta.throughput.unwrap_or_default(),
            invocations: invocations.finish(meta.invocations_end)?,
            saved_meta: Some(meta),
        })
    }
}

/// The blocks that have these payloads and summaries.
fn join(
    payloads: BTreeMap<u64, Payload>,
    mut summaries: BTreeMap<u64, Summary>,
) -> Result<Vec<(u64, Block)>, LoadError> {
    let blocks = payloads.into_iter().map(|(number, payload)| {
        let summary = summaries.remove(&number);
        let summary = summary.ok_or_else(|| damaged("a block without a summary"))?;
        let is_sound = match &payload {
            Payload::InMemory(packed) => {
                records::summarize(summary.first, &body(packed)) == Ok(summary)
            }
            // Its file is read when its records are.
            Payload::OnDisk(_) => payload.approximate_bytes() > records::encoded_bytes(&summary),
        };
        match is_sound && (1..=BLOCK_RECORDS).contains(&summary.count) {
            true => Ok((number, Block { summary, payload })),
            false => Err(damaged("a block that is not what its summary says")),
        }
    });
    let blocks = blocks.collect::<Result<_, _>>()?;
    match summaries.is_empty() {
        true => Ok(blocks),
        false => Err(damaged("a summary without a block")),
    }
}

/// Refuses records that do not follow each other, by index and by time, up to the last one.
fn check_order(
    blocks: &[(u64, Block)],
    open: &Summary,
    meta: &MetaRecord,
) -> Result<(), LoadError> {
    let blocks = blocks.iter().map(|(_, block)| &block.summary);
    let mut before: Option<&Summary> = None;
    for next in blocks.chain([open]) {
        let follows = before.is_none_or(|before| {
            skip::follows(before.end(), next.first)
                && (next.count == 0 || before.newest() <= next.oldest())
        });
        if !follows || next.oldest() > next.newest() {
            return Err(damaged("blocks that do not follow each other"));
        }
        if next.count > 0 {
            before = Some(next);
        }
    }
    let last = before.map_or(meta.last_arrived_ms, |last| last.newest().0);
    if last != meta.last_arrived_ms || last > meta.now_ms || open.end() >= NUMBERS_END {
        return Err(damaged("it has other records than it had"));
    }
    Ok(())
}

fn damaged(what: &str) -> LoadError {
    LoadError::Damaged(format!("a shard: {what}"))
}

/// A state of another format is recognized by it.
fn decode_meta(value: Bytes) -> Result<MetaRecord, LoadError> {
    let meta =
        MetaRecord::decode(value).map_err(|error| LoadError::undecodable(tables::META, error))?;
    match meta.format {
        FORMAT => Ok(meta),
        found => Err(LoadError::format("a shard", found, FORMAT)),
    }
}
