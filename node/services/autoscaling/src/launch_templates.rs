//! The records of the templates that callers create with EC2's operations.

use std::collections::BTreeMap;

use api_ec2::LaunchTemplate;
use node_shared::records::{RecordTransaction, RecordType};
use serde::{Deserialize, Serialize};

use crate::Result;

/// A template, under its id.
#[derive(Serialize, Deserialize)]
pub(crate) struct StoredTemplate(pub(crate) LaunchTemplate);

impl RecordType for StoredTemplate {
    const TABLE: u8 = 18;
    const IS_WORK: bool = false;
}

/// The name of each template by its id, under the empty name.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct TemplateNames(pub(crate) BTreeMap<String, String>);

impl RecordType for TemplateNames {
    const TABLE: u8 = 19;
    const IS_WORK: bool = false;
}

pub(crate) async fn names(transaction: &RecordTransaction) -> Result<TemplateNames> {
    Ok(transaction.get("").await?.unwrap_or_default())
}

pub(crate) async fn by_id(
    transaction: &RecordTransaction,
    id: &str,
) -> Result<Option<LaunchTemplate>> {
    Ok(transaction.get(id).await?.map(|StoredTemplate(template)| template))
}

pub(crate) async fn by_name(
    transaction: &RecordTransaction,
    name: &str,
) -> Result<Option<LaunchTemplate>> {
    let found = names(transaction).await?.0.into_iter().find(|(_, own)| own == name);
    match found {
        Some((id, _)) => by_id(transaction, &id).await,
        None => Ok(None),
    }
}

pub(crate) async fn save(transaction: &RecordTransaction, template: LaunchTemplate) -> Result<()> {
    let record = StoredTemplate(template);
    transaction.put(&record.0.id, &record).await
}
