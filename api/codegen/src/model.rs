//! A service model in botocore's format. Only the fields declared here survive an import.

use std::collections::BTreeMap;
use std::fmt;

use anyhow::ensure;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Number, Value};

#[derive(Deserialize)]
pub(crate) struct ServiceModel {
    pub(crate) metadata: ModelMetadata,
    pub(crate) operations: BTreeMap<String, ModelOperation>,
    pub(crate) shapes: BTreeMap<String, Shape>,
}

/// Operations and shapes that AWS does not have.
#[derive(Deserialize)]
pub(crate) struct ModelExtension {
    operations: BTreeMap<String, ModelOperation>,
    shapes: BTreeMap<String, Shape>,
}

#[derive(Deserialize, Serialize)]
pub(crate) struct ModelMetadata {
    /// The service and the version of its API, such as `kinesis-2013-12-02`.
    pub(crate) uid: String,
    pub(crate) protocols: Vec<String>,
}

#[derive(Deserialize, Serialize)]
pub(crate) struct ModelOperation {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) http: Option<HttpTrait>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) input: Option<ShapeMember>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) output: Option<ShapeMember>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) errors: Vec<ShapeMember>,
}

/// The route of a REST operation.
#[derive(Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct HttpTrait {
    pub(crate) method: String,
    pub(crate) request_uri: String,
    pub(crate) response_code: Option<u16>,
}

/// Where a member of a REST operation travels, if not in the body.
#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum MemberLocation {
    Uri,
    Querystring,
    Header,
    StatusCode,
}

#[derive(Clone, Copy, Default, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum ShapeKind {
    #[default]
    Structure,
    List,
    Map,
    String,
    Blob,
    Boolean,
    Integer,
    Long,
    Float,
    Double,
    Timestamp,
}

#[derive(Default, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Shape {
    #[serde(rename = "type")]
    pub(crate) kind: ShapeKind,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) required: Vec<String>,
    /// In the model's order, which is the order on the wire.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[serde(serialize_with = "write_members", deserialize_with = "read_members")]
    pub(crate) members: Vec<(String, ShapeMember)>,
    /// The member that is the whole body in REST.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) payload: Option<String>,
    /// The items of a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) member: Option<ShapeMember>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) key: Option<ShapeMember>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) value: Option<ShapeMember>,
    #[serde(rename = "enum", skip_serializing_if = "Vec::is_empty")]
    pub(crate) values: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) min: Option<Number>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) max: Option<Number>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) pattern: Option<String>,
    /// The code and the status of an error in the query protocol.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) error: Option<QueryError>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) timestamp_format: Option<String>,
    #[serde(skip_serializing_if = "is_false")]
    pub(crate) flattened: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(crate) sensitive: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(crate) exception: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(crate) fault: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(crate) event: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(crate) eventstream: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(crate) document: bool,
}

/// A reference to a shape.
#[derive(Clone, Default, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct ShapeMember {
    pub(crate) shape: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) location: Option<MemberLocation>,
    /// Its name in forms, in XML or at its location, if that differs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) location_name: Option<String>,
    #[serde(skip_serializing_if = "is_false")]
    pub(crate) flattened: bool,
}

#[derive(Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct QueryError {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) code: Option<String>,
    pub(crate) http_status_code: u16,
}

impl ServiceModel {
    pub(crate) fn is_rest(&self) -> bool {
        self.metadata.protocols == ["rest-json"]
    }

    pub(crate) fn extend(&mut self, extension: ModelExtension) -> anyhow::Result<()> {
        for (name, operation) in extension.operations {
            let old = self.operations.insert(name.clone(), operation);
            ensure!(old.is_none(), "the model already has an operation {name}");
        }
        for (name, shape) in extension.shapes {
            let old = self.shapes.insert(name.clone(), shape);
            ensure!(old.is_none(), "the model already has a shape {name}");
        }
        Ok(())
    }

    /// Adds another model of the same service. If both have a shape, this model's is kept.
    pub(crate) fn merge(&mut self, other: ServiceModel) {
        self.operations.extend(other.operations);
        for (name, shape) in other.shapes {
            self.shapes.entry(name).or_insert(shape);
        }
    }

    /// Drops all other operations, and the shapes that only they need.
    pub(crate) fn keep_only(&mut self, operations: &[String]) {
        self.operations.retain(|name, _| operations.contains(name));
        let all = self.operations.values();
        let roots = all.flat_map(|o| o.input.iter().chain(&o.output).chain(&o.errors));
        let mut left = Vec::from_iter(roots.map(|root| root.shape.clone()));
        let mut others = std::mem::take(&mut self.shapes);
        while let Some(name) = left.pop() {
            if let Some(shape) = others.remove(&name) {
                left.extend(shape.children().map(str::to_owned));
                self.shapes.insert(name, shape);
            }
        }
    }

    /// The model with one operation or shape on each line, so that an update has a readable diff.
    pub(crate) fn to_json(&self) -> serde_json::Result<String> {
        Ok(format!(
            "{{\n\"metadata\": {},\n\"operations\": {{\n{}\n}},\n\"shapes\": {{\n{}\n}}\n}}\n",
            serde_json::to_string(&self.metadata)?,
            lines(&self.operations)?,
            lines(&self.shapes)?,
        ))
    }
}

impl Shape {
    /// The shapes directly inside this one.
    pub(crate) fn children(&self) -> impl Iterator<Item = &str> {
        let members = self.members.iter().map(|(_, member)| member);
        let all = members.chain(&self.member).chain(&self.key).chain(&self.value);
        all.map(|member| member.shape.as_str())
    }

    pub(crate) fn requires(&self, member: &str) -> bool {
        self.required.iter().any(|name| name == member)
    }
}

fn lines<T: Serialize>(map: &BTreeMap<String, T>) -> serde_json::Result<String> {
    let line = |(name, value): (&String, &T)| {
        let name = Value::from(name.as_str());
        Ok(format!("  {name}: {}", serde_json::to_string(value)?))
    };
    let lines: serde_json::Result<Vec<String>> = map.iter().map(line).collect();
    Ok(lines?.join(",\n"))
}

fn is_false(flag: &bool) -> bool {
    !flag
}

fn write_members<S: Serializer>(
    members: &[(String, ShapeMember)],
    to: S,
) -> Result<S::Ok, S::Error> {
    to.collect_map(members.iter().map(|(name, member)| (name, member)))
}

fn read_members<'de, D: Deserializer<'de>>(
    from: D,
) -> Result<Vec<(String, ShapeMember)>, D::Error> {
    struct InOrder;
    impl<'de> Visitor<'de> for InOrder {
        type Value = Vec<(String, ShapeMember)>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("the members of a structure")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
            std::iter::from_fn(|| map.next_entry().transpose()).collect()
        }
    }
    from.deserialize_map(InOrder)
}
