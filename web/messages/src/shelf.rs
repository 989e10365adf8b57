//! The reader's scripts in the browser's storage. Each has a key of its own, so that saving one
//! never writes another: not one that another tab has just saved, nor one that can't be read.

use crate::library::{Change, Library, OwnScript, ScriptId};
use crate::storage::{SCRIPT, SCRIPT_PREFIX, SCRIPTS};
use highwater_protocol::order;

/// The browser's storage.
pub trait Shelf {
    fn keys(&self) -> Vec<String>;
    fn get(&self, key: &str) -> Option<String>;
    /// False if the storage is full or blocked.
    fn set(&self, key: &str, value: &str) -> bool;
    fn remove(&self, key: &str);
}

fn key_of(id: ScriptId) -> String {
    format!("{SCRIPT_PREFIX}{id}")
}

/// A stored value: when the script was last worked on, a tab, and the script's line.
fn read(value: &str) -> Option<(u64, OwnScript)> {
    let (time, line) = value.split_once('\t')?;
    Some((time.parse().ok()?, OwnScript::read(line)?))
}

/// A line under [`SCRIPTS`]. An older page that is still open can go on changing it, so each state
/// of it has another id, and never takes the place of what was saved here.
fn read_earlier(line: &str) -> Option<OwnScript> {
    let fnv = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    let hash = line.bytes().fold(0xcbf2_9ce4_8422_2325, fnv);
    let id = ScriptId { page: (hash >> 32) as u32, number: hash as u32 | 1 };
    Some(OwnScript { id, ..OwnScript::read(line)? })
}

/// All scripts that can be read.
pub fn library(shelf: &impl Shelf) -> Library {
    let keys = shelf.keys().into_iter().filter(|key| key.starts_with(SCRIPT_PREFIX));
    let mut own: Vec<_> = keys.filter_map(|key| read(&shelf.get(&key)?)).collect();
    order::sort_by(&mut own, |one, other| other.0.cmp(&one.0));
    let earlier = shelf.get(SCRIPTS).unwrap_or_default();
    let own = own.into_iter().map(|(_, script)| script);
    own.chain(earlier.lines().filter_map(read_earlier)).collect()
}

/// What another page has done, if it was to a script: it has set `key` to `value`.
pub fn change_of(key: &str, value: Option<&str>) -> Option<Change> {
    let id = ScriptId::read(key.strip_prefix(SCRIPT_PREFIX)?)?;
    match value {
        Some(value) => read(value).map(|(_, script)| Change::Keep(script)),
        None => Some(Change::Delete(id)),
    }
}

