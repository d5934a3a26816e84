//! What a write does to an item.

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
    /// What it does.
    pub action: Action,
    /// What the item must be for it.
    pub condition: Option<Condition>,
    /// Whether the caller wants to see an item that is not so.
    pub shows_item: bool,
}

/// What becomes of an item.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// It is this one.
    Put(Item),
    /// The item of this key changes, or comes.
    Update(Item, Update),
    /// The item of this key goes.
    Delete(Item),
    /// The item of this key stays.
    Check(Item),
}

/// Which attributes a write answers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReturnValues {
    /// None.
    #[default]
    None,
    /// The item from before.
    AllOld,
    /// What was updated, from before.
    UpdatedOld,
    /// The item as it is now.
    AllNew,
    /// What was updated, as it is now.
    UpdatedNew,
}

impl Write {
    /// Checks the key of the item, and gives it.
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
