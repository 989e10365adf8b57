//! What an editor asks about a script. Offsets count UTF-16 code units, as JavaScript does.

use crate::{argument, to_js};
use highwater_scenario::editor::{self, TokenClass};
use highwater_scenario::span::{byte_offset, utf16_offset, utf16_ranges};
use js_sys::{JsString, Number};
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// A piece of a script that is not space.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Token {
    /// Offset where it begins.
    from: usize,
    /// Offset after its end.
    to: usize,
    /// What it is, for the choice of a colour.
    #[serde(with = "TokenKind")]
    kind: TokenClass,
}

#[derive(Serialize)]
#[serde(remote = "TokenClass", rename_all = "lowercase")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "TokenKind"))]
enum TokenKind {
    Keyword,
    Action,
    Node,
    Key,
    Number,
    Name,
    Text,
    Operator,
    Punctuation,
    Comment,
}

/// Something that may stand at the cursor.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Completion {
    /// Its name in a list.
    label: String,
    /// What it does, in a line; may be empty.
    detail: String,
    /// The text to put in place of what stands between `from` and `to`.
    insert: String,
    /// Offset of the word before the cursor.
    from: usize,
    /// Offset of the cursor.
    to: usize,
}

/// Help on a setting, a statement or an action.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Hover {
    /// Offset where the word begins.
    from: usize,
    /// Offset after its end.
    to: usize,
    /// The word.
    title: String,
    /// What it does.
    text: String,
    /// For a setting: its default, and the values that it takes.
    detail: Option<String>,
}

/// Every piece of a script and what it is, in order.
#[wasm_bindgen(unchecked_return_type = "Token[]")]
pub fn highlight(text: JsString) -> Result<JsValue, JsValue> {
    let text = argument::text(text)?;
    let tokens = utf16_ranges(&text, editor::highlight(&text));
    let tokens = tokens.map(|(range, kind)| Token { from: range.start, to: range.end, kind });
    Ok(to_js(&tokens.collect::<Vec<_>>()))
}

/// What may stand at an offset of a script.
#[wasm_bindgen(unchecked_return_type = "Completion[]")]
pub fn complete(
    text: JsString,
    offset: Number,
    lang: Option<JsString>,
) -> Result<JsValue, JsValue> {
    let (text, at) = place(text, offset)?;
    let all = editor::complete(&text, at, argument::lang(lang)?).into_iter().map(|it| Completion {
        label: it.label,
        detail: it.detail,
        insert: it.insert,
        from: utf16_offset(&text, it.range.start),
        to: utf16_offset(&text, it.range.end),
    });
    Ok(to_js(&all.collect::<Vec<_>>()))
}

/// Help on the word at an offset of a script.
#[wasm_bindgen(unchecked_return_type = "Hover | null")]
pub fn hover(text: JsString, offset: Number, lang: Option<JsString>) -> Result<JsValue, JsValue> {
    let (script, at) = place(text, offset)?;
    let found = editor::hover(&script, at, argument::lang(lang)?);
    Ok(to_js(&found.map(|editor::Hover { range, title, text, detail }| {
        let [from, to] = [range.start, range.end].map(|byte| utf16_offset(&script, byte));
        Hover { from, to, title, text, detail }
    })))
}

/// The script, and the offset in bytes.
fn place(text: JsString, offset: Number) -> Result<(String, usize), JsValue> {
    let text = argument::text(text)?;
    let at = byte_offset(&text, argument::read::<u32>("offset", offset)? as usize);
    Ok((text, at))
}
