//! The table of routes of a REST service.

use std::fmt::Write;

use anyhow::{Context, Result, bail, ensure};

use crate::model::{MemberLocation, ShapeKind, ShapeMember};
use crate::service::ServiceDefinition;
use crate::types::list;

/// The constant `ROUTES`, with a row for each operation.
pub(crate) fn table(service: &ServiceDefinition) -> Result<String> {
    let mut out = "\npub(crate) const ROUTES: &[protocol::RestRoute] = &[\n".to_owned();
    for (name, operation) in &service.model.operations {
        let http = operation.http.as_ref().with_context(|| format!("{name} has no route"))?;
        let (method, path) = (&http.method, &http.request_uri);
        ensure!(!path.contains('+'), "{name}: the path {path} is not supported");
        writeln!(
            out,
            "    protocol::RestRoute {{
        operation: {name:?}, method: {method:?}, path: {path:?},
        status: {}, body_bytes_max: {:?},
        input: &[{}],
        output: &[{}],
    }},",
            http.response_code.unwrap_or(200),
            service.config.body_bytes_max.get(name),
            bindings(service, &operation.input).context(name.clone())?,
            bindings(service, &operation.output).context(name.clone())?,
        )?;
    }
    Ok(out + "];\n")
}

/// The members of an input or output that are in neither the path nor the JSON object.
fn bindings(service: &ServiceDefinition, root: &Option<ShapeMember>) -> Result<String> {
    let Some(shape) = root.as_ref().map(|root| service.shape(&root.shape)) else {
        return Ok(String::new());
    };
    let mut rows = Vec::new();
    for (name, member) in &shape.members {
        let own = member.location_name.as_ref().unwrap_or(name);
        let is_payload = shape.payload.as_ref() == Some(name);
        let kind = service.shape(&member.shape).kind;
        let place = match member.location {
            None if is_payload => "Payload".to_owned(),
            None => continue,
            Some(MemberLocation::Uri) if own == name && kind == ShapeKind::String => continue,
            Some(MemberLocation::Uri) => {
                bail!("{name}: a label must be a string of the member's name")
            }
            Some(MemberLocation::Querystring) => format!("Query({own:?})"),
            Some(MemberLocation::Header) => format!("Header({:?})", own.to_ascii_lowercase()),
            Some(MemberLocation::StatusCode) => "Status".to_owned(),
        };
        let kind = match (kind, is_payload) {
            (ShapeKind::Blob, true) | (ShapeKind::String, false) => "Text",
            (ShapeKind::Integer | ShapeKind::Long, false) => "Integer",
            (ShapeKind::Boolean, false) => "Boolean",
            (ShapeKind::List, false) if member.location == Some(MemberLocation::Querystring) => {
                "TextList"
            }
            _ => bail!("{name}: its type is not supported outside the JSON object"),
        };
        rows.push(format!(
            "protocol::MemberBinding {{ member: {name:?}, place: protocol::BindingLocation::{place}, \
             kind: protocol::BoundType::{kind} }}"
        ));
    }
    Ok(list(rows))
}
