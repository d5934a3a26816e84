//! Tags of tables.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;

use crate::errors::invalid;
use crate::table::TableRef;
use crate::tags::{self, Tags};
use crate::{ListTagsOfResourceInput, TagResourceInput, UntagResourceInput};

/// New tags of a table.
#[derive(Debug)]
pub struct TagTable {
    pub table: TableRef,
    pub tags: Tags,
}

impl FromRequest for TagTable {
    type Request = TagResourceInput;

    fn parse(request: TagResourceInput, _: &Caller) -> Result<Self, ApiError> {
        let table = tags::resource(request.resource_arn)?;
        Ok(TagTable { table, tags: tags::check(request.tags)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// The tags to remove from a table.
#[derive(Debug)]
pub struct UntagTable {
    pub table: TableRef,
    pub tag_keys: Vec<String>,
}

impl FromRequest for UntagTable {
    type Request = UntagResourceInput;

    fn parse(request: UntagResourceInput, _: &Caller) -> Result<Self, ApiError> {
        Ok(UntagTable { table: tags::resource(request.resource_arn)?, tag_keys: request.tag_keys })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// The table whose tags are listed. There is only one page, because a table has few tags.
#[derive(Debug)]
pub struct ListTableTags {
    pub table: TableRef,
}

impl FromRequest for ListTableTags {
    type Request = ListTagsOfResourceInput;

    fn parse(request: ListTagsOfResourceInput, _: &Caller) -> Result<Self, ApiError> {
        if request.next_token.is_some_and(|token| !token.is_empty()) {
            return Err(invalid("The NextToken is not valid"));
        }
        Ok(ListTableTags { table: tags::resource(request.resource_arn)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}
