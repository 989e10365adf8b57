//! How wide a text is, without a font at hand. Pictures ask for Arial, or a font with its widths.

/// Widths of the characters from space to tilde, in hundredths of the size and rounded up.
const REGULAR: [u8; 95] = [
    28, 28, 36, 56, 56, 89, 67, 20, 34, 34, 39, 59, 28, 34, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56,
    56, 56, 28, 28, 59, 59, 59, 56, 102, 67, 67, 73, 73, 67, 62, 78, 73, 28, 50, 67, 56, 84, 73,
    78, 67, 78, 73, 67, 62, 73, 67, 95, 67, 67, 62, 28, 28, 28, 47, 56, 34, 56, 56, 50, 56, 56, 28,
    56, 56, 23, 23, 50, 23, 84, 56, 56, 56, 56, 34, 50, 28, 56, 50, 73, 50, 50, 50, 34, 26, 34, 59,
];
const BOLD: [u8; 95] = [
    28, 34, 48, 56, 56, 89, 73, 24, 34, 34, 39, 59, 28, 34, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56,
    56, 56, 34, 34, 59, 59, 59, 62, 98, 73, 73, 73, 73, 67, 62, 78, 73, 28, 56, 73, 62, 84, 73, 78,
    67, 78, 73, 67, 62, 73, 67, 95, 67, 67, 62, 34, 28, 34, 59, 56, 34, 56, 62, 56, 62, 56, 34, 62,
    62, 28, 28, 56, 28, 89, 62, 62, 62, 62, 39, 56, 34, 62, 56, 78, 56, 56, 50, 39, 28, 39, 59,
];

/// Upper bound of the width of `text` at `size` pixels, in the pictures' font.
pub fn text_width(text: &str, size: f64, bold: bool) -> f64 {
    let widths = if bold { &BOLD } else { &REGULAR };
    let width = |c: char| match c {
        ' '..='~' => u32::from(widths[c as usize - 32]),
        '\u{a0}' => 28,
        '·' => 34,
        '–' | '≤' => 56,
        '×' | '−' | 'µ' => 59,
        // An ideograph fills its square.
        _ => 100,
    };
    f64::from(text.chars().map(width).sum::<u32>()) * size / 100.0
}

/// `text`, or as much of its beginning as fits, with an ellipsis.
pub(crate) fn shortened(text: &str, size: f64, bold: bool, width: f64) -> String {
    if text_width(text, size, bold) <= width {
        return text.to_string();
    }
    let mut short: Vec<char> = text.chars().collect();
    while short.pop().is_some() {
        let candidate: String = short.iter().chain(['…'].iter()).collect();
        if text_width(&candidate, size, bold) <= width {
            return candidate;
        }
    }
    String::new()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_text_fits() {
        assert_eq!(shortened("audit", 10.0, false, 40.0), "audit");
        let short = shortened("a-very-long-consumer", 10.0, false, 60.0);
        assert!(short.ends_with('…') && text_width(&short, 10.0, false) <= 60.0, "{short}");
        assert_eq!(shortened("wide", 10.0, false, 3.0), "");
    }

    #[test]
    fn ideographs_are_square() {
        assert_eq!(text_width("高水位", 10.0, false), 30.0);
    }
}