/// Makes a change at the time `now`. False if it isn't stored; nothing has changed then.
pub fn store(shelf: &impl Shelf, change: Change, now: u64) -> bool {
    let (id, earlier) = (change.id(), shelf.get(SCRIPTS).unwrap_or_default());
    let is_it = |line: &&str| read_earlier(line).is_some_and(|script| script.id == id);
    let (key, unmoved) = (key_of(id), earlier.lines().find(is_it).and_then(read_earlier));
    let kept = match change {
        Change::Keep(script) | Change::Restore(_, script) => Some((now, script)),
        Change::Delete(_) => None,
        Change::Rename(_, name) => {
            let stored = shelf.get(&key).and_then(|value| read(&value));
            let Some((time, script)) = stored.or(unmoved.clone().map(|it| (0, it))) else {
                return false;
            };
            Some((time, script.named(&name)))
        }
    };
    match kept {
        Some((time, script)) if !shelf.set(&key, &format!("{time}\t{script}")) => {
            return unmoved == Some(script);
        }
        Some((_, script)) if shelf.get(SCRIPT).is_some_and(|it| script.text == it) => {
            shelf.remove(SCRIPT);
        }
        Some(_) => {}
        None => shelf.remove(&key),
    }
    if unmoved.is_some() {
        let others: Vec<&str> = earlier.lines().filter(|line| !is_it(line)).collect();
        shelf.set(SCRIPTS, &others.join("\n"));
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::{Cell, RefCell};
    use std::collections::BTreeMap;

    #[derive(Default)]
    struct Memory {
        values: RefCell<BTreeMap<String, String>>,
        is_full: Cell<bool>,
    }

    impl Shelf for Memory {
        fn keys(&self) -> Vec<String> {
            self.values.borrow().keys().cloned().collect()
        }

        fn get(&self, key: &str) -> Option<String> {
            self.values.borrow().get(key).cloned()
        }

        fn set(&self, key: &str, value: &str) -> bool {
            let fits =
                !self.is_full.get() || self.get(key).is_some_and(|it| it.len() >= value.len());
            if fits {
                self.values.borrow_mut().insert(key.to_owned(), value.to_owned());
            }
            fits
        }

        fn remove(&self, key: &str) {
            self.values.borrow_mut().remove(key);
        }
    }

    fn script(number: u32, text: &str) -> OwnScript {
        let (id, text) = (ScriptId { page: 1, number }, text.to_owned().into());
        OwnScript { id, name: String::new(), example: String::new(), text }
    }

    fn texts(shelf: &Memory) -> Vec<String> {
        library(shelf).scripts().iter().map(|script| script.text.to_string()).collect()
    }

    #[test]
    fn any_number_of_scripts_of_any_length_stay_in_their_order() {
        let shelf = Memory::default();
        let mut all: Vec<String> = (1..=300).map(|number| format!("run {number}s\n")).collect();
        all.push("# long\n".repeat(50_000));
        for (number, text) in (1..).zip(&all) {
            assert!(store(&shelf, Change::Keep(script(number, text)), number.into()));
        }
        assert!(store(&shelf, Change::Rename(script(7, "").id, "Seven".into()), 999));
        all.reverse();
        assert_eq!(texts(&shelf), all);
        assert_eq!(library(&shelf).find(script(7, "").id).unwrap().name, "Seven");
    }

    #[test]
    fn what_cannot_be_read_is_never_overwritten() {
        let (shelf, damaged) = (Memory::default(), key_of(script(9, "").id));
        shelf.set(&damaged, "damaged");
        shelf.set(SCRIPTS, "half a line\na.1\t\t\trun 1s\n");
        shelf.set(SCRIPT, "run 3s");
        assert!(store(&shelf, Change::Keep(library(&shelf).scripts()[0].clone()), 1));
        assert!(store(&shelf, Change::Keep(script(1, "run 2s")), 2));
        assert_eq!(texts(&shelf), ["run 2s", "run 1s"]);
        let left = [&*damaged, SCRIPTS, SCRIPT].map(|key| shelf.get(key).unwrap());
        assert_eq!(left, ["damaged", "half a line", "run 3s"]);
    }

    #[test]
    fn an_older_page_and_this_one_keep_their_changes_of_one_script() {
        let shelf = Memory::default();
        shelf.set(SCRIPTS, "a.0\t\torders.hw\trun 1s\n");
        let old = library(&shelf).scripts()[0].clone();
        assert!(!old.id.is_file());
        store(&shelf, Change::Keep(OwnScript { text: "run 2s".into(), ..old.clone() }), 1);
        shelf.set(SCRIPTS, "a.0\t\torders.hw\trun 3s\n");
        store(&shelf, Change::Keep(OwnScript { text: "run 4s".into(), ..old }), 2);
        assert_eq!(texts(&shelf), ["run 4s", "run 3s"]);
    }

    #[test]
    fn in_a_full_storage_scripts_open_and_can_be_deleted() {
        let shelf = Memory::default();
        shelf.set(SCRIPTS, "a.1\t\t\trun 1s\na.2\t\t\trun 2s\n");
        shelf.is_full.set(true);
        let old = library(&shelf).scripts()[0].clone();
        assert!(store(&shelf, Change::Keep(old.clone()), 1));
        assert!(!store(
            &shelf,
            Change::Keep(OwnScript { text: "run 9s".into(), ..old.clone() }),
            2
        ));
        assert_eq!(texts(&shelf), ["run 1s", "run 2s"]);
        assert!(store(&shelf, Change::Delete(old.id), 3));
        assert_eq!(texts(&shelf), ["run 2s"]);
    }
}
