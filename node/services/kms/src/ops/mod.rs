//! The handlers, and what they share: finding a key, changing it, and pages.

use api_kms::{KeyName, KeyRef, errors, specs};
use api_wire::arn::Arn;
use api_wire::error::{self, ApiError};
use api_wire::page::{self, ListIdentity};
use api_wire::timestamp::Timestamp;
use node_core::keys::KeyError;
use node_core::service::update::{AttributeStrings, set_attributes};
use raft::command::catalog::ResourceRecord;
use raft::types::Millis;

use crate::KmsService;
use crate::key::KmsKey;
use crate::store::StoredKey;

mod aliases;
mod crypto;
mod grants;
mod keys;
mod permissions;
mod policies;
mod rotation;
mod tags;

use {aliases::*, crypto::*, grants::*, keys::*, policies::*, rotation::*, tags::*};

api_kms::with_handlers!(node_core::handlers! {
    KmsService serves api_kms;
});

type Context<'a> = node_core::service::HandlerContext<'a, KmsService>;
type Result<T> = std::result::Result<T, ApiError>;

/// The items of a page, unless the caller sets `Limit`.
const PAGE_ITEMS: u32 = 100;

/// Reads a `KeyId` that may be an alias.
fn key_ref<'a>(context: &'a Context<'_>, id: &'a str) -> Result<KeyRef<'a>> {
    let caller = &context.call.caller;
    let name = KeyRef::parse(caller.account.as_str(), caller.region.as_str(), id);
    let message = match name {
        Some(KeyRef { name: KeyName::Id(own), .. }) if !is_key_id(own) => {
            format!("Invalid keyId '{own}'")
        }
        Some(name) => return Ok(name),
        None => {
            let region = Arn::parse(id).map(|arn| arn.region);
            let other = region.filter(|region| !["", caller.region.as_str()].contains(region));
            format!("Invalid arn {}", other.unwrap_or(id))
        }
    };
    Err(ApiError::new(&specs::NOT_FOUND, message))
}

/// Whether it is a UUID with hyphens, or has the form of a multi-Region key's id.
fn is_key_id(id: &str) -> bool {
    let (digits, length) = id.strip_prefix("mrk-").map_or((id, 36), |digits| (digits, 32));
    digits.len() == length && uuid::Uuid::try_parse(digits).is_ok()
}

/// Reads a `KeyId` of an operation that accepts no alias.
fn key_id<'a>(context: &'a Context<'_>, id: &'a str) -> Result<KeyRef<'a>> {
    let (name, message) =
        (key_ref(context, id)?, "Key Aliases are not supported for this operation.");
    match name.name {
        KeyName::Id(_) => Ok(name),
        KeyName::Alias(_) => Err(ApiError::new(&specs::INVALID_ARN, message)),
    }
}

/// A key by its id or ARN, with all changes that were acknowledged before the call.
async fn current(context: &Context<'_>, id: &str) -> Result<StoredKey> {
    context.catch_up().await?;
    context.service.store.find(key_id(context, id)?).map_err(key_error)
}

/// Like [`current`], but rejects AWS managed keys, whatever the mode is.
async fn changeable(context: &Context<'_>, id: &str) -> Result<StoredKey> {
    context.catch_up().await?;
    changeable_here(context, id)
}

/// Like [`changeable`], but does not catch up with the catalog.
fn changeable_here(context: &Context<'_>, id: &str) -> Result<StoredKey> {
    let key = context.service.store.find(key_id(context, id)?).map_err(key_error)?;
    if key.is_managed {
        let message = format!("{} is an AWS managed key, and cannot be changed.", key.arn());
        return Err(ApiError::new(&specs::UNSUPPORTED_OPERATION, message));
    }
    Ok(key)
}

/// Changes a key atomically, and returns its record as this call left it.
async fn update(
    context: &Context<'_>,
    id: &str,
    change: &(dyn Fn(&KmsKey) -> Result<AttributeStrings> + Sync),
) -> Result<ResourceRecord> {
    let plan = || async {
        let key = changeable_here(context, id)?;
        Ok(Some(set_attributes(&key.record, change(&key)?)))
    };
    // If the key is deleted meanwhile, the SDK's retry gets the error that names it.
    context.update_catalog(plan, |_| error::service_unavailable()).await
}

fn key_error(error: KeyError) -> ApiError {
    let spec = match error {
        KeyError::NotFound(arn) if arn.contains(":alias/") => {
            return errors::not_found("Alias", &arn);
        }
        KeyError::NotFound(_) => &specs::NOT_FOUND,
        KeyError::Disabled(_) => &specs::DISABLED,
        KeyError::PendingDeletion(_) => &specs::KMS_INVALID_STATE,
        KeyError::InvalidCiphertext(_) => return errors::invalid_ciphertext(),
        KeyError::Unavailable(_) => &specs::KEY_UNAVAILABLE,
        KeyError::Denied(message) => return api_kms::SERVICE.unauthorized(message),
    };
    ApiError::new(spec, error.to_string())
}

/// The cluster's time. A node with a wrong clock must not shorten a waiting period.
fn now(context: &Context<'_>) -> Result<Millis> {
    let catalog = &context.backend.catalog;
    catalog.group().knows_time().then(|| catalog.time()).ok_or_else(error::service_unavailable)
}

fn date(time: Millis) -> Option<Timestamp> {
    Timestamp::from_millis(time.0)
}

/// The part of a list that a request asks for.
struct Page {
    list: ListIdentity,
    /// The last name of the previous page, or empty.
    after: String,
    size: usize,
}

impl Page {
    fn of(context: &Context<'_>, marker: Option<String>, limit: Option<u32>) -> Result<Page> {
        let list = ListIdentity::of(&[context.call.operation.0.name]);
        let after = marker.map_or(Ok(String::new()), |marker| list.open(&marker));
        let after = after.map_err(|_| ApiError::new(&specs::INVALID_MARKER, "Invalid marker"))?;
        Ok(Page { list, after, size: limit.unwrap_or(PAGE_ITEMS) as usize })
    }

    /// The page's items and the next marker, from items in the order of their names.
    fn take<N: AsRef<str>, T>(
        &self,
        items: impl IntoIterator<Item = (N, T)>,
    ) -> (Vec<T>, Option<String>) {
        let rest = items.into_iter().filter(|(name, _)| name.as_ref() > self.after.as_str());
        let (page, has_more) = page::take(rest, self.size);
        let marker =
            page.last().filter(|_| has_more).map(|(name, _)| self.list.token(name.as_ref()));
        (page.into_iter().map(|(_, item)| item).collect(), marker)
    }
}
