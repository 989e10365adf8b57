//! What the reader can ask of a session, and what it shows.

pub use highwater_sweep::{Grid, Heading, Shown};
use highwater_web_messages::sweep::Opening;

/// A script that the reader can write, by its index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    Design(usize),
    /// Among the reader's own.
    Failure(usize),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Ask {
    Open(Opening),
    /// At most the language has changed.
    Refresh,
    Vary(Vec<String>),
    /// Run the cells that are missing, or stop.
    Run(bool),
    /// The offer of this index.
    AddDesign(usize),
    AddFailure,
    /// Open the editor, or close it.
    Edit(Option<Part>),
    /// The reader has typed this text.
    Write(Part, String),
    /// Replace the text by that of a link.
    Take(Part, String),
    /// Give the design that is being edited a setting: its key, and its value.
    Set(String, String),
    Remove(Part),
    Undo,
    /// Show the reason of a cell, by its place in [`Grid::cells`].
    Choose(Option<usize>),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Form {
    /// With the address of the playground.
    Markdown(String),
    Csv,
    Json,
    Picture {
        is_png: bool,
        is_dark: bool,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reply {
    Sheet(Box<Sheet>),
    Export(Form, String),
}

/// All that the page shows of a table.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sheet {
    /// That of its [`Opening`].
    pub number: u32,
    pub is_against_failures: bool,
    /// What can be varied, and what is.
    pub offered: Vec<Variable>,
    pub varied: Vec<Variable>,
    /// Why there is no table, or why the last change was refused.
    pub problem: Option<String>,
    pub grid: Option<Grid>,
    pub is_running: bool,
    /// What each column and each row is made from, if the reader can edit that.
    pub column_parts: Vec<Option<Part>>,
    pub row_parts: Vec<Option<Part>>,
    /// The names of the designs that can be added.
    pub offers: Vec<String>,
    pub editor: Option<Editor>,
    pub chosen: Option<Chosen>,
    pub can_undo: bool,
    /// The fragment of the table's link, or empty.
    pub link: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Variable {
    /// As for `highwater sweep`.
    pub name: String,
    pub label: String,
    pub values: Vec<String>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Editor {
    pub part: Part,
    pub name: String,
    pub text: String,
    /// Changes whenever anything but typing has changed the text.
    pub version: u32,
    pub problem: Option<String>,
    /// The usual settings of a design, each with its present value.
    pub controls: Vec<(Variable, String)>,
    pub can_remove: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Chosen {
    pub place: usize,
    /// Its column and its row.
    pub name: String,
    /// The verdict's first line, or why there is no run.
    pub sentence: String,
    pub is_bad: bool,
    /// Which of how many runs it is, or empty.
    pub tried: String,
    /// The fragment of its run.
    pub run: Option<String>,
}
