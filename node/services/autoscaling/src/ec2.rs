//! EC2's operations on launch templates. A handler returns the content of its reply, in XML.

use api_ec2::{DONE, Ec2Page, Ec2Parameters, LaunchTemplate, TemplateVersion, errors};
use api_wire::arn::Arn;
use api_wire::error::{self, ApiError};
use node_core::access::{ConditionKeys, PolicyTarget, request_tags, tag_keys};
use node_core::service::Service;
use node_shared::records::{self, RecordStore, RecordTransaction};

use crate::Result;
use crate::launch_templates::{StoredTemplate, by_id, by_name, names, save};

const TEMPLATES_MAX: usize = 1_000;

type Context<'a> = node_core::service::HandlerContext<'a, Ec2Service>;
/// Changes a template. It runs again after a conflict.
type Edit<'a, T> = &'a (dyn Fn(&mut LaunchTemplate) -> Result<T> + Sync);

/// The part of EC2 that Auto Scaling needs.
pub struct Ec2Service;

impl Service for Ec2Service {}

node_core::handlers! {
    Ec2Service serves api_ec2;
    CreateLaunchTemplate => create_launch_template,
    CreateLaunchTemplateVersion => create_launch_template_version,
    CreateTags => create_tags,
    DeleteLaunchTemplate => delete_launch_template,
    DeleteLaunchTemplateVersions => delete_launch_template_versions,
    DeleteTags => delete_tags,
    DescribeLaunchTemplates => describe_launch_templates,
    DescribeLaunchTemplateVersions => describe_launch_template_versions,
    DescribeTags => describe_tags,
    ModifyLaunchTemplate => modify_launch_template,
}

// A template's id and tags are not in the catalog. So each handler checks after reading them.
node_core::permissions! { Ec2Service, |context, input|
    Ec2Parameters => Ok(());
}

async fn create_launch_template(context: &Context<'_>, given: Ec2Parameters) -> Result<String> {
    records::update(context, |transaction| create(context, transaction, &given)).await
}

async fn create(
    context: &Context<'_>,
    transaction: RecordTransaction,
    given: &Ec2Parameters,
) -> Result<String> {
    let tags = given.new_tags()?;
    authorize(context, None, request_tags(&tags))?;
    if !tags.is_empty() {
        let keys = request_tags(&tags).with("ec2:CreateAction", "CreateLaunchTemplate");
        context.authorize("ec2:CreateTags", &PolicyTarget::named(arn(context, "*")), &keys)?;
    }
    given.check_dry_run()?;
    let name = given.launch_template_name.first().map_or("", String::as_str);
    let first = new_version(context, given);
    if let Some(old) = by_name(&transaction, name).await? {
        let taken = ApiError::new(&errors::NAME_TAKEN, "Launch template name already in use.");
        return if old.repeated(&first)? == Some(1) { Ok(old.reply()) } else { Err(taken) };
    }
    let id = format!("lt-0{:016x}", context.backend.env.random.next_u64());
    let mut template = LaunchTemplate::new(id, name, first)?;
    template.tag(&tags)?;
    let mut all = names(&transaction).await?;
    if all.0.len() >= TEMPLATES_MAX {
        let message = error::quota_reached(TEMPLATES_MAX as u64, "launch templates");
        return Err(ApiError::new(&errors::TOO_MANY_TEMPLATES, message));
    }
    all.0.insert(template.id.clone(), template.name.clone());
    transaction.put("", &all).await?;
    let reply = template.reply();
    save(&transaction, template).await.map(|()| reply)
}

async fn create_launch_template_version(
    context: &Context<'_>,
    given: Ec2Parameters,
) -> Result<String> {
    let new = new_version(context, &given);
    change(context, &given, &|template| template.add_version(&given, new.clone())).await
}

async fn modify_launch_template(context: &Context<'_>, given: Ec2Parameters) -> Result<String> {
    change(context, &given, &|template| template.modify(&given)).await
}

async fn delete_launch_template_versions(
    context: &Context<'_>,
    given: Ec2Parameters,
) -> Result<String> {
    change(context, &given, &|template| template.delete_versions(&given)).await
}

/// A group that names the template keeps its back end.
async fn delete_launch_template(context: &Context<'_>, given: Ec2Parameters) -> Result<String> {
    let given = &given;
    let attempt = |transaction| async move {
        let template = open(context, &transaction, given).await?;
        let mut all = names(&transaction).await?;
        all.0.remove(&template.id);
        transaction.put("", &all).await?;
        transaction.remove::<StoredTemplate>(&template.id).await?;
        Ok(template.reply())
    };
    records::update(context, attempt).await
}

async fn create_tags(context: &Context<'_>, given: Ec2Parameters) -> Result<String> {
    let tags = given.new_tags()?;
    change_tags(context, &given, &request_tags(&tags), &|template| template.tag(&tags)).await
}

async fn delete_tags(context: &Context<'_>, given: Ec2Parameters) -> Result<String> {
    let mut keys = tag_keys(given.tag.iter().map(|tag| &tag.key));
    if given.tag.is_empty() {
        // The call removes all tags, so it must not pass a condition on their keys.
        keys.add("aws:TagKeys", ConditionKeys::UNKNOWN);
    }
    change_tags(context, &given, &keys, &|template| {
        template.untag(&given);
        Ok(())
    })
    .await
}

