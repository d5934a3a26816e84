//! `ListShards`, whose tokens carry the stream and the filter of the first request.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::page::{self, ListIdentity};
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use api_wire::validation::FromRequest;

use super::errors;
use super::generated::{ListShardsInput, ListShardsOutput, Shard};
use super::page::KinesisPageToken;
use super::shard_filter::ShardFilter;
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;

/// A page never has more shards, whatever the request asks for.
const SHARDS_MAX: u32 = 1000;

/// The stream and the shards to list.
#[derive(Debug)]
pub struct ListShards {
    /// The stream.
    pub stream: StreamRef,
    /// The list starts after this shard.
    pub after: Option<ShardId>,
    /// The filter. Without one, all shards are listed.
    pub filter: Option<ShardFilter>,
    created: Option<Timestamp>,
    length: u32,
    token: Option<KinesisPageToken>,
}

impl FromRequest for ListShards {
    type Request = ListShardsInput;

    fn parse(request: ListShardsInput, caller: &Caller) -> Result<Self, ApiError> {
        let length = request.max_results.unwrap_or(SHARDS_MAX).min(SHARDS_MAX);
        let (start, created) =
            (request.exclusive_start_shard_id, request.stream_creation_timestamp);
        if let Some(token) = &request.next_token {
            let others = [
                ("StreamName", request.stream_name.is_some()),
                ("StreamARN", request.stream_arn.is_some()),
                ("ExclusiveStartShardId", start.is_some()),
                ("StreamCreationTimestamp", created.is_some()),
            ];
            return match others.iter().find(|(_, is_present)| *is_present) {
                Some((member, _)) => Err(errors::mutually_exclusive("NextToken", member)),
                None => ListShards::next(token, length, caller),
            };
        }
        if request.stream_name.is_none() && request.stream_arn.is_none() {
            return Err(errors::one_of_required("NextToken or StreamName"));
        }
        let stream = StreamRef::from_members(&request.stream_name, &request.stream_arn, caller)?;
        let filter = request.shard_filter.map(|filter| ShardFilter::parse(filter, &stream));
        Ok(ListShards {
            after: start.map(|id| stream.shard(&id)).transpose()?,
            filter: filter.transpose()?,
            created,
            length,
            token: None,
            stream,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl ListShards {
    /// The page for a token. The token holds the stream and the first request's other parameters.
    fn next(token: &str, length: u32, caller: &Caller) -> Result<ListShards, ApiError> {
        let token = KinesisPageToken::open(list(), token)?;
        let read = || {
            let mut parts = token.position.split(' ');
            let (stream, after) = (parts.next()?, parts.next()?);
            let (created, filter) = (parts.next()?, parts.next()?);
            Some(ListShards {
                stream: StreamRef::read(stream)?,
                after: Some(ShardId::read(after)?),
                filter: ShardFilter::read(filter),
                created: created.parse().ok().and_then(Timestamp::from_millis),
                length,
                token: Some(token.clone()),
            })
        };
        let input = read().ok_or_else(errors::invalid_next_token)?;
        input.stream.check_region(caller)?;
        Ok(input)
    }

    /// Rejects a request for an earlier or later stream of the same name.
    ///
    /// # Errors
    /// `ResourceNotFoundException`.
    pub fn check_created(&self, created_ms: u64) -> Result<(), ApiError> {
        self.stream.check_created(self.created, created_ms)
    }
}

/// All streams share one list id, because each token names its stream.
fn list() -> ListIdentity {
    ListIdentity::of(&["ListShards"])
}

impl ListShardsOutput {
    /// Fills the page from the shards that are wanted. They are in ascending order, and all after
    /// [`ListShards::after`].
    ///
    /// # Errors
    /// `ExpiredNextTokenException`.
    pub fn new(
        input: &ListShards,
        shards: impl Iterator<Item = Shard>,
        now_ms: u64,
    ) -> Result<ListShardsOutput, ApiError> {
        if let Some(token) = &input.token {
            token.check_age(now_ms)?;
        }
        let (shards, others) = page::take(shards, input.length as usize);
        let next_token = shards.last().filter(|_| others).map(|last| {
            let created = input.created.map_or("-".to_owned(), |time| time.as_millis().to_string());
            let filter = input.filter.map_or("-".to_owned(), |filter| filter.to_string());
            let position = format!("{} {} {created} {filter}", input.stream, last.shard_id);
            KinesisPageToken::seal(list(), position, now_ms)
        });
        Ok(ListShardsOutput { shards: Some(shards), next_token })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::example::{input, rejection, shard, stream};

    const NOW_MS: u64 = 1_700_000_000_000;

    fn token(wire: Value) -> String {
        let first: ListShards = input(wire).unwrap();
        ListShardsOutput::new(&first, (0..9).map(shard), NOW_MS).unwrap().next_token.unwrap()
    }

    #[test]
    fn a_token_leads_to_the_next_page_of_the_same_list() {
        let token = token(json!({
            "StreamName": "s",
            "MaxResults": 3,
            "StreamCreationTimestamp": 1_700_000_000,
            "ShardFilter": { "Type": "AT_TIMESTAMP", "Timestamp": 1_700_000_001.5 },
        }));
        let next: ListShards = input(json!({ "NextToken": token, "MaxResults": 4 })).unwrap();
        let time = Timestamp::from_millis(1_700_000_001_500).unwrap();
        assert_eq!((&next.stream, next.after), (&stream("s"), Some(ShardId(2))));
        assert_eq!(next.filter, Some(ShardFilter::AtTimestamp(time)));
        assert_eq!(next.check_created(1_700_000_000_999), Ok(()));
        assert!(next.check_created(1_700_000_001_000).is_err());
        let page = |now_ms| ListShardsOutput::new(&next, (3..9).map(shard), now_ms);
        assert_eq!(page(NOW_MS).unwrap().shards.unwrap().len(), 4);
        assert!(page(NOW_MS + 300_001).unwrap_err().is(&errors::EXPIRED_NEXT_TOKEN));
    }

    #[test]
    fn a_token_excludes_what_it_stands_for() {
        let token = token(json!({ "StreamName": "s", "MaxResults": 3 }));
        for (member, value) in [
            ("StreamName", json!("s")),
            ("StreamARN", json!(stream("s"))),
            ("ExclusiveStartShardId", json!("shardId-000000000000")),
            ("StreamCreationTimestamp", json!(1_700_000_000)),
        ] {
            assert_eq!(
                rejection::<ListShards>(json!({ "NextToken": token, member: value })),
                format!(
                    "InvalidArgumentException: NextToken and {member} cannot be provided together."
                )
            );
        }
        assert_eq!(
            rejection::<ListShards>(json!({})),
            "InvalidArgumentException: Either NextToken or StreamName should be provided."
        );
        let rejected = errors::invalid_next_token().to_string();
        assert_eq!(rejection::<ListShards>(json!({ "NextToken": "x" })), rejected);
    }

    #[test]
    fn filters_are_checked() {
        let with = |filter: Value| json!({ "StreamName": "s", "ShardFilter": filter });
        let after = json!({ "Type": "AFTER_SHARD_ID", "ShardId": "shardId-7" });
        let filter = input::<ListShards>(with(after)).unwrap().filter;
        assert_eq!(filter, Some(ShardFilter::AfterShardId(ShardId(7))));
        for (filter, part) in [
            (json!({}), "Value null at 'shardFilter.type'"),
            (json!({ "Type": "X" }), "Member must satisfy enum value set: [AFTER_SHARD_ID, "),
            (
                json!({ "Type": "AFTER_SHARD_ID" }),
                "ShardId must be specified for a ShardFilter of type AFTER_SHARD_ID.",
            ),
            (
                json!({ "Type": "AT_TIMESTAMP", "ShardId": "shardId-7" }),
                "Timestamp must be specified for a ShardFilter of type AT_TIMESTAMP.",
            ),
        ] {
            let message = rejection::<ListShards>(with(filter));
            assert!(message.contains(part), "{message}");
        }
    }
}
