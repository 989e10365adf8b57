//! Rows of cells in columns.

use std::io::{self, Write};
use unicode_width::UnicodeWidthStr;

/// `paint` gets a cell's row, its column and its text.
pub(crate) fn write(
    rows: &[Vec<String>],
    paint: impl Fn(usize, usize, &str) -> String,
    out: &mut impl Write,
) -> io::Result<()> {
    let width =
        |column| rows.iter().filter_map(|row| row.get(column)).map(|it: &String| it.width()).max();
    let widths: Vec<usize> = (0..).map_while(width).collect();
    for (number, row) in rows.iter().enumerate() {
        let cell = |(column, text): (usize, &String)| {
            paint(number, column, text) + &" ".repeat(widths[column] - text.width() + 2)
        };
        writeln!(out, "{}", row.iter().enumerate().map(cell).collect::<String>().trim_end())?;
    }
    Ok(())
}
