//! `highwater lookup`: what an error or an alert means, or the answer to a question. Of the pasted
//! text, only an unknown exception is printed: the rest may hold passwords.

use crate::failure::Failure;
use crate::files::{self, ReadError};
use crate::{Answer, json, terminal};
use clap::Args;
use highwater_lookup::{Entry, Headings, Reply, Written};
use highwater_scenario::Lang;
use highwater_scenario::text::Text;
use std::fs::File;
use std::io::{self, Read, Write};
use std::path::Path;

const BYTES_MAX: usize = 64 << 20;
/// Further entries get only their names.
const EXPLAINED_MAX: usize = 5;

#[derive(Args, Debug)]
pub(crate) struct Arguments {
    /// An error, a stack trace, an alert's name or a question; or one file, or `-` for standard
    /// input
    #[arg(value_name = "TEXT", required_unless_present = "list")]
    pub text: Vec<String>,
    /// List the errors and alerts that Highwater knows
    #[arg(long, conflicts_with_all = ["text", "script"])]
    list: bool,
    /// Print only the script of the example, for `highwater run -`
    #[arg(long, conflicts_with = "json")]
    script: bool,
    /// Print JSON, with every entry in full (docs/errors.md describes it)
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(options: &Arguments, chosen: Option<Lang>, out: &mut impl Write) -> Answer {
    let lang = chosen.unwrap_or_default();
    if options.list {
        list(options.json, lang, out)?;
        return Ok(true);
    }
    let reply = ask(&text(&options.text, lang)?, chosen)?;
    if options.json {
        json::write(&reply, out)?;
    } else if options.script {
        out.write_all(script(&reply)?.as_bytes())?;
    } else {
        print(&reply, out)?;
    }
    Ok(true)
}

/// In the language of the question, unless one was `chosen`. Fails if nothing fits.
pub(crate) fn ask(text: &str, chosen: Option<Lang>) -> Result<Reply, Failure> {
    let lang = chosen.unwrap_or_else(|| highwater_lookup::language(text, Lang::En));
    let reply = highwater_lookup::ask(text, lang);
    if reply.is_empty() {
        let headings = reply.answer.headings;
        let nothing = || Failure::new(headings.nothing, headings.nothing_help);
        return Err(reply.unknown.map_or_else(nothing, Failure::from));
    }
    Ok(reply)
}

fn text(arguments: &[String], lang: Lang) -> Result<String, Failure> {
    let is_file = |path: &str| Path::new(path).metadata().is_ok_and(|it| !it.is_dir());
    match arguments {
        [only] if only == "-" => read(Ok(io::stdin().lock()), "<stdin>", lang),
        [only] if is_file(only) => read(File::open(only), only, lang),
        words => Ok(words.join(" ")),
    }
}

fn read(from: io::Result<impl Read>, name: &str, lang: Lang) -> Result<String, Failure> {
    let bytes = from.and_then(|from| files::read_at_most(from, BYTES_MAX));
    let Some(bytes) = bytes.map_err(|error| ReadError::Io(error).about(name, lang))? else {
        return Err(Failure::new(
            format!("{name} is larger than {} MiB", BYTES_MAX >> 20),
            "pass a part of it: `tail -n 10000 FILE | highwater lookup -`",
        ));
    };
    // Spellings are ASCII, so they are found in GBK and Big5 too.
    let text = Text::decode(&bytes).normalized();
    crate::import::check(name, &text, lang)?;
    Ok(text)
}

fn list(as_json: bool, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    let all = highwater_lookup::all();
    if as_json {
        let entries = all.iter().flat_map(|error| highwater_lookup::lookup(error.id, lang).entries);
        return json::write(&entries.collect::<Vec<_>>(), out);
    }
    let width = all.iter().map(|error| error.id.len()).max().unwrap_or(0);
    all.iter().try_for_each(|error| writeln!(out, "{:width$}  {}", error.id, error.name))
}

/// The script of the first entry, or else of the best example.
fn script(reply: &Reply) -> Result<&str, Failure> {
    let answer = &reply.answer;
    let first = answer.entries.first();
    let example = first.map_or(answer.examples.first(), |entry| entry.example.as_ref());
    example.map(|example| example.script.as_str()).ok_or_else(|| {
        if !reply.choices.is_empty() {
            let offer = reply.lead().unwrap_or_default().trim_end_matches(['.', '。']);
            return Failure::new(offer.to_owned(), reply.choices.join(" "));
        }
        let why = first.and_then(|entry| entry.no_example.as_deref());
        let why = why.or(reply.sentence.as_deref()).unwrap_or_default();
        Failure::from(why.trim_end_matches(['.', '。']).to_owned())
    })
}

pub(crate) fn print(reply: &Reply, out: &mut impl Write) -> io::Result<()> {
    let (answer, headings) = (&reply.answer, &reply.answer.headings);
    reply.closest.iter().try_for_each(|question| writeln!(out, "{question}"))?;
    if let Some(lead) = reply.lead() {
        writeln!(out, "{lead}{}", if answer.is_empty() { "" } else { "\n" })?;
    }
    for question in &reply.choices {
        writeln!(out, "  highwater lookup {}", terminal::word(&question.replace('`', "")))?;
    }
    if let [first, others @ ..] = answer.entries.as_slice() {
        print_entry(first, headings, out)?;
        if !others.is_empty() {
            writeln!(out, "\n{}", headings.also)?;
        }
        for (place, entry) in others.iter().enumerate() {
            writeln!(out, "  {}  (highwater lookup {})", entry.name, entry.id)?;
            if place < EXPLAINED_MAX {
                writeln!(out, "    {}", entry.meaning)?;
            }
        }
    }
    if let Some(remark) = reply.remark() {
        writeln!(out, "\n{remark}")?;
    }
    if !answer.examples.is_empty() {
        let gap = if answer.entries.is_empty() { "" } else { "\n" };
        writeln!(out, "{gap}{}", headings.examples)?;
    }
    for example in &answer.examples {
        let id = example.id.as_deref().unwrap_or_default();
        writeln!(out, "  {}\n    highwater run preset:{id}", example.title)?;
    }
    Ok(())
}

fn print_entry(entry: &Entry, headings: &Headings, out: &mut impl Write) -> io::Result<()> {
    // Chinese has full-width punctuation, and no space after it.
    let (space, colon) = if headings.written.is_ascii() { (" ", ": ") } else { ("", "：") };
    writeln!(out, "{}\n  {}", entry.name, entry.meaning)?;
    if entry.written.kind != Written::NotAWrite {
        writeln!(out, "  {}{space}{}", headings.written, entry.written.text)?;
        writeln!(out, "  {}{space}{}", headings.retry, entry.retry.text)?;
    }
    if let Some(client) = &entry.client {
        writeln!(out, "  {}{colon}{}", headings.client, client.text)?;
    }
    writeln!(out, "\n{}", headings.causes)?;
    for (number, cause) in (1..).zip(&entry.causes) {
        writeln!(out, "  {number}. {cause}")?;
    }
    writeln!(out, "\n{}", headings.checks)?;
    for check in &entry.checks {
        writeln!(out, "  {}\n    {}", check.text, check.command)?;
    }
    let Some(example) = &entry.example else {
        return writeln!(out, "\n{}", entry.no_example.as_deref().unwrap_or_default());
    };
    writeln!(out, "\n{}\n  {}", headings.example, example.title)?;
    match &example.id {
        Some(id) => writeln!(out, "    highwater run preset:{id}"),
        None => writeln!(out, "    highwater lookup {} --script | highwater run -", entry.id),
    }
}
