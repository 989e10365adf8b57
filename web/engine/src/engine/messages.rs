//! The messages around an instant, as a space-time diagram.

use super::run::Done;
use crate::i18n::Lang;
use highwater_chart::{Options, Selection, SpaceTime};
use highwater_protocol::{Micros, PartitionId, Time};
use std::rc::Rc;

/// More messages than these are not drawn: nobody could tell them apart.
const MESSAGES_MAX: usize = 1_200;

pub(crate) const WINDOWS: [Micros; 5] = [
    Micros::from_millis(5),
    Micros::from_millis(20),
    Micros::from_millis(100),
    Micros::from_millis(500),
    Micros::from_millis(2_000),
];

/// Which messages are drawn: the partitions (first the one that the page shows), the time window,
/// whether with routine, the width and the language.
pub(crate) type Wanted = (Vec<PartitionId>, (Time, Time), bool, u32, Lang);

/// The window of a length that an instant lies in. It moves by halves, so that the picture stands
/// still while the cursor moves through its middle.
pub(crate) fn window(time: Time, length: Micros, end: Time) -> (Time, Time) {
    let half = (length.0 / 2).max(1);
    let from = time.0.saturating_sub(half / 2) / half * half;
    let from = from.min(end.0.saturating_sub(length.0));
    (Time(from), Time(from + length.0).min(end))
}

/// The number of messages, and a picture unless there are too many.
pub(crate) type Drawn = (usize, Option<SpaceTime>);

impl Done {
    /// The number of messages, and a picture unless there are too many. The last picture is kept,
    /// so that a pointer can find messages in it.
    pub(crate) fn messages(&self, wanted: Wanted) -> Rc<Drawn> {
        let mut drawn = self.mail.borrow_mut();
        if let Some((_, picture)) = drawn.as_ref().filter(|(of, _)| *of == wanted) {
            return Rc::clone(picture);
        }
        let (partitions, window, routine, width, language) = &wanted;
        let options = Options {
            width: *width,
            partition: partitions.first().copied().unwrap_or(PartitionId(0)),
            window: Some(*window),
            language: *language,
            id: "messages".to_owned(),
            ..Options::default()
        };
        let selection = Selection { partitions, routine: *routine, most: MESSAGES_MAX };
        let picture = Rc::new(SpaceTime::new(&self.run, selection, &options));
        Rc::clone(&drawn.insert((wanted, picture)).1)
    }
}
