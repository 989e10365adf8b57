//! Changes to the images of a document.

use super::blocks::{Block, Markup};
use std::path::Path;

pub(crate) struct Draft {
    markup: Markup,
    /// Each line with its end. New lines join the one before them, so blocks keep their numbers.
    lines: Vec<String>,
}

impl Draft {
    pub(crate) fn new(markup: Markup, lines: Vec<String>) -> Draft {
        Draft { markup, lines }
    }

    pub(crate) fn text(&self) -> String {
        self.lines.concat()
    }

    /// Adds an image with its description below a block. With `waits`, its figure needs a click.
    pub(crate) fn add_image(&mut self, block: &Block, file: &Path, description: &str, waits: bool) {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        let mut image = self.markup.image(&name, description);
        if waits && block.element_line().is_some() {
            self.make_wait(block);
        } else if waits {
            image = self.markup.waiting(&image).unwrap_or(image);
        }
        add(&mut self.lines, block, &image);
    }

    /// Makes a block's figure wait for a click. That rewrites its element, or its image's first
    /// line. `None` if nothing has changed.
    pub(crate) fn make_wait(&mut self, block: &Block) -> Option<()> {
        if let Some(line) = block.element_line() {
            let line = Some(&mut self.lines[line]).filter(|it| !it.contains("loading="))?;
            *line = line.replacen("<high-water", "<high-water loading=\"click\"", 1);
            return Some(());
        }
        let old: Vec<&str> = block.image().map(str::trim_end).collect();
        let new = self.markup.waiting(&old.join("\n"))?;
        let new: Vec<&str> = new.lines().take(new.lines().count() + 1 - old.len()).collect();
        let line = &mut self.lines[block.image_line()?];
        let (indent, end) = line.split_once(old[0])?;
        let newline = if end.contains('\r') { "\r\n" } else { "\n" };
        let new: Vec<String> =
            new.iter().map(|it| format!("{indent}{it}").trim_end().to_owned()).collect();
        *line = new.join(newline) + end;
        Some(())
    }
}

/// Adds an image below a block, with the block's indentation and line ends.
fn add(lines: &mut [String], block: &Block, image: &str) {
    let end_of = |line: &String| ["\r\n", "\n", "\r"].into_iter().find(|end| line.ends_with(end));
    let newline = lines[..block.after()].iter().rev().find_map(end_of).unwrap_or("\n");
    let has_gap = lines.get(block.after()).is_none_or(|line| line.trim().is_empty());
    let (last, indent) = (&mut lines[block.after() - 1], block.indent());
    let gap = format!("{}{newline}", indent.trim_end());
    if end_of(last).is_none() {
        *last += newline;
    }
    if let Some(fence) = block.missing_fence() {
        *last += &format!("{indent}{fence}{newline}");
    }
    *last += &gap;
    for line in image.lines() {
        *last += format!("{indent}{line}").trim_end();
        *last += newline;
    }
    if !has_gap {
        *last += &gap;
    }
}
