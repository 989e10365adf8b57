//! Runs the tool.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

pub(crate) struct Outcome {
    pub status: i32,
    pub stdout: String,
    pub stderr: String,
}

/// Calls `highwater` with `arguments`, words with spaces between, and `input` to read.
pub(crate) fn highwater(arguments: &str, input: &str) -> Outcome {
    let mut command = Command::new(env!("CARGO_BIN_EXE_highwater"));
    command.args(arguments.split_whitespace()).current_dir(root());
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the tool starts");
    let mut stdin = child.stdin.take().expect("it has an input");
    // Who does not read all of its input has closed it, which is no fault.
    let _ = stdin.write_all(input.as_bytes());
    drop(stdin);
    let output = child.wait_with_output().expect("it ends");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("it writes text");
    Outcome {
        status: output.status.code().expect("nothing has killed it"),
        stdout: text(output.stdout),
        stderr: text(output.stderr),
    }
}

/// The root of the checkout, where every call is made.
pub(crate) fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("crates/cli is in the checkout")
}
