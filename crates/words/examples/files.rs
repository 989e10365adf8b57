//! Writes the texts that the page loads on demand into a folder, one file per language.

use highwater_words::{FILES, Lang};
use std::path::PathBuf;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let folder = env::args_os().nth(1).map(PathBuf::from).unwrap_or_default();
    let mut files = Lang::ALL.iter().zip(FILES);
    files.try_for_each(|((_, tag), text)| fs::write(folder.join(format!("{tag}.txt")), text))
}
