//! What pointers over the charts ask for. A mouse clicks an instant, drags the clock, or
//! with Shift drags the window. A finger taps an instant or drags it sideways; moved up or down it
//! scrolls the page. Two fingers zoom and move the window. Places are pixels of the picture.

/// Farther than this, a pointer no longer clicks.
const STILL: f64 = 6.0;
/// Fingers that are closer than this count as this far apart.
const SPAN_LEAST: f64 = 20.0;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Step {
    /// A finger or the main button goes down.
    Down,
    Move,
    Up,
    /// The browser has taken it over, to scroll.
    Cancel,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pointer {
    pub id: i32,
    pub x: f64,
    pub y: f64,
    pub is_finger: bool,
    pub shift: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Wish {
    Nothing,
    /// Show the values under the pointer.
    Read,
    Click,
    /// Show the instant under the pointer.
    Scrub,
    /// Multiply the window's length, and move what is at one place to another.
    Move {
        factor: f64,
        from: f64,
        to: f64,
    },
}

/// How far a gesture has come.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub enum Gesture {
    #[default]
    Idle,
    Pressed(Pointer),
    Scrubs(Pointer),
    /// The pointer was last seen here.
    Pans(f64),
    Pinches(Pointer, Pointer),
}

impl Gesture {
    pub fn step(&mut self, step: Step, now: Pointer) -> Wish {
        use Gesture::*;
        let (next, wish) = match (*self, step) {
            (Pressed(first) | Scrubs(first), Step::Down) if now.is_finger && now.id != first.id => {
                (Pinches(first, now), Wish::Nothing)
            }
            (_, Step::Down) => (Pressed(now), Wish::Nothing),
            (Idle, Step::Move) if !now.is_finger => (Idle, Wish::Read),
            (Pressed(first), Step::Move) => begin_drag(first, now),
            (Scrubs(_), Step::Move) => (Scrubs(now), Wish::Scrub),
            (Pans(from), Step::Move) => (Pans(now.x), Wish::Move { factor: 1.0, from, to: now.x }),
            (Pinches(a, b), Step::Move) if now.id == a.id => pinch(a, now, b),
            (Pinches(a, b), Step::Move) if now.id == b.id => pinch(b, now, a),
            (Pressed(first), Step::Up) if (now.y - first.y).abs() <= STILL => (Idle, Wish::Click),
            _ => (Idle, Wish::Nothing),
        };
        *self = next;
        wish
    }
}

fn begin_drag(first: Pointer, now: Pointer) -> (Gesture, Wish) {
    let (across, down) = ((now.x - first.x).abs(), (now.y - first.y).abs());
    if across <= STILL || (now.is_finger && across <= down) {
        (Gesture::Pressed(first), Wish::Nothing)
    } else if first.shift {
        (Gesture::Pans(now.x), Wish::Move { factor: 1.0, from: first.x, to: now.x })
    } else {
        (Gesture::Scrubs(now), Wish::Scrub)
    }
}

/// One finger has moved, and the other stays on its instant.
fn pinch(before: Pointer, now: Pointer, other: Pointer) -> (Gesture, Wish) {
    let span = |finger: Pointer| (finger.x - other.x).abs().max(SPAN_LEAST);
    let wish = Wish::Move { factor: span(before) / span(now), from: other.x, to: other.x };
    (Gesture::Pinches(now, other), wish)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Plays steps of pointers with these ids and places. The mouse has the id 0.
    fn play(steps: &[(Step, i32, f64, f64)]) -> Vec<Wish> {
        let mut gesture = Gesture::default();
        let step = |&(step, id, x, y): &(Step, i32, f64, f64)| {
            gesture.step(step, Pointer { id, x, y, is_finger: id > 0, shift: false })
        };
        steps.iter().map(step).filter(|wish| *wish != Wish::Nothing).collect()
    }

    #[test]
    fn a_drag_moves_the_clock_and_is_no_click_even_back_at_its_start() {
        let steps = [(Step::Down, 50.0), (Step::Move, 90.0), (Step::Move, 52.0), (Step::Up, 52.0)];
        let wishes = play(&steps.map(|(step, x)| (step, 0, x, 0.0)));
        assert_eq!(wishes, [Wish::Scrub; 2]);
    }

    #[test]
    fn a_finger_that_moves_down_leaves_the_time_alone() {
        let steps = [(Step::Down, 1, 50.0, 0.0), (Step::Move, 1, 58.0, 40.0)];
        assert_eq!(play(&[steps[0], steps[1], (Step::Up, 1, 58.0, 40.0)]), []);
    }

    #[test]
    fn fingers_that_part_zoom_in_and_lifting_them_is_no_tap() {
        let wishes = play(&[
            (Step::Down, 1, 100.0, 0.0),
            (Step::Down, 2, 150.0, 0.0),
            (Step::Move, 2, 200.0, 0.0),
            (Step::Up, 2, 200.0, 0.0),
            (Step::Up, 1, 100.0, 0.0),
        ]);
        assert_eq!(wishes, [Wish::Move { factor: 0.5, from: 100.0, to: 100.0 }]);
    }
}
