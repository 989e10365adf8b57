//! The menus that change the script, as trees of rows.

use crate::msg::{Msg, Node};
use highwater_protocol::Time;
use serde::{Deserialize, Serialize};

/// What a menu is about.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum MenuOf {
    /// All that can be added, at this instant or the one shown.
    Add(Option<Time>),
    Node(Node),
    /// The fault on this line of the script.
    Fault(u32),
    /// The faults on these lines, to choose one of them.
    Bundle(Vec<u32>),
    /// The lost records that were written between two instants.
    Lost(Time, Time),
    /// By its key.
    Setting(String),
    /// The further charts.
    Graphs,
}

/// What the reader has chosen in an open menu: the id of a [`RowKind::Choice`], and the words of
/// its option. A later pick replaces an earlier one.
pub type Picks = Vec<(String, String)>;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MenuRow {
    /// Its name in the page's attributes.
    pub id: String,
    pub words: String,
    /// Can be empty.
    pub hint: String,
    pub kind: RowKind,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum RowKind {
    Heading,
    Rule,
    /// The next rows form another column.
    Column,
    /// Without a message it is disabled, and its hint says why.
    Button(Option<Msg>),
    Submenu(Vec<MenuRow>),
    /// The options, and the index of the chosen one. An option without a message is a pick.
    Choice(Vec<(String, Option<Msg>)>, usize),
    /// A field. It adds the action that has its number between these words.
    Number(String, String),
}
