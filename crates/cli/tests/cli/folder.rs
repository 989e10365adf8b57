//! A temporary folder in which the tool is called.

use crate::tool::Outcome;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

pub(crate) const SCRIPT: &str = "topic orders replicas=[1,2,3]\nrun 1s\n";
/// A script with an expectation that doesn't hold.
pub(crate) const FAILING: &str =
    "# Title\ntopic orders replicas=[1,2,3]\nexpect leader of orders/0 = 2\n";

pub(crate) fn fenced(script: &str) -> String {
    format!("```hw\n{script}```\n")
}

pub(crate) struct Folder(tempfile::TempDir);

impl Folder {
    pub(crate) fn with(name: &str, contents: impl AsRef<[u8]>) -> Folder {
        let folder = Folder(tempfile::tempdir().expect("there is room for temporary files"));
        folder.put(name, contents);
        folder
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn put(&self, name: &str, contents: impl AsRef<[u8]>) {
        let path = self.path(name);
        fs::create_dir_all(path.parent().expect("it is in the folder")).expect("it can be made");
        fs::write(path, contents).expect("it can be written");
    }

    pub(crate) fn bytes(&self, name: &str) -> Vec<u8> {
        fs::read(self.path(name)).expect("it is there")
    }

    pub(crate) fn text(&self, name: &str) -> String {
        String::from_utf8(self.bytes(name)).expect("it is UTF-8")
    }

    /// The names at the top, sorted.
    pub(crate) fn names(&self) -> Vec<String> {
        let entries = fs::read_dir(&self.0).expect("it is there").flatten();
        let mut names: Vec<_> = entries.map(|it| it.file_name().to_string_lossy().into()).collect();
        names.sort();
        names
    }

    pub(crate) fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_highwater"));
        command.args(arguments).current_dir(&self.0);
        command
    }

    /// Calls the tool, which must end with this status.
    #[track_caller]
    pub(crate) fn call(&self, arguments: &[&str], status: i32) -> Outcome {
        let output = self.command(arguments).output().expect("the tool starts");
        let text = |bytes| String::from_utf8(bytes).expect("it writes text");
        let (stdout, stderr) = (text(output.stdout), text(output.stderr));
        assert_eq!(output.status.code(), Some(status), "{arguments:?}\n{stdout}{stderr}");
        Outcome { status, stdout, stderr }
    }
}
