//! Commands to a video stream, made from a recipe.

use bytes::Bytes;
use raft::command::shard::ConfigureShard;
use raft::command::video::{AppendPart, CloseFragment, FragmentRow, VideoCommand, VideoOp};

use crate::recipe::Recipe;

/// One command, encoded. The stream's numbers start near `first_number`.
pub fn command(recipe: &mut Recipe, first_number: u64) -> Bytes {
    let mut number = || first_number + recipe.below(16) as u64;
    let (reserved, connection) = (number(), number());
    let data = Bytes::from(recipe.text());
    VideoCommand::encoded(match recipe.below(8) {
        0 => VideoOp::Begin(()),
        1 => VideoOp::Append(AppendPart { reserved, data }),
        2 => VideoOp::End(connection),
        3 => VideoOp::Notified(recipe.below(16) as u64),
        4 => VideoOp::Configure(ConfigureShard {
            version: recipe.number(),
            retention_ms: recipe.number(),
            bytes_max: recipe.number(),
            ..ConfigureShard::default()
        }),
        _ => VideoOp::Close(Box::new(CloseFragment {
            fragment: FragmentRow {
                reserved,
                server_ms: recipe.number(),
                producer_ms: recipe.number(),
                duration_ms: recipe.number(),
                blocks: (0..recipe.below(3)).map(|_| recipe.below(8) as u64).collect(),
                header: Some(recipe.text().into()),
                ..FragmentRow::default()
            },
            notification: recipe.chance(50).then(|| data.clone()),
            digest: vec![recipe.byte() % 4],
            data,
            connection,
            connected_ms: recipe.number(),
        })),
    })
}
