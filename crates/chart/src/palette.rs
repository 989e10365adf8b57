//! Colours. Each means a state, and nothing depends on colour alone.

/// The colours of a theme, each with its name.
pub(crate) fn colours(dark: bool) -> Vec<(&'static str, &'static str)> {
    let lines = include_str!("look/palette.txt").lines().filter(|line| !line.starts_with('#'));
    let colours = lines.filter_map(|line| {
        let mut words = line.split_whitespace();
        let (name, light, on_dark) = (words.next()?, words.next()?, words.next()?);
        Some((name, if dark { on_dark } else { light }))
    });
    colours.collect()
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

    /// Text has the contrast that WCAG AA asks for, on each ground that it stands on.
    #[test]
    fn colours_can_be_read() {
        let grounds = [
            ("ink muted accent ok bad warn group", "panel"),
            ("ink muted accent bad warn group", "track wash warn-wash"),
            ("ink", "pale line"),
            ("bad", "bad-wash"),
            ("group", "group-wash"),
            ("alert-on", "alert"),
        ];
        for colours in [false, true].map(colours) {
            let of = |name: &str| colours.iter().find(|known| known.0 == name).unwrap().1;
            for (texts, grounds) in grounds {
                for (text, ground) in
                    texts.split(' ').flat_map(|it| grounds.split(' ').map(move |on| (it, on)))
                {
                    assert!(contrast(of(text), of(ground)) >= 4.5, "{text} on {ground}");
                }
            }
        }
    }
}
