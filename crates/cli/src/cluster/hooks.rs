//! The options for faults that a shell command carries out. `cluster` and `test` share them.

use crate::failure::Failure;
use highwater_live::{Hooks, Script};

#[derive(clap::Args, Debug)]
#[group(id = "hooks")]
pub(crate) struct Arguments {
    /// A shell command that kills a service that signals don't reach, such as `docker kill app`
    #[arg(long, value_name = "COMMAND", requires = "command")]
    kill: Option<String>,
    /// A shell command that takes down a dependency of the program, such as its database
    #[arg(long = "break", value_name = "COMMAND", requires = "mend")]
    take_down: Option<String>,
    /// A shell command that brings that dependency back
    #[arg(long, value_name = "COMMAND", requires = "take_down")]
    mend: Option<String>,
}

impl Arguments {
    pub(crate) fn read(&self, script: &Script) -> Result<Hooks, Failure> {
        let break_and_mend = self.take_down.clone().zip(self.mend.clone()).map(Into::into);
        if break_and_mend.is_none() && script.breaks_dependency() {
            return Err(lacks_commands(&script.source.name));
        }
        Ok(Hooks { kill: self.kill.clone(), break_and_mend, folder: None })
    }
}

pub(crate) fn lacks_commands(scenario: &str) -> Failure {
    let help = "add them, as in: --break 'docker stop db' --mend 'docker start db'";
    Failure::new(format!("{scenario} needs commands that break and mend the dependency"), help)
}
