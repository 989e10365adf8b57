//! What the browser keeps for this page between visits. In a sandboxed frame it keeps nothing.

use web_sys::Storage;

pub use highwater_web_messages::storage::*;

fn storage() -> Option<Storage> {
    super::window().local_storage().ok().flatten()
}

pub fn load(key: &str) -> Option<String> {
    storage()?.get_item(key).ok().flatten()
}

/// Keeps `value` under `key`. False where storage is full or forbidden: the page goes on without.
pub fn save(key: &str, value: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(key, value).is_ok())
}

pub fn forget(key: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(key);
    }
}
