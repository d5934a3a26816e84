//! A service of two operations that every protocol serves, declared as real ones are.

use std::collections::BTreeMap;

use api::arn::Arn;
use api::error::{ApiError, ErrorSpec, missing_parameter};
use api::protocol::{
    self, BindingLocation, BoundType, Codec, CollectionMember, MemberBinding, OperationSpec,
    RestRoute, ServiceEntry, ServiceSpec,
};
use api::sigv4::Caller;
use api::timestamp::Timestamp;
use api::types::Blob;
use serde::{Deserialize, Serialize};

/// The table that has nothing but this service.
pub(crate) static SERVICES: &[ServiceEntry<Operation>] = &[ServiceEntry {
    service: ServiceSpec {
        title: "Test Notes",
        signing_name: "notes",
        target_prefix: "Notes_20260101",
        version: "2026-01-01",
        protocols: &[
            Codec::AwsJson11,
            Codec::AwsJson10,
            Codec::Cbor,
            Codec::Query,
            Codec::RestJson,
        ],
        json_namespace: "org.example.notes",
        query_compatible: false,
        xml_namespace: "http://notes.example.org/",
        xml_errors_have_detail: true,
        members: &[CollectionMember::map("Labels", "Label", "Key", "Value")],
        query_json_names: &[],
        resource_member: None,
        takes_gzip: false,
        omits_empty_output: false,
        throttled: api::error::throttling,
        invalid: &api::error::INVALID_PARAMETER_VALUE,
        denied: None,
        auth_error: None,
        clock_skew_minutes: 15,
        routes: &[
            RestRoute {
                operation: "PutNote",
                method: "PUT",
                path: "/2026-01-01/notes/{Name}",
                status: 201,
                body_bytes_max: None,
                output: &[],
                input: &[],
            },
            RestRoute {
                operation: "GetNote",
                method: "GET",
                path: "/2026-01-01/notes/{Name}",
                status: 200,
                body_bytes_max: None,
                output: &[],
                input: &[
                    MemberBinding {
                        member: "Edition",
                        place: BindingLocation::Query("edition"),
                        kind: BoundType::Integer,
                    },
                    MemberBinding {
                        member: "Draft",
                        place: BindingLocation::Header("x-notes-draft"),
                        kind: BoundType::Boolean,
                    },
                ],
            },
        ],
    },
    operation: |name| match name {
        "PutNote" => Some(Operation::PutNote),
        "GetNote" => Some(Operation::GetNote),
        _ => None,
    },
}];

pub(crate) static NO_SUCH_NOTE: ErrorSpec = ErrorSpec::sender("NoSuchNote").query_status(404);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operation {
    PutNote,
    GetNote,
}

impl protocol::ServiceOperation for Operation {
    fn spec(self) -> &'static OperationSpec {
        static PUT: OperationSpec = operation("PutNote");
        static GET: OperationSpec = operation("GetNote");
        match self {
            Operation::PutNote => &PUT,
            Operation::GetNote => &GET,
        }
    }
}

const fn operation(name: &'static str) -> OperationSpec {
    OperationSpec { name, on_resource: false, has_result: true, members: &[] }
}

/// The input of `PutNote`, and the output of both.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct TestNote {
    pub(crate) name: String,
    pub(crate) content: Blob,
    pub(crate) written: Timestamp,
    pub(crate) labels: BTreeMap<String, String>,
}

impl protocol::OperationInput for TestNote {
    type Wire = TestNote;

    fn check(note: TestNote, _: &Caller) -> Result<TestNote, ApiError> {
        Ok(note)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// The input of `GetNote`.
#[derive(Debug, Deserialize, PartialEq)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct GetNoteInput {
    pub(crate) name: Option<String>,
    pub(crate) edition: Option<i64>,
    pub(crate) draft: Option<bool>,
}

impl protocol::OperationInput for GetNoteInput {
    type Wire = GetNoteInput;

    fn check(wanted: GetNoteInput, _: &Caller) -> Result<GetNoteInput, ApiError> {
        let has_name = wanted.name.is_some();
        has_name.then_some(wanted).ok_or_else(|| missing_parameter("Name"))
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}
