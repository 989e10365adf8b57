//! Figures as both sides show them.

pub use highwater_chart::svg::Num;
pub use highwater_explain::message::figures;
pub use highwater_explain::message::figures::{count, duration, instant};

/// A share given in millionths: `98.4 %`; less than the whole never reads as the whole.
pub fn share(ppm: u64) -> String {
    let tenths = (ppm + 500) / 1_000;
    let tenths = if ppm < 1_000_000 { tenths.min(999) } else { tenths };
    match tenths % 10 {
        0 => format!("{} %", tenths / 10),
        rest => format!("{}.{rest} %", tenths / 10),
    }
}

/// A range of numbers: `812–831`.
pub fn numbers(first: u64, how_many: u64) -> String {
    match how_many {
        0 | 1 => first.to_string(),
        _ => format!("{first}–{}", first + how_many - 1),
    }
}
