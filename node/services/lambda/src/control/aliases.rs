//! Aliases: names for one version, or for a weighted pair.

use api_lambda::*;
use api_wire::error::ApiError;

use super::describe::version;
use super::{Page, Result, change, current, revise, unqualified};
use crate::Context;
use crate::function::{FunctionAlias, FunctionName, FunctionRecord, LATEST};

pub(crate) async fn create_alias(
    context: &Context<'_>,
    input: CreateAliasInput,
) -> Result<AliasConfiguration> {
    let name = &unqualified(context, &input.function_name)?;
    let update = UpdateAliasInput {
        function_name: input.function_name,
        name: input.name,
        function_version: Some(input.function_version),
        description: input.description,
        routing_config: input.routing_config,
        revision_id: None,
    };
    let after = change(context, name, |function| {
        if function.aliases.insert(update.name.clone(), FunctionAlias::default()).is_some() {
            let arn = name.at(&update.name).arn();
            return Err(errors::conflict(format!("Alias already exists: {arn}")));
        }
        apply(context, name, function, update.clone())
    });
    show(name, &after.await?, &update.name)
}

pub(crate) async fn update_alias(
    context: &Context<'_>,
    input: UpdateAliasInput,
) -> Result<AliasConfiguration> {
    let name = &unqualified(context, &input.function_name)?;
    let after = change(context, name, |function| apply(context, name, function, input.clone()));
    show(name, &after.await?, &input.name)
}

pub(crate) async fn get_alias(
    context: &Context<'_>,
    input: GetAliasInput,
) -> Result<AliasConfiguration> {
    let name = &unqualified(context, &input.function_name)?;
    let function = current(context, name).await?;
    show(name, &function, &input.name)
}

pub(crate) async fn delete_alias(context: &Context<'_>, input: DeleteAliasInput) -> Result {
    let name = &unqualified(context, &input.function_name)?;
    let after = change(context, name, |function| {
        if function.aliases.remove(&input.name).is_some() {
            function.policies.remove(&input.name);
            function.event_configs.remove(&input.name);
        }
        Ok(())
    });
    after.await.map(|_| EmptyOutput {})
}

pub(crate) async fn list_aliases(
    context: &Context<'_>,
    input: ListAliasesInput,
) -> Result<ListAliasesOutput> {
    let name = &unqualified(context, &input.function_name)?;
    let function = current(context, name).await?;
    let all = function
        .aliases
        .iter()
        .filter(|(_, alias)| input.function_version.iter().all(|wanted| alias.uses(wanted)))
        .filter_map(|(alias, _)| Some((alias.clone(), show(name, &function, alias).ok()?)));
    let (aliases, next_marker) = Page::new(context, input.marker, input.max_items)?.take(all);
    Ok(ListAliasesOutput { next_marker, aliases })
}

fn apply(
    context: &Context<'_>,
    name: &FunctionName,
    function: &mut FunctionRecord,
    input: UpdateAliasInput,
) -> Result<()> {
    let mut alias =
        function.aliases.remove(&input.name).ok_or_else(|| missing(name, &input.name))?;
    revise(context, &mut alias.revision, &input.revision_id)?;
    alias.version = input.function_version.unwrap_or(alias.version);
    alias.description = input.description.unwrap_or(alias.description);
    if let Some(routing) = input.routing_config {
        let mut weights = routing.additional_version_weights.unwrap_or_default();
        alias.weighted = weights.pop_first();
        ensure!(weights.is_empty(), "AdditionalVersionWeights can have only one version.");
    }
    let main = version(function, &name.at(&alias.version))?;
    if let Some((second, _)) = &alias.weighted {
        let second = version(function, &name.at(second))?;
        ensure!(
            main.name != LATEST && main.name != second.name,
            "An alias with weights needs two different published versions."
        );
        // Mappings and asynchronous invocations rely on this.
        let (main, second) = (&main.config, &second.config);
        ensure!(
            main.role == second.role && main.dead_letter_arn == second.dead_letter_arn,
            "Both versions of an alias must have the same role and dead-letter target."
        );
    }
    function.aliases.insert(input.name, alias);
    Ok(())
}

fn show(name: &FunctionName, function: &FunctionRecord, alias: &str) -> Result<AliasConfiguration> {
    let found = function.aliases.get(alias).ok_or_else(|| missing(name, alias))?.clone();
    Ok(AliasConfiguration {
        alias_arn: Some(name.at(alias).arn()),
        name: Some(alias.to_owned()),
        function_version: Some(found.version),
        description: Some(found.description),
        routing_config: found.weighted.map(|second| AliasRoutingConfiguration {
            additional_version_weights: Some([second].into()),
        }),
        revision_id: Some(found.revision),
    })
}

fn missing(name: &FunctionName, alias: &str) -> ApiError {
    errors::not_found(format!("Cannot find alias arn: {}", name.at(alias).arn()))
}
