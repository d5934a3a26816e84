//! The wire types of `example-2026-01-01`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    DeleteAll { on_resource: false, has_result: false, members: &[] }
    Echo { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Aliases", "key", "value"), protocol::CollectionMember::list("Labels", "Label"), protocol::CollectionMember::wrapped_list("Replies")] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            DeleteAll => delete_all,
            Echo => echo,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static BROKEN_FAULT: ErrorSpec = ErrorSpec::sender("BrokenFault").receiver(500);
    pub static NO_SUCH_NOTE: ErrorSpec = ErrorSpec::sender("NoSuchNoteException").query_code("NoSuchNote").status(404);
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationError");
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteAllInput {
}

impl validation::Validate for DeleteAllInput {
    type Unchecked = unchecked::DeleteAllInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, PartialEq, Serialize)]
pub struct Note {
    #[serde(rename = "Type")]
    pub r#type: NoteType,
    #[serde(rename = "Count", skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    #[serde(rename = "Ratio", skip_serializing_if = "Option::is_none")]
    pub ratio: Option<f64>,
    #[serde(rename = "Pinned", skip_serializing_if = "Option::is_none")]
    pub pinned: Option<bool>,
    #[serde(rename = "Written", skip_serializing_if = "Option::is_none")]
    pub written: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Content", skip_serializing_if = "Option::is_none")]
    pub content: Option<api_wire::types::Blob>,
    #[serde(rename = "Password", skip_serializing_if = "Option::is_none")]
    pub password: Option<String>,
    #[serde(rename = "Labels", skip_serializing_if = "Option::is_none")]
    pub labels: Option<Vec<String>>,
    #[serde(rename = "Aliases", skip_serializing_if = "Option::is_none")]
    pub aliases: Option<std::collections::BTreeMap<NoteType, String>>,
    #[serde(rename = "Parent", skip_serializing_if = "Option::is_none")]
    pub parent: Option<Box<Note>>,
    #[serde(rename = "Replies", skip_serializing_if = "Option::is_none")]
    pub replies: Option<Vec<Note>>,
}

impl std::fmt::Debug for Note {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Note").finish_non_exhaustive()
    }
}

impl validation::Validate for Note {
    type Unchecked = unchecked::Note;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let aliases = violations.optional(at.member("aliases"), unchecked.aliases, &rules::LABEL_MAP);
        let content = violations.optional(at.member("content"), unchecked.content, &rules::CONTENT);
        let count = violations.optional(at.member("count"), unchecked.count, &rules::COUNT);
        let labels = violations.optional(at.member("labels"), unchecked.labels, &rules::LABEL_LIST);
        let parent = violations.optional(at.member("parent"), unchecked.parent, &validation::StructureRule::<Box<Note>>::RULE);
        let password = violations.optional(at.member("password").sensitive(), unchecked.password, &rules::PASSWORD);
        let pinned = violations.optional(at.member("pinned"), unchecked.pinned, &rules::FLAG);
        let ratio = violations.optional(at.member("ratio"), unchecked.ratio, &rules::RATIO);
        let replies = violations.optional(at.member("replies"), unchecked.replies, &rules::NOTE_LIST);
        let r#type = violations.required(at.member("type"), unchecked.r#type, &rules::NOTE_TYPE);
        let written = violations.optional(at.member("written"), unchecked.written, &rules::TIME);
        Some(Self { r#type: r#type?, count, ratio, pinned, written, content, password, labels, aliases, parent, replies })
    }
}

enumeration!(NoteType {
    PlainText = "PLAIN_TEXT",
    ValueSelf = "self",
});

impl validation::ValidatedRequest for DeleteAllInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteAllInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type EchoInput = Note;

pub type EchoOutput = Note;

impl validation::ValidatedRequest for Note {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for Note {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

/// Requests as they are decoded, before validation.
pub mod unchecked {
    use serde::Deserialize;

    #[derive(Default, Deserialize)]
    pub struct DeleteAllInput {
    }

    #[derive(Default, Deserialize)]
    pub struct Note {
        #[serde(rename = "Type")]
        pub r#type: Option<String>,
        #[serde(rename = "Count")]
        pub count: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Ratio")]
        pub ratio: Option<api_wire::number::WireFloat>,
        #[serde(rename = "Pinned")]
        pub pinned: Option<bool>,
        #[serde(rename = "Written")]
        pub written: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "Content")]
        pub content: Option<api_wire::types::Blob>,
        #[serde(rename = "Password")]
        pub password: Option<String>,
        #[serde(rename = "Labels")]
        pub labels: Option<Vec<String>>,
        #[serde(rename = "Aliases")]
        pub aliases: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "Parent")]
        pub parent: Option<Box<Note>>,
        #[serde(rename = "Replies")]
        pub replies: Option<Vec<Note>>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const CONTENT: BlobRule = BlobRule(0, 4);
    pub(super) const COUNT: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const FLAG: AnyRule<bool> = AnyRule::RULE;
    pub(super) const LABEL: TextRule = TextRule::new(1, 3).pattern("[\\w-]+", regex!("^(?:[[[:word:]]-]+)$"));
    pub(super) const LABEL_LIST: ListRule<TextRule> = ListRule(LABEL, 0, usize::MAX);
    pub(super) const LABEL_MAP: MapRule<EnumRule<super::NoteType>, TextRule> = MapRule(NOTE_TYPE, LABEL, 0, usize::MAX);
    pub(super) const NOTE: StructureRule<super::Note> = StructureRule::RULE;
    pub(super) const NOTE_LIST: ListRule<StructureRule<super::Note>> = ListRule(NOTE, 0, 2);
    pub(super) const PASSWORD: TextRule = TextRule::new(8, usize::MAX);
    pub(super) const RATIO: DoubleRule = DoubleRule(0_f64, 1_f64);
    pub(super) const TIME: AnyRule<api_wire::timestamp::Timestamp> = AnyRule::RULE;
    pub(super) const NOTE_TYPE: EnumRule<super::NoteType> = EnumRule::RULE;
}
