//! Commands to a group of S3 events, made from a recipe.

use bytes::Bytes;
use prost::Message as _;
use raft::command::events::{
    BeginIntents, BucketEvent, CommitEvents, EntryNumbers, EventsCommand, EventsOp,
};

use crate::recipe::Recipe;

/// One command, encoded.
pub fn command(recipe: &mut Recipe) -> Bytes {
    let numbers = (0..recipe.below(3)).map(|_| recipe.below(16) as u64).collect();
    let events = (0..recipe.below(3)).map(|_| event(recipe)).collect();
    let op = Some(match recipe.below(5) {
        0 => EventsOp::Begin(BeginIntents { intents: events }),
        1 => EventsOp::Renew(EntryNumbers { numbers }),
        2 => EventsOp::Remove(EntryNumbers { numbers }),
        3 => EventsOp::Reserve(EntryNumbers { numbers }),
        _ => EventsOp::Commit(CommitEvents {
            intents: numbers,
            events,
            settles: recipe.chance(50),
            checks_again: recipe.chance(50),
            sequencers: (0..recipe.below(3)).map(|_| recipe.number()).collect(),
        }),
    });
    let invocation = vec![recipe.byte(); 16].into();
    EventsCommand { invocation, op }.encode_to_vec().into()
}

fn event(recipe: &mut Recipe) -> BucketEvent {
    BucketEvent {
        destination: recipe.below(2).to_string(),
        object: recipe.below(3).to_string(),
        state: recipe.below(3).to_string(),
        details: recipe.text(),
    }
}
