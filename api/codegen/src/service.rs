//! A model with the overrides of its `operations.toml`, and the shapes that its operations need.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::Number;

use crate::model::{ServiceModel, Shape, ShapeKind, ShapeMember};

/// The contents of `operations.toml`. `README.md` explains each key.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct GeneratorConfig {
    pub(crate) operations: BTreeMap<String, ResourceScope>,
    #[serde(default)]
    pub(crate) body_bytes_max: BTreeMap<String, usize>,
    pub(crate) region_pattern: Option<String>,
    pub(crate) violation_spec: Option<String>,
    #[serde(default)]
    pub(crate) handwritten_validation: bool,
    #[serde(default)]
    pub(crate) handwritten_errors: bool,
    #[serde(default)]
    handwritten_inputs: Vec<String>,
    #[serde(default)]
    handwritten_outputs: Vec<String>,
    #[serde(default)]
    pub(crate) flattened_lists: Vec<String>,
    pub(crate) resource_member: Option<String>,
    #[serde(default)]
    pub(crate) also_on_resource: Vec<String>,
    #[serde(default)]
    ignored_members: Vec<String>,
    #[serde(default)]
    opaque_shapes: Vec<String>,
    #[serde(default)]
    stored_shapes: Vec<String>,
    #[serde(default)]
    validated_last: Vec<String>,
    #[serde(default)]
    shapes: BTreeMap<String, ShapeOverride>,
}

/// What an access policy sees as the resource of an operation.
#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum ResourceScope {
    Account,
    Resource,
}

/// The direction in which a value travels.
#[derive(Clone, Copy)]
pub(crate) enum Side {
    Request,
    Response,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct ShapeOverride {
    pub(crate) rename: Option<String>,
    request_type: Option<String>,
    response_type: Option<String>,
    request_types: BTreeMap<String, String>,
    response_types: BTreeMap<String, String>,
    ignored: Vec<String>,
    pub(crate) defaulted: Vec<String>,
    pub(crate) omitted_if_empty: Vec<String>,
    pub(crate) matcher: Option<String>,
    validated_last: Option<Vec<String>>,
    #[serde(rename = "type")]
    kind: Option<ShapeKind>,
    #[serde(rename = "enum")]
    values: Option<Vec<String>>,
    required: Option<Vec<String>>,
    order: Vec<String>,
    pattern: Option<String>,
    min: Option<Number>,
    max: Option<Number>,
    sensitive: bool,
}

impl ShapeOverride {
    fn apply(&self, shape: &mut Shape) -> Result<()> {
        let typed = self.request_types.keys().chain(self.response_types.keys());
        let listed = self.ignored.iter().chain(&self.defaulted).chain(&self.omitted_if_empty);
        for name in typed.chain(listed) {
            ensure!(shape.members.iter().any(|(own, _)| own == name), "it has no member {name}");
        }
        shape.members.retain(|(name, _)| !self.ignored.contains(name));
        shape.kind = self.kind.unwrap_or(shape.kind);
        shape.values = self.values.as_ref().unwrap_or(&shape.values).clone();
        shape.required = self.required.as_ref().unwrap_or(&shape.required).clone();
        let place = |name: &String| self.order.iter().position(|other| other == name);
        shape.members.sort_by_key(|(name, _)| place(name).unwrap_or(usize::MAX));
        shape.pattern = self.pattern.clone().or(shape.pattern.take());
        shape.min = self.min.clone().or(shape.min.take());
        shape.max = self.max.clone().or(shape.max.take());
        shape.sensitive |= self.sensitive;
        Ok(())
    }

    /// Whether it changes how a request is decoded, which the generated validation cannot follow.
    fn changes_decoding(&self) -> bool {
        self.request_type.is_some() || !self.request_types.is_empty() || !self.defaulted.is_empty()
    }
}

pub(crate) struct ServiceDefinition {
    /// Has only the served operations, and each of them has an input.
    pub(crate) model: ServiceModel,
    pub(crate) config: GeneratorConfig,
    /// The shapes that occur in requests and have no `request_type` there.
    pub(crate) in_requests: BTreeSet<String>,
    /// The shapes that occur in responses and have no `response_type` there, and stored ones.
    pub(crate) in_responses: BTreeSet<String>,
}

impl ServiceDefinition {
    pub(crate) fn new(
        mut model: ServiceModel,
        config: GeneratorConfig,
    ) -> Result<ServiceDefinition> {
        ensure!(model.metadata.protocols != ["rest-xml"], "REST with XML is not supported");
        for (name, changes) in &config.shapes {
            let shape = model.shapes.get_mut(name);
            let shape = shape.with_context(|| format!("the model has no shape {name}"))?;
            changes.apply(shape).with_context(|| format!("shape {name}"))?;
            ensure!(
                config.handwritten_validation || !changes.changes_decoding(),
                "{name}: its overrides need `handwritten_validation`"
            );
        }
        for name in config.handwritten_inputs.iter().chain(&config.handwritten_outputs) {
            ensure!(config.operations.contains_key(name), "{name} is not a served operation");
        }
        for name in &config.opaque_shapes {
            let old = model.shapes.insert(name.clone(), Shape::default());
            old.with_context(|| format!("the model has no shape {name}"))?;
        }
        let stored = Vec::from_iter(
            config
                .stored_shapes
                .iter()
                .map(|name| ShapeMember { shape: name.clone(), ..ShapeMember::default() }),
        );
        for shape in model.shapes.values_mut() {
            shape.members.retain(|(name, _)| !config.ignored_members.contains(name));
        }
        model.operations.retain(|name, _| config.operations.contains_key(name));
        for name in config.operations.keys() {
            let operation = model.operations.get_mut(name);
            let operation =
                operation.with_context(|| format!("the model has no operation {name}"))?;
            let input = operation.input.get_or_insert_default();
            if input.shape.is_empty() {
                input.shape = format!("{name}Input");
                model.shapes.insert(input.shape.clone(), Shape::default());
            }
        }
        let mut service = ServiceDefinition {
            model,
            config,
            in_requests: BTreeSet::new(),
            in_responses: BTreeSet::new(),
        };
        service.in_requests = service.generated_shapes(Side::Request, &[]);
        service.in_responses = service.generated_shapes(Side::Response, &stored);
        for name in service.in_requests.union(&service.in_responses) {
            let shape = service.shape(name);
            ensure!(!shape.document, "{name}: documents are not supported");
            ensure!(shape.timestamp_format.is_none(), "{name}: timestampFormat is not supported");
        }
        Ok(service)
    }

