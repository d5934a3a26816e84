//! Resource policies. A function and each of its versions and aliases has its own.

use std::sync::Arc;

use api_lambda::errors::{conflict, invalid, not_found};
use api_lambda::*;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use serde_json::{Value, json};

use super::{Result, change, current, qualified, revise};
use crate::Context;
use crate::function::{FunctionName, FunctionRecord, LATEST};

const POLICY_BYTES_MAX: usize = 20 << 10;

pub(crate) async fn add_permission(
    context: &Context<'_>,
    input: AddPermissionInput,
) -> Result<AddPermissionOutput> {
    let name = &qualified(context, &input.function_name, &input.qualifier)?;
    let (id, statement) = (&input.statement_id, statement(name, &input)?);
    let after = change(context, name, |function| {
        revise(context, revision(function, name)?, &input.revision_id)?;
        let policy = function.policies.entry(name.qualifier_or_latest().to_owned()).or_default();
        if policy.statements.iter().any(|other| other["Sid"] == *id) {
            return Err(conflict(format!("The statement id ({id}) provided already exists.")));
        }
        policy.statements.push(statement.clone());
        if policy.document().len() > POLICY_BYTES_MAX {
            let message = format!("A policy has at most {POLICY_BYTES_MAX} bytes.");
            return Err(ApiError::new(&specs::POLICY_LENGTH_EXCEEDED, message));
        }
        Ok(())
    });
    after.await?;
    Ok(AddPermissionOutput { statement: Some(statement.to_string()) })
}

pub(crate) async fn remove_permission(
    context: &Context<'_>,
    input: RemovePermissionInput,
) -> Result {
    let name = &qualified(context, &input.function_name, &input.qualifier)?;
    let id = &input.statement_id;
    let missing = || not_found(format!("Statement {id} is not found in resource policy."));
    let after = change(context, name, |function| {
        revise(context, revision(function, name)?, &input.revision_id)?;
        let policy = function.policies.get_mut(name.qualifier_or_latest()).ok_or_else(missing)?;
        let index = policy.statements.iter().position(|statement| statement["Sid"] == *id);
        policy.statements.remove(index.ok_or_else(missing)?);
        function.policies.retain(|_, policy| !policy.statements.is_empty());
        Ok(())
    });
    after.await.map(|_| EmptyOutput {})
}

pub(crate) async fn get_policy(
    context: &Context<'_>,
    input: GetPolicyInput,
) -> Result<GetPolicyOutput> {
    let name = &qualified(context, &input.function_name, &input.qualifier)?;
    let mut function = FunctionRecord::clone(&**current(context, name).await?);
    let policy = function.policies.get(name.qualifier_or_latest());
    let policy = policy.filter(|_| name.qualifier.as_deref() != Some(LATEST));
    let policy = policy.ok_or_else(|| not_found("The resource you requested does not exist."))?;
    Ok(GetPolicyOutput {
        policy: Some(policy.document()),
        revision_id: Some(revision(&mut function, name)?.clone()),
    })
}

/// A policy shares the revision of the function, version or alias that it belongs to.
fn revision<'a>(function: &'a mut FunctionRecord, name: &FunctionName) -> Result<&'a mut String> {
    let Some(qualifier) = &name.qualifier else {
        return Ok(&mut Arc::make_mut(&mut function.latest).revision);
    };
    ensure!(qualifier != LATEST, "We currently do not support adding policies for $LATEST.");
    let version = function.published.values_mut().find(|version| version.name == *qualifier);
    let of_version = version.map(|version| &mut Arc::make_mut(version).revision);
    let of_alias = function.aliases.get_mut(qualifier).map(|alias| &mut alias.revision);
    of_version.or(of_alias).ok_or_else(|| name.not_found())
}

fn statement(name: &FunctionName, input: &AddPermissionInput) -> Result<Value> {
    let is_identity = |arn: Arn<'_>| ["iam", "sts"].contains(&arn.service);
    let principal = match input.principal.as_str() {
        "*" => json!("*"),
        account if account.len() == 12 && account.bytes().all(|byte| byte.is_ascii_digit()) => {
            json!({"AWS": Arn::iam(&name.key.region, account, "root").to_string()})
        }
        arn if Arn::parse(arn).is_some_and(is_identity) => json!({"AWS": arn}),
        service if service.ends_with(".amazonaws.com") => json!({"Service": service}),
        _ => return Err(invalid("The provided principal was invalid.")),
    };
    let mut statement = json!({
        "Sid": input.statement_id,
        "Effect": "Allow",
        "Principal": principal,
        "Action": input.action,
        "Resource": name.arn(),
    });
    // No call comes through a function URL. So a statement for URLs allows nothing, and
    // `InvokedViaFunctionUrl` false needs no condition.
    let url_auth = input.function_url_auth_type.map(|auth| auth.to_string());
    let via_url = (input.invoked_via_function_url == Some(true)).then(|| "true".to_owned());
    for (operator, key, value) in [
        ("StringEquals", "lambda:FunctionUrlAuthType", &url_auth),
        ("Bool", "lambda:InvokedViaFunctionUrl", &via_url),
        ("StringEquals", "AWS:SourceAccount", &input.source_account),
        ("StringEquals", "aws:PrincipalOrgID", &input.principal_org_id),
        ("StringEquals", "lambda:EventSourceToken", &input.event_source_token),
        ("ArnLike", "AWS:SourceArn", &input.source_arn),
    ] {
        if value.is_some() {
            statement["Condition"][operator][key] = json!(value);
        }
    }
    Ok(statement)
}
