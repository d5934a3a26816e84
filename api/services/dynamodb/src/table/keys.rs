//! Primary keys: their attributes, and the mapping from a key to an item's place.

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::errors::{invalid, invalid_parameters, length_not_within};
use crate::value::{AttributeValue, ItemAttributes};

/// The maximum size of a partition key's value, and of a sort key's, in bytes.
const VALUE_BYTES_MAX: [usize; 2] = [2_048, 1_024];
/// The part of an item's place that its partition key decides, in bytes.
const PARTITION_BYTES: usize = 4;

/// The type of an attribute that keys use.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct AttributeDefinition {
    /// Its name.
    pub attribute_name: String,
    /// `S`, `N` or `B`.
    pub attribute_type: String,
}

/// A part of a key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct KeySchemaElement {
    /// The attribute.
    pub attribute_name: String,
    /// `HASH` for the partition key, `RANGE` for the sort key.
    pub key_type: String,
}

/// The key of a table or an index: the partition key, and perhaps a sort key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyAttributes(Vec<AttributeDefinition>);

/// An item's position in its table. Items with the same partition key are adjacent.
pub type ItemPosition = [u8; 16];

impl KeyAttributes {
    /// Checks a schema.
    pub(super) fn of(
        schema: &[KeySchemaElement],
        definitions: &[AttributeDefinition],
    ) -> Result<KeyAttributes, ApiError> {
        let types: Vec<&str> = schema.iter().map(|part| part.key_type.as_str()).collect();
        match types[..] {
            ["HASH"] | ["HASH", "RANGE"] => {}
            ["HASH", _] => {
                return Err(invalid(
                    "Invalid KeySchema: The second KeySchemaElement is not a RANGE key type",
                ));
            }
            [_] | [_, _] => {
                return Err(invalid(
                    "Invalid KeySchema: The first KeySchemaElement is not a HASH key type",
                ));
            }
            _ => {
                return Err(length_not_within("keySchema", 1, 2));
            }
        }
        if types.len() == 2 && schema[0].attribute_name == schema[1].attribute_name {
            return Err(invalid(
                "Both the Hash Key and the Range Key element in the KeySchema have the same name",
            ));
        }
        let parts = schema.iter().map(|part| {
            let name = &part.attribute_name;
            let found = definitions.iter().find(|known| known.attribute_name == *name);
            found.cloned().ok_or_else(|| {
                let names = definitions.iter().map(|known| known.attribute_name.as_str());
                invalid_parameters(format!(
                    "Some index key attributes are not defined in AttributeDefinitions. Keys: [{name}], AttributeDefinitions: [{}]",
                    names.collect::<Vec<_>>().join(", ")
                ))
            })
        });
        Ok(KeyAttributes(parts.collect::<Result<_, _>>()?))
    }

