//! What a comparison starts from.

use highwater_sim::{Recording, Run, Schedule};
use std::rc::Rc;

/// Kafka with the script's own settings: a run that has come to its end, or the schedule for one.
pub trait Written {
    /// Calls `look` with the finished run.
    fn with_run<T>(&self, look: impl FnOnce(&Run) -> T) -> T;
}

impl Written for Run {
    fn with_run<T>(&self, look: impl FnOnce(&Run) -> T) -> T {
        look(self)
    }
}

impl Written for Schedule {
    fn with_run<T>(&self, look: impl FnOnce(&Run) -> T) -> T {
        let mut run = Run::recording(self.clone(), Recording::History);
        run.finish();
        look(&run)
    }
}

/// A generic parameter doesn't look through pointers by itself, as `&Run` does.
macro_rules! through {
    ($($pointer:ty),*) => {$(
        impl<W: Written> Written for $pointer {
            fn with_run<T>(&self, look: impl FnOnce(&Run) -> T) -> T {
                W::with_run(self, look)
            }
        }
    )*};
}

through!(&W, &mut W, Box<W>, Rc<W>);