async fn describe_launch_templates(context: &Context<'_>, given: Ec2Parameters) -> Result<String> {
    let reads =
        begin_reading(context, &given, &["launch-template-name", "tag-key", "tag:"]).await?;
    let (ids, wanted) = (&given.launch_template_id, &given.launch_template_name);
    let mut all = names(&reads).await?.0;
    if let Some(id) = ids.iter().find(|id| !all.contains_key(*id)) {
        return Err(errors::no_id(id));
    }
    if let Some(name) = wanted.iter().find(|name| all.values().all(|own| own != *name)) {
        return Err(errors::no_name(name));
    }
    let wants_all = ids.is_empty() && wanted.is_empty();
    all.retain(|id, name| wants_all || ids.contains(id) || wanted.contains(name));
    let page = Ec2Page::new("launchTemplates", &given)?;
    fill(page, &reads.state, all.into_keys().collect(), Ec2Page::add_template).await
}

async fn describe_tags(context: &Context<'_>, given: Ec2Parameters) -> Result<String> {
    let filters = ["resource-id", "resource-type", "key", "value", "tag:"];
    let reads = begin_reading(context, &given, &filters).await?;
    let ids = names(&reads).await?.0.into_keys().collect();
    fill(Ec2Page::new("tagSet", &given)?, &reads.state, ids, Ec2Page::add_tags).await
}

async fn describe_launch_template_versions(
    context: &Context<'_>,
    given: Ec2Parameters,
) -> Result<String> {
    let reads = begin_reading(context, &given, &[]).await?;
    let mut page = Ec2Page::new("launchTemplateVersionSet", &given)?;
    page.add_versions(&find(&reads, &given).await??)?;
    Ok(page.finish())
}

/// Checks a read. As on AWS, a policy cannot limit it to some templates.
async fn begin_reading(
    context: &Context<'_>,
    given: &Ec2Parameters,
    filters: &[&str],
) -> Result<RecordTransaction> {
    context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default())?;
    given.check_dry_run()?;
    given.check_filters(filters)?;
    Ok(RecordStore::of_caller(context).await?.begin())
}

/// Reads one template after another until the page is full.
async fn fill<'a>(
    mut page: Ec2Page<'a>,
    state: &RecordStore,
    ids: Vec<String>,
    add: fn(&mut Ec2Page<'a>, &LaunchTemplate),
) -> Result<String> {
    for id in ids {
        if page.wants(&id)
            && let Some(StoredTemplate(template)) = state.get(&id).await?
        {
            add(&mut page, &template);
        }
        tokio::task::consume_budget().await;
    }
    Ok(page.finish())
}

async fn change(
    context: &Context<'_>,
    given: &Ec2Parameters,
    edit: Edit<'_, String>,
) -> Result<String> {
    let attempt = |transaction| async move {
        let mut template = open(context, &transaction, given).await?;
        let reply = edit(&mut template)?;
        save(&transaction, template).await.map(|()| reply)
    };
    records::update(context, attempt).await
}

async fn change_tags(
    context: &Context<'_>,
    given: &Ec2Parameters,
    keys: &ConditionKeys,
    edit: Edit<'_, ()>,
) -> Result<String> {
    // A transaction holds each template that it changes, and one can take 768 KiB.
    let [id] = &given.resource_id[..] else {
        return Err(error::invalid("ResourceId", "A call changes the tags of one template."));
    };
    let attempt = |transaction| async move {
        let found = by_id(&transaction, id).await?;
        authorize(context, found.as_ref(), keys.clone())?;
        given.check_dry_run()?;
        let mut template = found.ok_or_else(|| errors::no_id(id))?;
        edit(&mut template)?;
        save(&transaction, template).await
    };
    records::update(context, attempt).await.map(|()| DONE.to_owned())
}

/// Reads the template of a call, if the caller may change it.
async fn open(
    context: &Context<'_>,
    transaction: &RecordTransaction,
    given: &Ec2Parameters,
) -> Result<LaunchTemplate> {
    let found = find(transaction, given).await?;
    authorize(context, found.as_ref().ok(), ConditionKeys::default())?;
    given.check_dry_run()?;
    found
}

/// The template of a call. The inner error says that it does not exist.
async fn find(
    transaction: &RecordTransaction,
    given: &Ec2Parameters,
) -> Result<Result<LaunchTemplate>> {
    match (&given.launch_template_id[..], &given.launch_template_name[..]) {
        ([id], []) => Ok(by_id(transaction, id).await?.ok_or_else(|| errors::no_id(id))),
        ([], [name]) => Ok(by_name(transaction, name).await?.ok_or_else(|| errors::no_name(name))),
        _ => Err(error::invalid("LaunchTemplateId", "Give either it or LaunchTemplateName.")),
    }
}

/// Checks the operation on a template. One that does not exist has the id `*`.
fn authorize(
    context: &Context<'_>,
    found: Option<&LaunchTemplate>,
    mut keys: ConditionKeys,
) -> Result<()> {
    let mut target = PolicyTarget::named(arn(context, found.map_or("*", |own| own.id.as_str())));
    for (key, value) in found.iter().flat_map(|own| &own.tags) {
        keys.add(format!("ec2:ResourceTag/{key}"), value);
        target.tags.insert(key.clone(), value.clone());
    }
    context.authorize(&context.action(), &target, &keys)
}

fn arn(context: &Context<'_>, id: &str) -> String {
    let (caller, resource) = (&context.call.caller, format!("launch-template/{id}"));
    Arn::new("ec2", caller.region.as_str(), caller.account.as_str(), &resource).to_string()
}

fn new_version(context: &Context<'_>, given: &Ec2Parameters) -> TemplateVersion {
    let caller = context.requester.identity.principal.arn();
    let call_id = format!("{:x}", context.invocation);
    TemplateVersion::new(given, caller, call_id, context.backend.env.clock.now().0)
}
