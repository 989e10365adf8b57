//! The keys of the browser's storage. `web/js/build.mjs` gives them to the script in `index.html`,
//! as `KEYS`.

/// Each of the reader's own scripts is kept under this and its id. Another form of them gets other
/// keys, so that an older page that is still open never spoils them.
pub const SCRIPT_PREFIX: &str = "highwater.scripts.2.";
/// Where earlier releases kept all scripts. Each stays there until it is opened or changed.
pub const SCRIPTS: &str = "highwater.scripts.1";
/// Where a text is kept that the engine hasn't read yet. Earlier versions kept their script there.
pub const SCRIPT: &str = "highwater.script";
pub const LANGUAGE: &str = "highwater.language";
/// Where it is kept that single characters are no shortcuts.
pub const SHORTCUTS: &str = "highwater.shortcuts";
/// Where it is kept which steps of the lessons are finished, and what the reader wrote in them.
pub const LESSONS: &str = "highwater.lessons";
/// Where the width of the script and the height of the cluster are kept, in CSS pixels.
pub const SCRIPT_WIDTH: &str = "highwater.script-width";
pub const CLUSTER_HEIGHT: &str = "highwater.cluster-height";
pub const THEME: &str = "highwater.theme";
