//! Reads what JavaScript passes in. An error names the argument or option, and what it must be.

use crate::refusal::Refusal;
use highwater_scenario::Lang;
use js_sys::{Array, JsString, Number, Reflect};
use serde::de::value::{Error, MapDeserializer, SeqDeserializer};
use serde::de::{DeserializeOwned, Deserializer, Error as _, IntoDeserializer, Visitor};
use wasm_bindgen::{JsCast, JsValue};

/// Reads the argument of this name.
pub(crate) fn read<T: DeserializeOwned>(
    name: &'static str,
    value: impl Into<JsValue>,
) -> Result<T, Refusal> {
    T::deserialize(Argument { name, value: value.into() })
        .map_err(|error| Refusal::option(error.to_string()))
}

/// Reads an object of options; `undefined` and `null` are none.
pub(crate) fn options<T: DeserializeOwned + Default>(value: JsValue) -> Result<T, Refusal> {
    Ok(read::<Option<T>>("options", value)?.unwrap_or_default())
}

/// Reads the argument `text`.
pub(crate) fn text(value: JsString) -> Result<String, Refusal> {
    read("text", value)
}

/// Reads the argument `lang`.
pub(crate) fn lang(value: Option<JsString>) -> Result<Lang, Refusal> {
    Ok(crate::options::language(read::<Option<String>>("lang", value)?.as_deref()))
}

/// Reads the argument `timeUs`.
pub(crate) fn time(value: Number) -> Result<highwater_protocol::Time, Refusal> {
    read("timeUs", value).map(highwater_protocol::Time)
}

/// Reads the argument `maxEvents`.
pub(crate) fn max_events(value: Number) -> Result<u64, Refusal> {
    read("maxEvents", value)
}

struct Argument {
    name: &'static str,
    value: JsValue,
}

impl Argument {
    fn must_be(&self, wanted: &str) -> Error {
        let value = &self.value;
        let found = match value.as_string() {
            Some(text) => format!("\"{text}\""),
            None if Array::is_array(value) => "an array".to_owned(),
            None if value.is_object() || value.is_function() => "an object".to_owned(),
            None => string_of(value),
        };
        Error::custom(format!("`{}` must be {wanted}, not {found}", self.name))
    }

    /// Rounds it: in JavaScript, `4.1 * 1e6` isn't a whole number.
    fn number(&self) -> Result<f64, Error> {
        let number = self.value.as_f64().filter(|number| *number >= 0.0);
        number.map(f64::round).ok_or_else(|| self.must_be("a number of at least 0"))
    }
}

#[wasm_bindgen::prelude::wasm_bindgen]
extern "C" {
    /// JavaScript's `String(value)`.
    #[wasm_bindgen(js_name = String)]
    pub fn string_of(value: &JsValue) -> String;
}

fn listed(names: &[&str], quote: char) -> String {
    names.iter().map(|name| format!("{quote}{name}{quote}")).collect::<Vec<_>>().join(", ")
}

impl IntoDeserializer<'_> for Argument {
    type Deserializer = Argument;

    fn into_deserializer(self) -> Argument {
        self
    }
}

impl<'de> Deserializer<'de> for Argument {
    type Error = Error;

    /// No option has a type other than a string, or one of those below.
    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_string(self.value.as_string().ok_or_else(|| self.must_be("a string"))?)
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_bool(self.value.as_bool().ok_or_else(|| self.must_be("true or false"))?)
    }

    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_u32(self.number()? as u32)
    }

    fn deserialize_u64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_u64(self.number()? as u64)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.value.is_null_or_undefined() {
            visitor.visit_none()
        } else {
            visitor.visit_some(self)
        }
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let items = self.value.dyn_ref::<Array>().ok_or_else(|| self.must_be("an array"))?;
        let items = items.iter().map(|value| Argument { name: self.name, value });
        visitor.visit_seq(SeqDeserializer::new(items))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        let word = self.value.as_string().filter(|word| variants.contains(&word.as_str()));
        let word =
            word.ok_or_else(|| self.must_be(&format!("one of {}", listed(variants, '"'))))?;
        visitor.visit_enum(word.into_deserializer())
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        if !self.value.is_object() || Array::is_array(&self.value) {
            return Err(self.must_be("an object"));
        }
        // Other keys are ignored, so that several calls can share one object.
        let given = fields.iter().filter_map(|&name| {
            let value = Reflect::get(&self.value, &name.into()).ok()?;
            (!value.is_null_or_undefined()).then_some((name, Argument { name, value }))
        });
        visitor.visit_map(MapDeserializer::new(given))
    }

    serde::forward_to_deserialize_any! {
        i8 i16 i32 i64 u8 u16 f32 f64 char str string bytes byte_buf unit unit_struct newtype_struct
        tuple tuple_struct map identifier ignored_any
    }
}
