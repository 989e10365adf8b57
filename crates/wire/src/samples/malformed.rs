//! Records that a program can't process. They have their sample's key and headers, so that it gets
//! as far as the value. Their ids belong to no run of a test.

use super::{Contents, Ids, Sample};
use serde_json::{Map, Value, json};

/// Text, no value, an empty value, JSON without the sample's fields, and JSON with wrong types.
pub(super) fn record(sample: Option<&Sample>, number: u64) -> Contents {
    let value = match number % 5 {
        0 => Some(format!("malformed {number}")),
        1 => None,
        2 => Some(String::new()),
        3 => Some(json!({ "malformed": number }).to_string()),
        _ => Some(
            sample.and_then(|it| with_wrong_types(it, number)).unwrap_or(json!([])).to_string(),
        ),
    };
    let usual = sample.map(|it| it.filled(Ids::default(), number)).unwrap_or_default();
    Contents { value: value.map(String::into_bytes), ..usual }
}

/// The fields with an id stay right, or a check of those would hide the others.
fn with_wrong_types(sample: &Sample, number: u64) -> Option<Value> {
    let fields = |number: u64| {
        serde_json::from_slice::<Map<_, _>>(&Ids::default().fill(&sample.value, number)).ok()
    };
    let (mut own, next) = (fields(number)?, fields(number + 1)?);
    for (_, value) in own.iter_mut().filter(|(name, value)| next.get(*name) == Some(value)) {
        *value = if value.is_string() { json!([]) } else { json!("malformed") };
    }
    Some(own.into())
}

#[test]
fn each_kind_comes_in_turn() {
    let values = |sample: &'static str| {
        let sample = Sample::of_value(sample.into());
        let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("it is text");
        [0, 1, 2, 3, 4].map(|number| record(Some(&sample), number).value.map(text))
    };
    let wrong = r#"{"amount":"malformed","currency":[],"id":"hw000004x"}"#;
    let all = [Some("malformed 0"), None, Some(""), Some(r#"{"malformed":3}"#), Some(wrong)];
    let order = values(r#"{"amount": 5, "currency": "EUR", "id": "{id}"}"#);
    assert_eq!(order.each_ref().map(Option::as_deref), all);
    assert_eq!(values("{id}")[4].as_deref(), Some("[]"));
}
