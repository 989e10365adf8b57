//! What the browser keeps for this page between visits. In a sandboxed frame it keeps nothing.

use super::file;
use crate::library::{Change, Library};
use highwater_web_messages::shelf::{self, Shelf};
use std::cell::Cell;
use web_sys::Storage;

pub(crate) use highwater_web_messages::storage::*;

thread_local! {
    /// The time of the last change, so that two in one millisecond keep their order.
    static CHANGED: Cell<u64> = const { Cell::new(0) };
}

fn storage() -> Option<Storage> {
    super::window().local_storage().ok().flatten()
}

pub(crate) fn load(key: &str) -> Option<String> {
    storage()?.get_item(key).ok().flatten()
}

/// Keeps `value` under `key`. False where storage is full or forbidden: the page goes on without.
pub(crate) fn save(key: &str, value: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(key, value).is_ok())
}

pub(crate) fn forget(key: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(key);
    }
}

struct Local;

impl Shelf for Local {
    fn keys(&self) -> Vec<String> {
        let Some(storage) = storage() else { return Vec::new() };
        (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        load(key)
    }

    fn set(&self, key: &str, value: &str) -> bool {
        save(key, value)
    }

    fn remove(&self, key: &str) {
        forget(key);
    }
}

/// The scripts in the browser's storage.
pub(crate) fn library() -> Library {
    shelf::library(&Local)
}

/// Changes a stored script. Returns whether that worked; `None` for a file, which answers later.
pub(crate) fn store(change: Change) -> Option<bool> {
    if change.id().is_file() {
        if let Change::Keep(script) = change {
            file::keep(&script.text);
        }
        return None;
    }
    CHANGED.set((CHANGED.get() + 1).max(js_sys::Date::now() as u64));
    Some(shelf::store(&Local, change, CHANGED.get()))
}
