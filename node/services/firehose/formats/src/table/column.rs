//! A column under construction. Unlike Arrow's builders, it can take back a half-read record.

use std::sync::Arc;

use arrow_array::types::{
    Date32Type, Decimal128Type, Float32Type, Float64Type, Int8Type, Int16Type, Int32Type,
    Int64Type, TimestampMicrosecondType,
};
use arrow_array::{
    Array, ArrayRef, ArrowPrimitiveType, BinaryArray, BooleanArray, ListArray, MapArray,
    PrimitiveArray, StringArray, StructArray,
};
use arrow_buffer::{NullBuffer, OffsetBuffer};
use arrow_schema::{ArrowError, Field};
use rustc_hash::FxHashMap;

/// A Hive type, without the types inside it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum HiveType {
    Boolean,
    Integer {
        bits: u8,
    },
    Float,
    Double,
    Decimal {
        precision: u8,
        scale: u8,
    },
    /// Days since the epoch.
    Date,
    /// Microseconds since the epoch.
    Timestamp,
    String {
        chars_max: usize,
    },
    Binary,
    Array,
    Map,
    Struct,
}

pub(super) struct HiveColumn {
    pub name: String,
    pub kind: HiveType,
    /// An array's elements, a map's keys and values, or a struct's fields.
    pub children: Vec<HiveColumn>,
    /// The positions of a struct's fields by JSON key. Several fields may read one key.
    pub positions: FxHashMap<String, Vec<usize>>,
    /// The contents of strings and binary values.
    pub bytes: Vec<u8>,
    /// For each row: its number, the bits of its `f64`, or its end in `bytes` or in `children`.
    values: Vec<i128>,
    /// False for a row that is null.
    valid: Vec<bool>,
}

impl HiveColumn {
    pub(super) fn new(name: &str, kind: HiveType, children: Vec<HiveColumn>) -> HiveColumn {
        HiveColumn {
            name: name.to_owned(),
            kind,
            children,
            positions: FxHashMap::default(),
            bytes: Vec::new(),
            values: Vec::new(),
            valid: Vec::new(),
        }
    }

    pub(super) fn len(&self) -> usize {
        self.values.len()
    }

    /// Ends a row. Its bytes or children are already added.
    pub(super) fn push(&mut self, value: Option<i128>) {
        self.valid.push(value.is_some());
        self.values.push(value.unwrap_or_else(|| self.end()));
    }

    /// The end of the bytes or children so far.
    pub(super) fn end(&self) -> i128 {
        self.children.first().map_or(self.bytes.len(), HiveColumn::len) as i128
    }

    pub(super) fn value(&self, row: usize) -> Option<i128> {
        self.valid[row].then_some(self.values[row])
    }

    /// The start of a row's bytes or children.
    pub(super) fn start(&self, row: usize) -> usize {
        row.checked_sub(1).map_or(0, |previous| self.values[previous] as usize)
    }

    pub(super) fn truncate(&mut self, rows: usize) {
        let end = self.start(rows);
        self.values.truncate(rows);
        self.valid.truncate(rows);
        self.bytes.truncate(end);
        self.children.iter_mut().for_each(|child| child.truncate(end));
    }

    /// Also frees the memory. Otherwise each column would keep the size of its largest batch.
    pub(super) fn clear(&mut self) {
        (self.bytes, self.values, self.valid) = Default::default();
        self.children.iter_mut().for_each(HiveColumn::clear);
    }

    pub(super) fn to_arrow(&self) -> Result<ArrayRef, ArrowError> {
        let float = |bits: i128| f64::from_bits(bits as u64);
        Ok(match self.kind {
            HiveType::Boolean => {
                let values = self.values.iter().map(|value| *value != 0).collect();
                Arc::new(BooleanArray::new(values, self.nulls()))
            }
            HiveType::Integer { bits: 8 } => Arc::new(self.numbers::<Int8Type>(|n| n as i8)),
            HiveType::Integer { bits: 16 } => Arc::new(self.numbers::<Int16Type>(|n| n as i16)),
            HiveType::Integer { bits: 32 } => Arc::new(self.numbers::<Int32Type>(|n| n as i32)),
            HiveType::Integer { .. } => Arc::new(self.numbers::<Int64Type>(|n| n as i64)),
            HiveType::Float => Arc::new(self.numbers::<Float32Type>(|n| float(n) as f32)),
            HiveType::Double => Arc::new(self.numbers::<Float64Type>(float)),
            HiveType::Decimal { precision, scale } => {
                let numbers = self.numbers::<Decimal128Type>(|n| n);
                Arc::new(numbers.with_precision_and_scale(precision, scale as i8)?)
            }
            HiveType::Date => Arc::new(self.numbers::<Date32Type>(|n| n as i32)),
            HiveType::Timestamp => {
                Arc::new(self.numbers::<TimestampMicrosecondType>(|n| n as i64).with_timezone_utc())
            }
            HiveType::String { .. } => Arc::new(StringArray::try_from_binary(self.binary()?)?),
            HiveType::Binary => Arc::new(self.binary()?),
            HiveType::Array => {
                let elements = self.children[0].to_arrow()?;
                let field = Field::new("element", elements.data_type().clone(), true).into();
                Arc::new(ListArray::try_new(field, self.offsets(), elements, self.nulls())?)
            }
            HiveType::Map => {
                let entries = self.fields(None)?;
                let field = Field::new("key_value", entries.data_type().clone(), false).into();
                Arc::new(MapArray::try_new(field, self.offsets(), entries, self.nulls(), false)?)
            }
            HiveType::Struct => Arc::new(self.fields(self.nulls())?),
        })
    }

    pub(super) fn fields(&self, nulls: Option<NullBuffer>) -> Result<StructArray, ArrowError> {
        let (mut fields, mut arrays) = (Vec::new(), Vec::new());
        for child in &self.children {
            let array = child.to_arrow()?;
            let is_key = self.kind == HiveType::Map && fields.is_empty();
            fields.push(Field::new(&child.name, array.data_type().clone(), !is_key));
            arrays.push(array);
        }
        StructArray::try_new(fields.into(), arrays, nulls)
    }

    fn numbers<T: ArrowPrimitiveType>(
        &self,
        convert: impl Fn(i128) -> T::Native,
    ) -> PrimitiveArray<T> {
        PrimitiveArray::new(self.values.iter().copied().map(convert).collect(), self.nulls())
    }

    fn binary(&self) -> Result<BinaryArray, ArrowError> {
        BinaryArray::try_new(self.offsets(), self.bytes.as_slice().into(), self.nulls())
    }

    fn offsets(&self) -> OffsetBuffer<i32> {
        OffsetBuffer::new((0..=self.len()).map(|row| self.start(row) as i32).collect())
    }

    fn nulls(&self) -> Option<NullBuffer> {
        self.valid.contains(&false).then(|| self.valid.iter().copied().collect())
    }
}
