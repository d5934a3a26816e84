//! The effect of a write on an item.

use api_wire::error::ApiError;

use crate::errors::{self, invalid_parameters};
use crate::expression::condition::ItemCondition;
use crate::expression::projection::project;
use crate::expression::update::UpdateExpression;
use crate::table::{KeyAttributes, TableSettings};
use crate::value::ItemAttributes;

/// A write of one item.
#[derive(Clone, Debug, PartialEq)]
pub struct ConditionalWrite {
    /// The action.
    pub action: ItemAction,
    /// The condition that the item must satisfy.
    pub condition: Option<ItemCondition>,
    /// Whether to return the item if the condition fails.
    pub shows_item: bool,
}

/// The action of a write.
#[derive(Clone, Debug, PartialEq)]
pub enum ItemAction {
    /// Replaces the item with this one.
    Put(ItemAttributes),
    /// Updates or creates the item with this key.
    Update(ItemAttributes, UpdateExpression),
    /// Deletes the item with this key.
    Delete(ItemAttributes),
    /// Only checks the item with this key.
    Check(ItemAttributes),
}

/// The attributes that a write returns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReturnValues {
    /// None.
    #[default]
    None,
    /// The item before the write.
    AllOld,
    /// The old values of the updated attributes.
    UpdatedOld,
    /// The item after the write.
    AllNew,
    /// The new values of the updated attributes.
    UpdatedNew,
}

impl ConditionalWrite {
    /// Checks and returns the item's key.
    ///
    /// # Errors
    /// If it does not fit the table.
    pub fn key(&self, keys: &KeyAttributes) -> Result<ItemAttributes, ApiError> {
        match &self.action {
            ItemAction::Put(item) => keys.check_item(item),
            ItemAction::Update(key, _) | ItemAction::Delete(key) | ItemAction::Check(key) => {
                keys.check_key(key)?;
                Ok(key.clone())
            }
        }
    }

    /// The item after the write. None if the write deletes it.
    ///
    /// # Errors
    /// If the condition does not hold, or the item would not fit the table.
    pub fn apply(
        &self,
        settings: &TableSettings,
        before: Option<&ItemAttributes>,
    ) -> Result<Option<ItemAttributes>, ApiError> {
        let condition = self.condition.as_ref();
        if condition
            .is_some_and(|condition| !condition.holds(before.unwrap_or(&ItemAttributes::new())))
        {
            return Err(errors::condition_failed(before.filter(|_| self.shows_item)));
        }
        let after = match &self.action {
            ItemAction::Put(item) => item.clone(),
            ItemAction::Update(key, update) => {
                let keys = settings.keys()?;
                let mut names = keys.names();
                if let Some(name) = names.find(|name| update.paths().any(|path| path.root == *name))
                {
                    return Err(invalid_parameters(format!(
                        "Cannot update attribute {name}. This attribute is part of the key"
                    )));
                }
                update.apply(before.unwrap_or(key))?
            }
            ItemAction::Delete(_) => return Ok(None),
            ItemAction::Check(_) => return Ok(before.cloned()),
        };
        settings.check_item(&after)?;
        Ok(Some(after))
    }

    /// The attributes that the caller wants to see. None if there are none.
    pub fn returned_attributes(
        &self,
        values: ReturnValues,
        before: Option<&ItemAttributes>,
        after: Option<&ItemAttributes>,
    ) -> Option<ItemAttributes> {
        let updated = |item: Option<&ItemAttributes>| match &self.action {
            ItemAction::Update(_, update) => item.map(|item| project(item, update.paths())),
            _ => None,
        };
        let returned_attributes = match values {
            ReturnValues::None => None,
            ReturnValues::AllOld => before.cloned(),
            ReturnValues::AllNew => after.cloned(),
            ReturnValues::UpdatedOld => updated(before),
            ReturnValues::UpdatedNew => updated(after),
        };
        returned_attributes.filter(|item| !item.is_empty())
    }
}