    /// The attributes: the partition key's first.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|part| part.attribute_name.as_str())
    }

    /// The partition key's attribute.
    pub(crate) fn partition(&self) -> &str {
        &self.0[0].attribute_name
    }

    /// The sort key's attribute, if there is one.
    pub(crate) fn sort(&self) -> Option<&str> {
        self.names().nth(1)
    }

    /// The key of an item. `None` if a key attribute is missing, as for items that are not in an
    /// index.
    pub(crate) fn of_item(&self, item: &ItemAttributes) -> Option<ItemAttributes> {
        let parts = self.0.iter().map(|part| {
            let value = item.get(&part.attribute_name)?;
            let is_valid = value.type_name() == part.attribute_type;
            is_valid.then(|| (part.attribute_name.clone(), value.clone()))
        });
        parts.collect()
    }

    /// Whether an item has a partition key of the right type.
    pub(crate) fn has_partition_of(&self, item: &ItemAttributes) -> bool {
        let value = item.get(self.partition());
        value.is_some_and(|value| value.type_name() == self.0[0].attribute_type)
    }

    /// Checks the key of an item that is to be written.
    pub(crate) fn check_item(&self, item: &ItemAttributes) -> Result<ItemAttributes, ApiError> {
        for part in &self.0 {
            let name = &part.attribute_name;
            let value = item.get(name);
            let value = value
                .ok_or_else(|| invalid_parameters(format!("Missing the key {name} in the item")))?;
            if value.type_name() != part.attribute_type {
                return Err(invalid_parameters(format!(
                    "Type mismatch for key {name} expected: {} actual: {}",
                    part.attribute_type,
                    value.type_name()
                )));
            }
        }
        let key = self.of_item(item).unwrap_or_default();
        self.check_values(&key)?;
        Ok(key)
    }

    /// Checks a key that a request names.
    ///
    /// # Errors
    /// If it does not fit the table.
    pub fn check_key(&self, key: &ItemAttributes) -> Result<(), ApiError> {
        if key.len() != self.0.len() || self.of_item(key).is_none() {
            return Err(invalid("The provided key element does not match the schema"));
        }
        self.check_values(key)
    }

    fn check_values(&self, key: &ItemAttributes) -> Result<(), ApiError> {
        for (name, (kind, bytes_max)) in
            self.names().zip(["hashkey", "rangekey"].into_iter().zip(VALUE_BYTES_MAX))
        {
            let (bytes, empty) = match key.get(name) {
                Some(AttributeValue::S(text)) => (text.len(), "string"),
                Some(AttributeValue::B(bytes)) => (bytes.len(), "binary"),
                _ => continue,
            };
            if bytes == 0 {
                return Err(invalid(format!(
                    "One or more parameter values are not valid. The AttributeValue for a key attribute cannot contain an empty {empty} value. Key: {name}"
                )));
            }
            if bytes > bytes_max {
                return Err(invalid_parameters(format!(
                    "Size of {kind} has exceeded the maximum size limit of{bytes_max} bytes"
                )));
            }
        }
        Ok(())
    }

    /// Checks the types of an item's index key attributes. Each may be absent.
    pub(super) fn check_index(&self, index: &str, item: &ItemAttributes) -> Result<(), ApiError> {
        for part in &self.0 {
            let name = &part.attribute_name;
            let found = item.get(name).map(AttributeValue::type_name);
            if let Some(found) = found.filter(|found| *found != part.attribute_type) {
                return Err(invalid_parameters(format!(
                    "Type mismatch for Index Key {name} Expected: {} Actual: {found} IndexName: {index}",
                    part.attribute_type
                )));
            }
        }
        Ok(())
    }

    /// The place of the item with this valid key.
    pub fn position(&self, key: &ItemAttributes) -> ItemPosition {
        let mut position = ItemPosition::default();
        let mut digest = Sha256::new();
        for (at, name) in self.names().enumerate() {
            let text = key.get(name).map(|value| match value {
                AttributeValue::S(text) => text.clone().into_bytes(),
                AttributeValue::N(number) => number.to_string().into_bytes(),
                AttributeValue::B(bytes) => bytes.clone(),
                _ => Vec::new(),
            });
            let text = text.unwrap_or_default();
            digest.update((text.len() as u64).to_le_bytes());
            digest.update(&text);
            if at == 0 {
                let partition = digest.clone().finalize();
                position[..PARTITION_BYTES].copy_from_slice(&partition[..PARTITION_BYTES]);
            }
        }
        let rest = position.len() - PARTITION_BYTES;
        position[PARTITION_BYTES..].copy_from_slice(&digest.finalize()[..rest]);
        position
    }

    /// The first and the last place that items with this partition key may have.
    pub(crate) fn partition_range(&self, value: &AttributeValue) -> (ItemPosition, ItemPosition) {
        let key = ItemAttributes::from([(self.partition().to_owned(), value.clone())]);
        let position = self.position(&key);
        let (mut first, mut last) = ([0; 16], [u8::MAX; 16]);
        first[..PARTITION_BYTES].copy_from_slice(&position[..PARTITION_BYTES]);
        last[..PARTITION_BYTES].copy_from_slice(&position[..PARTITION_BYTES]);
        (first, last)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::value::decode_item;

    fn keys(schema: &[(&str, &str)]) -> Result<KeyAttributes, ApiError> {
        let schema: Vec<_> = schema
            .iter()
            .map(|(name, kind)| KeySchemaElement {
                attribute_name: (*name).to_owned(),
                key_type: (*kind).to_owned(),
            })
            .collect();
        let definitions = [("a", "S"), ("b", "N")].map(|(name, kind)| AttributeDefinition {
            attribute_name: name.to_owned(),
            attribute_type: kind.to_owned(),
        });
        KeyAttributes::of(&schema, &definitions)
    }

    fn item(text: &str) -> ItemAttributes {
        decode_item(text.as_bytes()).unwrap()
    }

    #[test]
    fn a_schema_has_a_partition_key_and_perhaps_a_sort_key() {
        assert!(keys(&[("a", "HASH")]).is_ok());
        assert!(keys(&[("b", "HASH"), ("a", "RANGE")]).is_ok());
        for schema in [
            &[][..],
            &[("a", "RANGE")],
            &[("a", "HASH"), ("b", "HASH")],
            &[("a", "HASH"), ("a", "RANGE")],
            &[("c", "HASH")],
        ] {
            assert!(keys(schema).is_err(), "{schema:?}");
        }
    }

    #[test]
    fn items_of_a_partition_are_side_by_side() {
        let keys = keys(&[("a", "HASH"), ("b", "RANGE")]).unwrap();
        let position = |text| keys.position(&item(text));
        let one = position(r#"{"a":{"S":"x"},"b":{"N":"1"}}"#);
        let same = position(r#"{"a":{"S":"x"},"b":{"N":"1.0"},"c":{"S":""}}"#);
        let other = position(r#"{"a":{"S":"x"},"b":{"N":"2"}}"#);
        assert!(one == same && one != other);
        let (first, last) = keys.partition_range(&AttributeValue::S("x".to_owned()));
        assert!(first < one && one < last && first < other && other < last);
        let elsewhere = position(r#"{"a":{"S":"y"},"b":{"N":"1"}}"#);
        assert!(elsewhere < first || elsewhere > last);
    }

    #[test]
    fn wrong_keys_are_rejected_in_aws_words() {
        let keys = keys(&[("a", "HASH")]).unwrap();
        for (text, message) in [
            (
                r#"{"b":{"S":"x"}}"#,
                "One or more parameter values were invalid: Missing the key a in the item",
            ),
            (
                r#"{"a":{"N":"1"}}"#,
                "One or more parameter values were invalid: Type mismatch for key a expected: S actual: N",
            ),
            (
                r#"{"a":{"S":""}}"#,
                "One or more parameter values are not valid. The AttributeValue for a key attribute cannot contain an empty string value. Key: a",
            ),
        ] {
            assert_eq!(keys.check_item(&item(text)).unwrap_err().message(), message);
        }
        let long = item(&format!(r#"{{"a":{{"S":"{}"}}}}"#, "x".repeat(2_049)));
        assert!(keys.check_key(&long).unwrap_err().message().contains("of2048 bytes"));
        let more = item(r#"{"a":{"S":"x"},"b":{"N":"1"}}"#);
        assert_eq!(
            keys.check_key(&more).unwrap_err().message(),
            "The provided key element does not match the schema"
        );
    }
}