    pub(crate) fn shape(&self, name: &str) -> &Shape {
        &self.model.shapes[name]
    }

    pub(crate) fn overrides(&self, shape: &str) -> Option<&ShapeOverride> {
        self.config.shapes.get(shape)
    }

    /// The input or the output of an operation, unless it has none or a hand-written one.
    pub(crate) fn generated_root(&self, name: &str, side: Side) -> Option<&ShapeMember> {
        let operation = &self.model.operations[name];
        let (root, handwritten) = match side {
            Side::Request => (&operation.input, &self.config.handwritten_inputs),
            Side::Response => (&operation.output, &self.config.handwritten_outputs),
        };
        root.as_ref().filter(|_| !handwritten.iter().any(|other| other == name))
    }

    /// The shapes that the operations and `extra` need on one side, without hand-written ones.
    fn generated_shapes(&self, side: Side, extra: &[ShapeMember]) -> BTreeSet<String> {
        let operations = self.model.operations.keys();
        let roots = operations.filter_map(|name| self.generated_root(name, side));
        self.reach(roots.chain(extra), |parent, child| {
            let members = &self.shape(parent).members;
            let mut uses = members.iter().filter(|(_, member)| member.shape == child);
            let is_needed = members.is_empty()
                || uses.any(|(field, _)| self.member_type(side, parent, field).is_none());
            is_needed
                && self.shape_type(side, parent, child).is_none()
                && !self.shape(child).exception
        })
    }

    /// The hand-written type of the shape `child` inside `parent`.
    pub(crate) fn shape_type(&self, side: Side, parent: &str, child: &str) -> Option<&str> {
        let own = self.overrides(child)?;
        match side {
            Side::Request => own.request_type.as_deref(),
            Side::Response => own.response_type.as_deref().filter(|_| !self.is_validated(parent)),
        }
    }

    /// The hand-written type of one member of `parent`. It takes precedence over its shape's.
    pub(crate) fn member_type(&self, side: Side, parent: &str, field: &str) -> Option<&str> {
        let own = self.overrides(parent)?;
        let rust = match side {
            Side::Request => own.request_types.get(field),
            Side::Response => own.response_types.get(field).filter(|_| !self.is_validated(parent)),
        };
        rust.map(String::as_str)
    }

    /// Whether a shape has generated validation. It then keeps the generated types in responses.
    pub(crate) fn is_validated(&self, name: &str) -> bool {
        !self.config.handwritten_validation && self.in_requests.contains(name)
    }

    pub(crate) fn speaks_query(&self) -> bool {
        self.model.metadata.protocols.iter().any(|name| name == "query")
    }

    /// The members of a structure in the order of their violations: by name, but for the last ones.
    pub(crate) fn validation_order(&self, structure: &str) -> Vec<&(String, ShapeMember)> {
        let own = self.overrides(structure).and_then(|own| own.validated_last.as_ref());
        let last = own.unwrap_or(&self.config.validated_last);
        let mut members: Vec<_> = self.shape(structure).members.iter().collect();
        members.sort_by_key(|(name, _)| (last.contains(name), name));
        members
    }

    /// The shapes that can be reached from `roots` over the edges that `follows` accepts.
    pub(crate) fn reach<'a>(
        &'a self,
        roots: impl IntoIterator<Item = &'a ShapeMember>,
        follows: impl Fn(&str, &str) -> bool,
    ) -> BTreeSet<String> {
        let mut left: Vec<&str> = roots.into_iter().map(|root| root.shape.as_str()).collect();
        let mut found = BTreeSet::new();
        while let Some(name) = left.pop() {
            if found.insert(name.to_owned()) {
                left.extend(self.shape(name).children().filter(|child| follows(name, child)));
            }
        }
        found
    }
}
