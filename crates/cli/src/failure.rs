//! Why a command could not be carried out, and what to do about it.

use crate::paint::Paint;
use crate::terminal;
use std::io;

#[derive(Debug)]
pub(crate) enum Failure {
    /// Something is wrong with what was asked.
    Told {
        /// What, as a sentence without full stop.
        message: String,
        help: Option<String>,
    },
    /// The script has errors.
    Script {
        rendered: String,
        /// What therefore was not done, as a sentence without full stop.
        message: String,
    },
    /// Standard error already says what went wrong.
    Reported,
}

impl Failure {
    pub(crate) fn new(message: impl Into<String>, help: impl Into<String>) -> Failure {
        Failure::Told { message: message.into(), help: Some(help.into()) }
    }

    pub(crate) fn message(&self) -> &str {
        match self {
            Failure::Told { message, .. } | Failure::Script { message, .. } => message,
            Failure::Reported => "",
        }
    }

    /// Prints it to standard error.
    pub(crate) fn report(&self) {
        terminal::complain(&self.painted(Paint::of_stderr()));
    }

    /// As it is printed, with the end of the line.
    pub(crate) fn painted(&self, paint: Paint) -> String {
        let error = paint.red("error");
        match self {
            Failure::Told { message, help: None } => format!("{error}: {message}\n"),
            Failure::Told { message, help: Some(help) } => {
                format!("{error}: {message}\n  {}: {help}\n", paint.bold("help"))
            }
            Failure::Script { rendered, message } => format!("{rendered}\n{error}: {message}\n"),
            Failure::Reported => String::new(),
        }
    }
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Failure {
        format!("can't write the output: {error}").into()
    }
}

impl From<highwater_live::Error> for Failure {
    fn from(highwater_live::Error { message, help }: highwater_live::Error) -> Failure {
        Failure::Told { message, help }
    }
}

/// What is wrong, where nothing helps.
impl From<String> for Failure {
    fn from(message: String) -> Failure {
        Failure::Told { message, help: None }
    }
}
