//! The table of operations, with the rows that the query protocol needs for lists and maps.

use std::collections::BTreeMap;
use std::fmt::Write;

use anyhow::{Context, Result, ensure};

use crate::model::{ModelOperation, ShapeKind, ShapeMember};
use crate::service::ServiceDefinition;
use crate::types::list;

/// The call of `operations!`, with a row for each operation.
pub(crate) fn table(service: &ServiceDefinition) -> Result<String> {
    let mut out = "\nprotocol::operations! {\n".to_owned();
    for (name, operation) in &service.model.operations {
        let on_resource = service.is_on_resource(name, operation);
        let has_result = operation.output.is_some();
        let members = service.query_table(operation).context(name.clone())?;
        let row = format!("on_resource: {on_resource}, has_result: {has_result}");
        writeln!(out, "    {name} {{ {row}, members: &[{members}] }}")?;
    }
    Ok(out + "}\n")
}

impl ServiceDefinition {
    /// Whether a form may be sent to the URL of the operation's resource.
    fn is_on_resource(&self, name: &str, operation: &ModelOperation) -> bool {
        let input = operation.input.iter().map(|input| self.shape(&input.shape));
        let mut members = input.flat_map(|shape| &shape.members);
        members.any(|(member, _)| self.config.resource_member.as_ref() == Some(member))
            || self.config.also_on_resource.iter().any(|other| other == name)
    }

    /// The rows that tell the query protocol how an operation's lists and maps are written.
    /// A name can be a list in the request and a map in the response, and then has two rows.
    fn query_table(&self, operation: &ModelOperation) -> Result<String> {
        let request = self.query_members(&operation.input)?;
        let mut response = self.query_members(&operation.output)?;
        response.retain(|name, row| request.get(name) != Some(row));
        Ok(list(request.into_values().chain(response.into_values())))
    }

    fn query_members(&self, root: &Option<ShapeMember>) -> Result<BTreeMap<String, String>> {
        let mut rows = BTreeMap::new();
        for structure in self.reach(root, |_, _| true) {
            for (name, member) in &self.shape(&structure).members {
                if let Some((name, row)) = self.query_row(name, member)? {
                    let other = rows.insert(name.to_owned(), row.clone());
                    ensure!(other.is_none_or(|other| other == row), "{name} has two layouts");
                }
            }
        }
        Ok(rows)
    }

    /// A member's name on the wire and its row, if it needs one.
    fn query_row<'a>(
        &self,
        name: &'a str,
        member: &'a ShapeMember,
    ) -> Result<Option<(&'a str, String)>> {
        if self.config.flattened_lists.contains(&member.shape) {
            let item = self.shape(&member.shape).member.as_ref();
            let item = &item.with_context(|| format!("{} is not a list", member.shape))?.shape;
            return Ok(Some((
                name,
                format!("protocol::CollectionMember::list({name:?}, {item:?})"),
            )));
        }
        if !self.speaks_query() {
            return Ok(None);
        }
        let name = self.wire_name(name, member)?;
        Ok(self.query_member(name, member)?.map(|row| (name, row)))
    }

    fn query_member(&self, name: &str, member: &ShapeMember) -> Result<Option<String>> {
        let shape = self.shape(&member.shape);
        let is_collection =
            |name: &str| matches!(self.shape(name).kind, ShapeKind::List | ShapeKind::Map);
        if !is_collection(&member.shape) {
            return Ok(None);
        }
        ensure!(!shape.children().any(is_collection), "{name}: forms cannot nest collections");
        let named = |part: &Option<ShapeMember>, default: &str| {
            let own = part.as_ref().and_then(|part| part.location_name.clone());
            own.unwrap_or(default.to_owned())
        };
        let (key, value) = (named(&shape.key, "key"), named(&shape.value, "value"));
        let item = |default| named(&shape.member, default);
        let row = match (shape.kind, shape.flattened || member.flattened) {
            (ShapeKind::List, true) => format!("::list({name:?}, {:?})", item(name)),
            (ShapeKind::List, false) if item("member") == "member" => {
                format!("::wrapped_list({name:?})")
            }
            (ShapeKind::List, false) => {
                let flat = format!("protocol::CollectionMember::list({name:?}, {:?})", item(name));
                format!(" {{ wrapped: true, ..{flat} }}")
            }
            (_, true) => format!("::map({name:?}, {name:?}, {key:?}, {value:?})"),
            (_, false) => format!("::wrapped_map({name:?}, {key:?}, {value:?})"),
        };
        Ok(Some(format!("protocol::CollectionMember{row}")))
    }

    /// A member's name on the wire. A struct has only one, whatever the protocol.
    pub(crate) fn wire_name<'a>(&self, name: &'a str, member: &'a ShapeMember) -> Result<&'a str> {
        let is_query_only = self.model.metadata.protocols == ["query"];
        // The names of headers and query parameters are in the routes.
        let own = member.location_name.as_deref().filter(|_| member.location.is_none());
        let own = own.unwrap_or(name);
        ensure!(own == name || is_query_only, "{name} has another name in each protocol");
        Ok(own)
    }
}
