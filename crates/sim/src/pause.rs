//! Long work in slices: a function that pauses now and then, and continues when it is resumed.

use std::future::poll_fn;
use std::mem::replace;
use std::pin::{Pin, pin};
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

/// Items of a long list between two pauses: a few milliseconds of work.
pub const ITEMS: usize = 1 << 18;

/// Work that awaits this stops here until it is resumed.
pub fn pause() -> impl Future<Output = ()> {
    let mut has_paused = false;
    poll_fn(move |_| match replace(&mut has_paused, true) {
        true => Poll::Ready(()),
        false => Poll::Pending,
    })
}

/// Continues work up to its next pause. Returns the result once it is done.
pub fn resume<T>(work: Pin<&mut (impl Future<Output = T> + ?Sized)>) -> Option<T> {
    match work.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    }
}

/// Does the work without pauses.
pub fn at_once<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Some(result) = resume(work.as_mut()) {
            return result;
        }
    }
}

/// Calls `advance` at least once, and again while there is time to `spare`. Returns whether the
/// work is finished.
pub fn carry_on(mut advance: impl FnMut() -> bool, spare: &mut dyn FnMut() -> bool) -> bool {
    let mut finished = advance();
    while !finished && spare() {
        finished = advance();
    }
    finished
}

/// Work written as a function that pauses now and then.
pub struct Task<T, S> {
    work: Pin<Box<dyn Future<Output = T>>>,
    /// What the work and its owner tell each other meanwhile.
    pub shared: Rc<S>,
}

impl<T, S> Task<T, S> {
    pub fn new<F: Future<Output = T> + 'static>(
        shared: S,
        work: impl FnOnce(Rc<S>) -> F,
    ) -> Task<T, S> {
        let shared = Rc::new(shared);
        Task { work: Box::pin(work(Rc::clone(&shared))), shared }
    }

    /// Carries on for as long as there is time to spare. Once it has returned the result, the task
    /// is over.
    pub fn carry_on(&mut self, spare: &mut dyn FnMut() -> bool) -> Option<T> {
        let mut result = None;
        let advance = || {
            result = resume(self.work.as_mut());
            result.is_some()
        };
        carry_on(advance, spare);
        result
    }
}
