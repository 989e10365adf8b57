//! Colours: of the surface, and of brokers. A colour means a broker or a state, never both, and
//! nothing depends on colour alone.

use highwater_protocol::NodeId;

/// Number of broker colours; ids beyond start over, with another dash pattern.
pub const SLOTS: u16 = 8;

/// Which colour a broker has, 1 to 8: by its id alone, so that it is the same everywhere. The
/// stylesheet calls them `--hw-r1` to `--hw-r8`.
pub fn slot(broker: NodeId) -> u16 {
    (broker.0 + SLOTS - 1) % SLOTS + 1
}

/// Which dash pattern a broker's line has, 0 (solid) to 4: the second cue. The same colour comes
/// with another one, and lines that lie upon each other show through each other's gaps.
pub fn dash(broker: NodeId) -> u16 {
    (broker.0 + 4) % 5
}

/// The colours of a theme, each with its name: all but those of brokers, then those of `slots`.
pub(crate) fn colours(slots: &[u16], dark: bool) -> Vec<(&'static str, &'static str)> {
    let lines = include_str!("look/palette.txt").lines().filter(|line| !line.starts_with('#'));
    let colours = lines.filter_map(|line| {
        let mut words = line.split_whitespace();
        let (name, light, on_dark) = (words.next()?, words.next()?, words.next()?);
        Some((name, if dark { on_dark } else { light }))
    });
    // `r3-text` is a colour of slot 3.
    let slot = |name: &str| name.strip_prefix('r')?.get(..1)?.parse().ok();
    colours.filter(|(name, _)| slot(name).is_none_or(|slot| slots.contains(&slot))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Relative luminance of `#rrggbb` (WCAG 2), with powers replaced by a square: close enough.
    fn luminance(colour: &str) -> f64 {
        let part = |i: usize| {
            let value = u8::from_str_radix(&colour[i..i + 2], 16).unwrap();
            let share = f64::from(value) / 255.0;
            if share <= 0.03928 { share / 12.92 } else { ((share + 0.055) / 1.055).powf(2.4) }
        };
        0.2126 * part(1) + 0.7152 * part(3) + 0.0722 * part(5)
    }

    fn contrast(a: &str, b: &str) -> f64 {
        let (a, b) = (luminance(a), luminance(b));
        (a.max(b) + 0.05) / (a.min(b) + 0.05)
    }

    /// Text has at least the contrast that WCAG AA asks for, lines what it asks for graphics. The
    /// page draws the cluster beside the charts: in the same colours.
    #[test]
    fn colours_can_be_read_and_are_those_of_the_page() {
        let css = include_str!("../../../web/style/base.css");
        let all: Vec<u16> = (1..=SLOTS).collect();
        let [light, dark] = [false, true].map(|dark| colours(&all, dark));
        for colours in [&light, &dark] {
            let of = |name: &str| colours.iter().find(|known| known.0 == name).unwrap().1;
            for (name, colour) in colours {
                let (ground, least) = match name.split_once('-') {
                    Some((fill, "on")) => (of(fill), 4.5),
                    None if name.len() == 2 => (of("panel"), 2.2),
                    _ if ["panel", "line", "track", "alert", "loss"].contains(name) => continue,
                    _ => (of("panel"), 4.5),
                };
                assert!(contrast(colour, ground) >= least, "{name}: {colour} on {ground}");
            }
        }
        for ((name, light), (_, dark)) in
            light.iter().zip(&dark).filter(|c| c.0.0.starts_with('r') || c.0.0 == "group")
        {
            let line = format!("--hw-{name}: light-dark({light}, {dark});");
            assert!(css.contains(&line), "{line}");
        }
    }

    /// The place of `#rrggbb` on the colour wheel, in degrees.
    fn hue(colour: &str) -> f64 {
        let part = |i: usize| f64::from(u8::from_str_radix(&colour[i..i + 2], 16).unwrap());
        let [red, green, blue] = [1, 3, 5].map(part);
        (3_f64.sqrt() * (green - blue)).atan2(2.0 * red - green - blue).to_degrees()
    }

    #[test]
    fn no_broker_has_the_colour_of_a_state() {
        for dark in [false, true] {
            let all = colours(&Vec::from_iter(1..=SLOTS), dark);
            let states = all.iter().filter(|it| ["ok", "bad", "warn", "alert"].contains(&it.0));
            for (state, of_state) in states {
                for (broker, own) in all.iter().filter(|it| it.0.len() == 2 && it.0 != "ok") {
                    let apart = (hue(own) - hue(of_state)).rem_euclid(360.0);
                    assert!((30.0..=330.0).contains(&apart), "{broker} and {state}: {apart}");
                }
            }
        }
    }

    #[test]
    fn a_broker_keeps_its_colour() {
        assert_eq!([1, 2, 8, 9, 0].map(|id| slot(NodeId(id))), [1, 2, 8, 1, 8]);
        assert_ne!(dash(NodeId(1)), dash(NodeId(9)));
    }
}
