//! Replies of the query protocol as JSON, for callers that accept `application/json`. They are not
//! AWS JSON: the XML envelopes are kept, a map is a list of pairs, and absent members are `null`.
//!
//! A serde serializer that makes a [`Value`], because only a serializer sees absent members.

use serde::Serialize;
use serde::ser::{self, Error as _, Impossible};
use serde_json::{Error, Map, Value, json};

use super::framing::Framing;
use super::members::{CollectionKind, CollectionMember, CollectionMembers};
use super::service::OperationSpec;
use crate::error::ApiError;

/// Wraps the output in the same envelope as in XML.
pub(super) fn reply<T: Serialize>(
    framing: Framing,
    operation: &'static OperationSpec,
    output: &T,
    request_id: &str,
) -> Result<Vec<u8>, Error> {
    let name = operation.name;
    let mut response = Map::new();
    if operation.has_result {
        let members = framing.members(operation);
        let result = output.serialize(Json { members, member: None })?;
        let result = renamed(result, framing.service.query_json_names);
        response.insert(format!("{name}Result"), result);
    }
    let metadata = json!({ "RequestId": request_id });
    response.insert("ResponseMetadata".to_owned(), metadata);
    serde_json::to_vec(&json!({ format!("{name}Response"): response }))
}

/// An error.
pub(super) fn error(error: &ApiError, request_id: &str) -> Vec<u8> {
    let spec = error.spec();
    let error = json!({
        "Code": spec.query_code,
        "Message": spec.query_message.unwrap_or(error.message()),
        "Type": spec.fault.as_str(),
    });
    let body = json!({ "Error": error, "RequestId": request_id });
    body.to_string().into_bytes()
}

/// Applies the member names that a service uses only in this format.
fn renamed(result: Value, names: &[(&str, &str)]) -> Value {
    let Value::Object(mut members) = result else {
        return result;
    };
    for (name, here) in names {
        if let Some(value) = members.remove(*name) {
            members.insert((*here).to_owned(), value);
        }
    }
    Value::Object(members)
}

/// One value to write.
#[derive(Clone, Copy)]
struct Json {
    members: CollectionMembers,
    /// The table's row for it, if it is a list or a map.
    member: Option<&'static CollectionMember>,
}

macro_rules! plain {
    ($($method:ident: $type:ty),*) => {
        $(fn $method(self, value: $type) -> Result<Value, Error> {
            Ok(Value::from(value))
        })*
    };
}

impl ser::Serializer for Json {
    type Ok = Value;
    type Error = Error;
    type SerializeSeq = Items;
    type SerializeTuple = Impossible<Value, Error>;
    type SerializeTupleStruct = Impossible<Value, Error>;
    type SerializeTupleVariant = Impossible<Value, Error>;
    type SerializeMap = Pairs;
    type SerializeStruct = Fields;
    type SerializeStructVariant = Impossible<Value, Error>;

    plain!(serialize_bool: bool, serialize_i8: i8, serialize_i16: i16, serialize_i32: i32, serialize_i64: i64,
        serialize_u8: u8, serialize_u16: u16, serialize_u32: u32, serialize_u64: u64, serialize_f32: f32,
        serialize_f64: f64, serialize_str: &str);

    fn serialize_char(self, value: char) -> Result<Value, Error> {
        Ok(Value::from(value.to_string()))
    }

    fn serialize_bytes(self, _: &[u8]) -> Result<Value, Error> {
        unsupported()
    }

    fn serialize_none(self) -> Result<Value, Error> {
        Ok(Value::Null)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<Value, Error> {
        value.serialize(self)
    }

    fn serialize_unit(self) -> Result<Value, Error> {
        Ok(Value::Null)
    }

    fn serialize_unit_struct(self, _: &'static str) -> Result<Value, Error> {
        Ok(Value::Null)
    }

    fn serialize_unit_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
    ) -> Result<Value, Error> {
        Ok(Value::from(variant))
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        value: &T,
    ) -> Result<Value, Error> {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: &T,
    ) -> Result<Value, Error> {
        unsupported()
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Items, Error> {
        Ok(Items { members: self.members, items: Vec::new() })
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Pairs, Error> {
        match self.member.map(|member| &member.kind) {
            Some(CollectionKind::Map { key, value }) => Ok(Pairs {
                members: self.members,
                names: (*key, *value),
                key: Value::Null,
                items: Vec::new(),
            }),
            _ => unsupported(),
        }
    }

    fn serialize_struct(self, _: &'static str, _: usize) -> Result<Fields, Error> {
        Ok(Fields { members: self.members, fields: Map::new() })
    }

    fn serialize_tuple(self, _: usize) -> Result<Self::SerializeTuple, Error> {
        unsupported()
    }

    fn serialize_tuple_struct(
        self,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeTuple, Error> {
        unsupported()
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeTuple, Error> {
        unsupported()
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeTuple, Error> {
        unsupported()
    }
}

fn unsupported<T>() -> Result<T, Error> {
    Err(Error::custom("no output has such a value"))
}

/// The members of a structure.
struct Fields {
    members: CollectionMembers,
    fields: Map<String, Value>,
}

impl ser::SerializeStruct for Fields {
    type Ok = Value;
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(
        &mut self,
        name: &'static str,
        value: &T,
    ) -> Result<(), Error> {
        let (members, member) = (self.members, self.members.in_response(name));
        let value = value.serialize(Json { members, member })?;
        self.fields.insert(name.to_owned(), value);
        Ok(())
    }

    fn skip_field(&mut self, name: &'static str) -> Result<(), Error> {
        self.fields.insert(name.to_owned(), Value::Null);
        Ok(())
    }

    fn end(self) -> Result<Value, Error> {
        Ok(Value::Object(self.fields))
    }
}

/// The items of a list.
struct Items {
    members: CollectionMembers,
    items: Vec<Value>,
}

impl ser::SerializeSeq for Items {
    type Ok = Value;
    type Error = Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        let members = self.members;
        self.items.push(value.serialize(Json { members, member: None })?);
        Ok(())
    }

    fn end(self) -> Result<Value, Error> {
        Ok(Value::Array(self.items))
    }
}

/// The pairs of a map, an object each.
struct Pairs {
    members: CollectionMembers,
    names: (&'static str, &'static str),
    key: Value,
    items: Vec<Value>,
}

impl ser::SerializeMap for Pairs {
    type Ok = Value;
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Result<(), Error> {
        let members = self.members;
        self.key = key.serialize(Json { members, member: None })?;
        Ok(())
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        let members = self.members;
        let value = value.serialize(Json { members, member: None })?;
        let (key_name, value_name) = self.names;
        self.items.push(json!({ key_name: self.key.take(), value_name: value }));
        Ok(())
    }

    fn end(self) -> Result<Value, Error> {
        Ok(Value::Array(self.items))
    }
}
