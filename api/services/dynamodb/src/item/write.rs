//! The effect of a write on an item.

use api_wire::error::ApiError;

use crate::errors::{self, invalid_parameters};
use crate::expression::condition::Condition;
use crate::expression::projection::project;
use crate::expression::update::Update;
use crate::table::{Keys, TableSettings};
use crate::value::Item;

/// A write of one item.
#[derive(Clone, Debug, PartialEq)]
pub struct Write {
    /// The action.
    pub action: Action,
    /// The condition that the item must satisfy.
    pub condition: Option<Condition>,
    /// Whether to return the item if the condition fails.
    pub shows_item: bool,
}

/// The action of a write.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Replaces the item with this one.
    Put(Item),
    /// Updates or creates the item with this key.
    Update(Item, Update),
    /// Deletes the item with this key.
    Delete(Item),
    /// Only checks the item with this key.
    Check(Item),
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

impl Write {
    /// Checks and returns the item's key.
    ///
    /// # Errors
    /// If it does not fit the table.
    pub fn key(&self, keys: &Keys) -> Result<Item, ApiError> {
        match &self.action {
            Action::Put(item) => keys.check_item(item),
            Action::Update(key, _) | Action::Delete(key) | Action::Check(key) => {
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
        before: Option<&Item>,
    ) -> Result<Option<Item>, ApiError> {
        let condition = self.condition.as_ref();
        if condition.is_some_and(|condition| !condition.holds(before.unwrap_or(&Item::new()))) {
            return Err(errors::condition_failed(before.filter(|_| self.shows_item)));
        }
        let after = match &self.action {
            Action::Put(item) => item.clone(),
            Action::Update(key, update) => {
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
            Action::Delete(_) => return Ok(None),
            Action::Check(_) => return Ok(before.cloned()),
        };
        settings.check_item(&after)?;
        Ok(Some(after))
    }

    /// The attributes that the caller wants to see. None if there are none.
    pub fn answer(
        &self,
        values: ReturnValues,
        before: Option<&Item>,
        after: Option<&Item>,
    ) -> Option<Item> {
        let updated = |item: Option<&Item>| match &self.action {
            Action::Update(_, update) => item.map(|item| project(item, update.paths())),
            _ => None,
        };
        let answer = match values {
            ReturnValues::None => None,
            ReturnValues::AllOld => before.cloned(),
            ReturnValues::AllNew => after.cloned(),
            ReturnValues::UpdatedOld => updated(before),
            ReturnValues::UpdatedNew => updated(after),
        };
        answer.filter(|item| !item.is_empty())
    }
}
