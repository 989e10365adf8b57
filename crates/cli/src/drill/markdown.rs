//! A drill's report for a pull request: the findings and the diff. The rest is folded.

use super::formats::{lead, not_judged, title};
use highwater_import::drill::DrillReport;
use highwater_import::survey::Patch;
use highwater_scenario::Lang;
use highwater_words::texts;
use std::io::{self, Write};

pub(crate) fn write(
    report: &DrillReport,
    patch: &Patch,
    lang: Lang,
    out: &mut impl Write,
) -> io::Result<()> {
    let (t, page) = (texts(lang).drill, Page::of(report));
    writeln!(out, "## {}\n", page.escaped(&report.headline))?;
    match &report.setups[..] {
        [] => {}
        [only] => writeln!(out, "{}", only.setup)?,
        all => {
            writeln!(
                out,
                "| {} | {} | {} |\n|---|---|---|",
                t.column_setup, t.column_result, t.column_cluster
            )?;
            for setup in all {
                writeln!(
                    out,
                    "| {} | {} | {} |",
                    page.cell(&setup.name),
                    setup.summary,
                    setup.setup
                )?;
            }
        }
    }
    lead(report, lang).iter().try_for_each(|line| writeln!(out, "\n{}", page.escaped(line)))?;
    page.list(t.missing, &report.cannot_tell, out)?;
    for (number, finding) in (1..).zip(&report.findings) {
        writeln!(out, "\n### {number}. {}\n", page.escaped(&title(report, finding, lang)))?;
        finding.details.iter().try_for_each(|line| writeln!(out, "- {}", page.escaped(line)))?;
    }
    if !patch.files.is_empty() {
        writeln!(out, "\n### {}\n\n{}", t.patch, fenced("diff", &patch.brief(), 0))?;
    }
    if !patch.steps.is_empty() {
        writeln!(out, "\n### {}", t.steps)?;
    }
    for (message, text) in &patch.steps {
        let (number, message) = message.split_once(' ').unwrap_or_default();
        writeln!(out, "\n{number} {}", page.escaped(message))?;
        text.iter().try_for_each(|it| writeln!(out, "\n{}", fenced("", it, number.len() + 1)))?;
    }
    writeln!(out, "\n<details><summary>{}</summary>", t.details)?;
    page.list(t.tried, &report.outcomes, out)?;
    page.list(t.restarts, &report.restart.sentences, out)?;
    page.list(
        t.remarks,
        &report.remarks.iter().map(|it| it.message.clone()).collect::<Vec<_>>(),
        out,
    )?;
    page.list(t.not_judged, &not_judged(report, lang), out)?;
    page.list(t.warnings, &report.warnings, out)?;
    for (number, finding) in (1..).zip(&report.findings) {
        if let Some(script) = &finding.script {
            writeln!(out, "\n### {number}. {}\n\n{}", t.script, fenced("hw", script, 0))?;
        }
    }
    writeln!(out, "\n</details>")
}

/// A block of code that nothing in `text` can close. `indent` is that of the list item around it.
fn fenced(language: &str, text: &str, indent: usize) -> String {
    let fence = "~".repeat(3.max(longest_run(text, '~') + 1));
    let block = format!("{fence}{language}\n{}\n{fence}", text.trim_end_matches('\n'));
    Vec::from_iter(block.lines().map(|line| format!("{:indent$}{line}", ""))).join("\n")
}

fn code(text: &str) -> String {
    let fence = "`".repeat(longest_run(text, '`') + 1);
    // A reader takes one space from each end.
    let is_padded = text.starts_with(['`', ' ']) || text.ends_with(['`', ' ']);
    let space = if is_padded { " " } else { "" };
    format!("{fence}{space}{text}{space}{fence}")
}

fn longest_run(text: &str, of: char) -> usize {
    text.split(|c| c != of).map(str::len).max().unwrap_or(0)
}

struct Page<'a> {
    /// The names that Markdown or GitHub could take for markup, the longest first.
    names: Vec<&'a str>,
}

impl Page<'_> {
    fn of(report: &DrillReport) -> Page<'_> {
        let read = report.setups.iter().flat_map(|setup| setup.files.iter().chain([&setup.name]));
        let all = read.chain(&report.not_read).chain(report.doubts.iter().map(|it| &it.file));
        // A command can name a file's folder. Only a backtick in it could end that command.
        let folders = all.clone().flat_map(|it| it.match_indices('/').map(|(at, _)| &it[..at]));
        let all = all.map(String::as_str).chain(folders.filter(|it| it.contains('`')));
        let is_plain = |name: &str| {
            name.chars().all(|c| c.is_alphanumeric() || "./-".contains(c)) && !name.contains("www.")
        };
        let mut names: Vec<&str> = all.filter(|it| !is_plain(it)).collect();
        names.sort_by_key(|name| std::cmp::Reverse(name.len()));
        Page { names }
    }

    fn list(&self, heading: &str, lines: &[String], out: &mut impl Write) -> io::Result<()> {
        if !lines.is_empty() {
            writeln!(out, "\n### {heading}\n")?;
        }
        lines.iter().try_for_each(|line| writeln!(out, "- {}", self.escaped(line)))
    }

    /// Keeps a sentence's code, writes those names as code, and escapes the rest.
    fn escaped(&self, sentence: &str) -> String {
        let line = self.joined(sentence, code);
        // At the start of a block, these would begin a list.
        let marker = line.trim_start_matches(|c: char| c.is_ascii_digit());
        match [". ", ") ", "- ", "+ "].iter().any(|it| marker.starts_with(it)) {
            true => format!("{}\\{marker}", &line[..line.len() - marker.len()]),
            false => line,
        }
    }

    /// In a table, a bar ends the cell even inside code.
    fn cell(&self, sentence: &str) -> String {
        self.joined(sentence, |text| code(text).replace('|', "\\|"))
    }

    fn joined(&self, sentence: &str, code: fn(&str) -> String) -> String {
        let parts = self.parts(sentence);
        let run = |run: &[(bool, &str)]| {
            let text = run.iter().map(|it| it.1).collect::<String>().replace('\n', "\\n");
            let mark = |c| "<>*_[{|\\~^&#$`".contains(c).then_some('\\').into_iter().chain([c]);
            if run[0].0 { code(&text) } else { text.chars().flat_map(mark).collect() }
        };
        parts.chunk_by(|one, next| one.0 == next.0).map(run).collect()
    }

    /// The names and the other characters of a sentence, each with whether it is code.
    fn parts<'t>(&self, sentence: &'t str) -> Vec<(bool, &'t str)> {
        let (mut parts, mut is_code, mut rest) = (Vec::new(), false, sentence);
        while let Some(character) = rest.chars().next() {
            let name = self.names.iter().find(|it| rest.starts_with(**it));
            let (part, after) = rest.split_at(name.map_or(character.len_utf8(), |it| it.len()));
            match name {
                None if character == '`' => is_code = !is_code,
                _ => parts.push((is_code || name.is_some(), part)),
            }
            rest = after;
        }
        parts
    }
}
