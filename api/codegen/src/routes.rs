//! The table of routes of a REST service.

use std::fmt::Write;

use anyhow::{Context, Result, bail, ensure};

use crate::model::{Kind, Location, Member};
use crate::service::Service;
use crate::types::list;

/// The constant `ROUTES`, with a row for each operation.
pub(crate) fn table(service: &Service) -> Result<String> {
    let mut out = "\npub(crate) const ROUTES: &[protocol::Route] = &[\n".to_owned();
    for (name, operation) in &service.model.operations {
        let http = operation.http.as_ref().with_context(|| format!("{name} has no route"))?;
        let (method, path) = (&http.method, &http.request_uri);
        ensure!(!path.contains('+'), "{name}: the path {path} is not supported");
        writeln!(
            out,
            "    protocol::Route {{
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
fn bindings(service: &Service, root: &Option<Member>) -> Result<String> {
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
            Some(Location::Uri) if own == name && kind == Kind::String => continue,
            Some(Location::Uri) => bail!("{name}: a label must be a string of the member's name"),
            Some(Location::Querystring) => format!("Query({own:?})"),
            Some(Location::Header) => format!("Header({:?})", own.to_ascii_lowercase()),
            Some(Location::StatusCode) => "Status".to_owned(),
        };
        let kind = match (kind, is_payload) {
            (Kind::Blob, true) | (Kind::String, false) => "Text",
            (Kind::Integer | Kind::Long, false) => "Integer",
            (Kind::Boolean, false) => "Boolean",
            (Kind::List, false) if member.location == Some(Location::Querystring) => "TextList",
            _ => bail!("{name}: its type is not supported outside the JSON object"),
        };
        rows.push(format!(
            "protocol::Binding {{ member: {name:?}, place: protocol::Place::{place}, \
             kind: protocol::BoundType::{kind} }}"
        ));
    }
    Ok(list(rows))
}
