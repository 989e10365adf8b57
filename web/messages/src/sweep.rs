//! What the page tells the program of tables (`web/src/table`). That answers with a `Msg`.

use crate::i18n::Lang;
use crate::msg::Overlay;
use serde::{Deserialize, Serialize};

/// How the table was last opened.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Opening {
    /// How many there have been.
    pub number: u32,
    pub script: String,
    /// What to vary, as for `highwater sweep`. If it is empty, the reader chooses.
    pub asked: Vec<String>,
    /// The fragment of a link that has a table, or empty.
    pub link: String,
    /// A setting that the script's harm depends on.
    pub deciding: Option<String>,
}

/// All that the table needs of the page around it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Frame {
    pub opening: Opening,
    pub lang: Lang,
    pub embed: bool,
    pub overlay: Option<Overlay>,
    /// The fragment of the last `Msg::ExplainSwept`, and the reason of its run.
    pub reason: Option<(String, String)>,
}
