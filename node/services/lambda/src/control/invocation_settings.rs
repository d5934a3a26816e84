//! Reserved concurrency, and the settings for asynchronous invocations.

use api_lambda::*;
use api_wire::error::ApiError;
use api_wire::timestamp::Timestamp;

use super::describe::version;
use super::{Page, Result, change, current, now_ms, qualified, unqualified};
use crate::Context;
use crate::destinations::{self, ExecutionRole};
use crate::function::{EventConfig, FunctionName, FunctionRecord};

pub(crate) async fn put_function_concurrency(
    context: &Context<'_>,
    input: PutFunctionConcurrencyInput,
) -> Result<Concurrency> {
    let reserved_concurrent_executions = Some(input.reserved_concurrent_executions);
    reserve(context, &input.function_name, reserved_concurrent_executions).await?;
    Ok(Concurrency { reserved_concurrent_executions })
}

pub(crate) async fn get_function_concurrency(
    context: &Context<'_>,
    input: GetFunctionConcurrencyInput,
) -> Result<GetFunctionConcurrencyOutput> {
    let function = current(context, &unqualified(context, &input.function_name)?).await?;
    Ok(GetFunctionConcurrencyOutput {
        reserved_concurrent_executions: function.reserved_concurrency,
    })
}

pub(crate) async fn delete_function_concurrency(
    context: &Context<'_>,
    input: DeleteFunctionConcurrencyInput,
) -> Result {
    reserve(context, &input.function_name, None).await
}

async fn reserve(context: &Context<'_>, name: &str, concurrency: Option<u32>) -> Result {
    let name = &unqualified(context, name)?;
    let after = change(context, name, |function| {
        function.reserved_concurrency = concurrency;
        Ok(())
    });
    after.await.map(|_| EmptyOutput {})
}

pub(crate) async fn put_function_event_invoke_config(
    context: &Context<'_>,
    input: PutFunctionEventInvokeConfigInput,
) -> Result<FunctionEventInvokeConfig> {
    let update = UpdateFunctionEventInvokeConfigInput {
        function_name: input.function_name,
        qualifier: input.qualifier,
        maximum_retry_attempts: input.maximum_retry_attempts,
        maximum_event_age_in_seconds: input.maximum_event_age_in_seconds,
        destination_config: input.destination_config,
    };
    configure(context, update, |_| Some(EventConfig::default())).await
}

pub(crate) async fn update_function_event_invoke_config(
    context: &Context<'_>,
    input: UpdateFunctionEventInvokeConfigInput,
) -> Result<FunctionEventInvokeConfig> {
    configure(context, input, |stored| stored).await
}

pub(crate) async fn get_function_event_invoke_config(
    context: &Context<'_>,
    input: GetFunctionEventInvokeConfigInput,
) -> Result<FunctionEventInvokeConfig> {
    let name = &qualified(context, &input.function_name, &input.qualifier)?;
    let function = current(context, name).await?;
    show(name, &function)
}

pub(crate) async fn delete_function_event_invoke_config(
    context: &Context<'_>,
    input: DeleteFunctionEventInvokeConfigInput,
) -> Result {
    let name = &qualified(context, &input.function_name, &input.qualifier)?;
    let after = change(context, name, |function| {
        let removed = function.event_configs.remove(name.qualifier_or_latest());
        removed.map(drop).ok_or_else(|| missing(name))
    });
    after.await.map(|_| EmptyOutput {})
}

pub(crate) async fn list_function_event_invoke_configs(
    context: &Context<'_>,
    input: ListFunctionEventInvokeConfigsInput,
) -> Result<ListFunctionEventInvokeConfigsOutput> {
    let name = &unqualified(context, &input.function_name)?;
    let page = Page::new(context, input.marker, input.max_items)?;
    let function = current(context, name).await?;
    let all = function.event_configs.keys();
    let all = all.filter_map(|key| Some((key.clone(), show(&name.at(key), &function).ok()?)));
    let (function_event_invoke_configs, next_marker) = page.take(all);
    Ok(ListFunctionEventInvokeConfigsOutput { function_event_invoke_configs, next_marker })
}

/// `base` gets the stored settings, and returns those that the request changes.
async fn configure(
    context: &Context<'_>,
    input: UpdateFunctionEventInvokeConfigInput,
    base: fn(Option<EventConfig>) -> Option<EventConfig>,
) -> Result<FunctionEventInvokeConfig> {
    let name = &qualified(context, &input.function_name, &input.qualifier)?;
    let (retries, age) = (input.maximum_retry_attempts, input.maximum_event_age_in_seconds);
    ensure!(
        retries.is_some() || age.is_some() || input.destination_config.is_some(),
        "You must specify at least one of error handling or destination setting."
    );
    let given = input.destination_config.unwrap_or_default();
    let on_success = given.on_success.map(|to| to.destination.filter(|arn| !arn.is_empty()));
    let on_failure = given.on_failure.map(|to| to.destination.filter(|arn| !arn.is_empty()));
    let before = current(context, name).await?;
    let (function_arn, role_arn) = (&name.arn(), &version(&before, name)?.config.role);
    let services = ["s3", "sqs", "sns", "lambda"];
    for (given, services) in [(&on_success, &services[1..]), (&on_failure, &services[..])] {
        if let Some(Some(arn)) = given {
            destinations::check(
                context.service,
                ExecutionRole { function_arn, role_arn },
                arn,
                services,
            )
            .await?;
        }
    }
    let after = change(context, name, |function| {
        version(function, name)?;
        let qualifier = name.qualifier_or_latest();
        let old = base(function.event_configs.remove(qualifier)).ok_or_else(|| missing(name))?;
        let new = EventConfig {
            retries: retries.or(old.retries),
            age_seconds_max: age.or(old.age_seconds_max),
            on_success: on_success.clone().unwrap_or(old.on_success),
            on_failure: on_failure.clone().unwrap_or(old.on_failure),
            modified_ms: now_ms(context)?,
        };
        function.event_configs.insert(qualifier.to_owned(), new);
        Ok(())
    });
    show(name, &after.await?)
}

fn show(name: &FunctionName, function: &FunctionRecord) -> Result<FunctionEventInvokeConfig> {
    let qualifier = name.qualifier_or_latest();
    let config = function.event_configs.get(qualifier).ok_or_else(|| missing(name))?.clone();
    Ok(FunctionEventInvokeConfig {
        last_modified: Timestamp::from_millis(config.modified_ms),
        function_arn: Some(name.at(qualifier).arn()),
        maximum_retry_attempts: config.retries,
        maximum_event_age_in_seconds: config.age_seconds_max,
        destination_config: Some(DestinationConfig {
            on_success: Some(OnSuccess { destination: config.on_success }),
            on_failure: Some(OnFailure { destination: config.on_failure }),
        }),
    })
}

fn missing(name: &FunctionName) -> ApiError {
    let arn = name.at(name.qualifier_or_latest()).arn();
    errors::not_found(format!("The function {arn} doesn't have an EventInvokeConfig"))
}
