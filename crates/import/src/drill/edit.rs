//! A change in a form that a program can make. `survey/patch.rs` makes it.

use crate::setup::Place;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Edit {
    pub place: Place,
    pub kind: Kind,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    /// The value of a key on this line.
    Value { key: String, value: String },
    /// The same, and the key gets another name.
    Pair { old: String, key: String, value: String },
    /// Words on this line.
    Words { old: String, new: String },
    /// A new line below this one, indented as it is.
    Line(String),
    /// Something new at a path from the YAML map on this line.
    Insert(Vec<String>, Leaf),
    /// The same from the top of the document that has this line. Helm's values may be under
    /// `kafka`.
    InsertInDocument(Vec<String>, Leaf),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Leaf {
    /// In a map.
    Pair(String, String),
    /// In Compose's map or list of variables.
    Variable(String, String),
    /// In a container's list of names and values.
    Named(String, String),
    /// In a text with a setting on each line.
    Line(String),
}

impl Edit {
    pub(crate) fn adds_lines(&self) -> bool {
        matches!(self.kind, Kind::Line(_) | Kind::Insert(..) | Kind::InsertInDocument(..))
    }

    pub(crate) fn value(place: Place, key: &str, value: &str) -> Edit {
        Edit { place, kind: Kind::Value { key: key.to_owned(), value: value.to_owned() } }
    }

    pub(crate) fn line(place: Place, text: String) -> Edit {
        Edit { place, kind: Kind::Line(text) }
    }

    pub(crate) fn insert(place: Place, key: &str, leaf: Leaf) -> Edit {
        Edit { place, kind: Kind::Insert(vec![key.to_owned()], leaf) }
    }

    /// `path` has dots between its keys.
    pub(crate) fn in_document(place: Place, path: &str, leaf: Leaf) -> Edit {
        let path = path.split('.').filter(|key| !key.is_empty()).map(str::to_owned).collect();
        Edit { place, kind: Kind::InsertInDocument(path, leaf) }
    }
}
