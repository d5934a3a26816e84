//! Commands to a partition of time series, made from a recipe.

use bytes::Bytes;
use prost::Message as _;
use raft::command::series::{
    GaugeTick, SampleSummary, SeriesCommand, SeriesOp, SeriesPoint, SeriesUpdate, WriteSeries,
};

use crate::recipe::Recipe;

/// One command, encoded.
pub fn command(recipe: &mut Recipe, now_s: u64) -> Bytes {
    let tick = recipe.chance(50).then(|| GaugeTick {
        session: recipe.below(3) as u64,
        is_first: recipe.chance(50),
        time_s: now_s / 10 * 10,
    });
    let op = Some(SeriesOp::Write(WriteSeries {
        updates: (0..recipe.below(4)).map(|_| update(recipe)).collect(),
        tick,
        series_max: recipe.below(6) as u64,
        bytes_max: recipe.number(),
        drops_oldest: recipe.chance(50),
    }));
    let invocation = vec![recipe.byte(); 16].into();
    SeriesCommand { invocation, op }.encode_to_vec().into()
}

fn update(recipe: &mut Recipe) -> SeriesUpdate {
    let point = SeriesPoint {
        time_s: recipe.number(),
        unit: recipe.below(2) as u32,
        summary: SampleSummary::of(f64::from_bits(recipe.number()), recipe.below(3) as f64),
    };
    SeriesUpdate {
        id: recipe.below(4) as u64,
        name: recipe.text().into(),
        point,
        is_rising: recipe.chance(50),
    }
}
