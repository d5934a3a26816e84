//! Creates, describes, configures and deletes log groups.

use api_logs::*;
use api_wire::error::{ApiError, internal_failure};
use api_wire::page::{self, ListIdentity};
use api_wire::validation::Enumeration;
use node_core::service::create::create_once_free;
use node_shared::logs;
use raft::command::catalog::{CatalogAnswer, CatalogOp, ResourceRecord};

use crate::group::{self, key_of};
use crate::{Context, LogsConfig, Result};

/// The attribute that tells a retry of the creation from a second creation.
const CREATOR: &str = "Creator";
/// The class only decides prices on AWS. All classes work alike here.
const CLASS: &str = "Class";

pub(crate) async fn create_log_group(
    context: &Context<'_>,
    input: CreateLogGroupInput,
) -> Result<EmptyOutput> {
    input.check()?;
    let mut create = logs::creation(context.backend, key_of(context, &input.log_group_name)?);
    create.given = [(CREATOR.to_owned(), format!("{:x}", context.invocation))].into();
    create.complete = create.given.clone();
    create
        .complete
        .extend(input.log_group_class.map(|it| (CLASS.to_owned(), it.name().to_owned())));
    create.tags = input.tags.unwrap_or_default();
    let exists =
        || ApiError::new(&specs::RESOURCE_ALREADY_EXISTS, "The specified log group already exists");
    create_once_free(context, context.invocation.clone(), create, exists, internal_failure).await?;
    Ok(EmptyOutput {})
}

pub(crate) async fn delete_log_group(
    context: &Context<'_>,
    input: DeleteLogGroupInput,
) -> Result<EmptyOutput> {
    let key = key_of(context, &input.log_group_name)?;
    match context.catalog_answer(CatalogOp::DeleteResource(key)).await? {
        CatalogAnswer::Rejected(_) => Err(not_found("group")),
        _ => Ok(EmptyOutput {}),
    }
}

pub(crate) async fn put_retention_policy(
    context: &Context<'_>,
    input: PutRetentionPolicyInput,
) -> Result<EmptyOutput> {
    input.check()?;
    let key = key_of(context, &input.log_group_name)?;
    let days = u16::try_from(input.retention_in_days).ok();
    group::set_retention(context, &key, &|_| days).await.map(|()| EmptyOutput {})
}

pub(crate) async fn delete_retention_policy(
    context: &Context<'_>,
    input: DeleteRetentionPolicyInput,
) -> Result<EmptyOutput> {
    let key = key_of(context, &input.log_group_name)?;
    group::set_retention(context, &key, &|_| None).await.map(|()| EmptyOutput {})
}

pub(crate) async fn describe_log_groups(
    context: &Context<'_>,
    input: DescribeLogGroupsInput,
) -> Result<DescribeLogGroupsOutput> {
    input.check()?;
    let first = key_of(context, input.log_group_name_prefix.as_deref().unwrap_or_default())?;
    let list = ListIdentity::of(&["log groups", &first.name]);
    let after = input.next_token.as_ref().map(|token| list.open(token));
    let after = after.transpose().map_err(|_| invalid_token())?;
    let named = input.log_group_identifiers.iter().flatten();
    let named = named.map(|one| key_of(context, one)).collect::<Result<Vec<_>>>()?;
    let is_wanted = |record: &&ResourceRecord| {
        record.key.as_ref().is_some_and(|key| {
            input.selects(&key.account, &key.name, class(record))
                && (named.is_empty() || named.contains(key))
        })
    };
    context.catch_up().await?;
    let (groups, has_more) = context.backend.catalog.read(|c| {
        let all = c.resources(&first, after.as_deref()).filter(is_wanted);
        let all = all.map(|record| describe(record, context.service.config));
        page::take(all, input.limit.unwrap_or(DESCRIBED_MAX) as usize)
    });
    let last = groups.last().and_then(|group| group.log_group_name.as_ref());
    let next_token = last.filter(|_| has_more).map(|name| list.token(name));
    Ok(DescribeLogGroupsOutput { log_groups: Some(groups), next_token })
}

fn class(record: &ResourceRecord) -> LogGroupClass {
    let class = record.attributes.get(CLASS).and_then(|name| LogGroupClass::parse(name));
    class.unwrap_or(LogGroupClass::Standard)
}

fn describe(record: &ResourceRecord, config: LogsConfig) -> LogGroup {
    let key = record.key.clone().unwrap_or_default();
    let arn = logs::arn(&key, None);
    LogGroup {
        log_group_name: Some(key.name),
        creation_time: Some(record.created_ms),
        retention_in_days: group::retention_days(&record.attributes, config).map(i32::from),
        metric_filter_count: Some(0),
        arn: Some(format!("{arn}:*")),
        log_group_class: Some(class(record)),
        log_group_arn: Some(arn),
        deletion_protection_enabled: Some(false),
        ..LogGroup::default()
    }
}
