//! The names of files as paths. Nothing here looks at a disk.

const SEPARATORS: [char; 2] = ['/', '\\'];

/// The name without its folder.
pub(crate) fn base(path: &str) -> &str {
    path.rsplit(SEPARATORS).next().unwrap_or(path)
}

/// The same path with `/`, without `.`, and with as few `..` as possible.
pub(crate) fn normal(path: &str) -> String {
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split(SEPARATORS).filter(|part| !["", "."].contains(part)) {
        match parts.last() {
            Some(last) if part == ".." && *last != ".." => drop(parts.pop()),
            _ => parts.push(part),
        }
    }
    let root = if path.starts_with(SEPARATORS) { "/" } else { "" };
    root.to_owned() + &parts.join("/")
}

/// Empty for the working folder.
pub(crate) fn folder(path: &str) -> String {
    normal(&path[..path.len() - base(path).len()])
}

/// The path that a file means when it names another.
pub(crate) fn beside(file: &str, named: &str) -> String {
    match named.starts_with(SEPARATORS) {
        true => normal(named),
        false => normal(&format!("{}{named}", &file[..file.len() - base(file).len()])),
    }
}

/// How many folders two normal paths share at their start.
pub(crate) fn shared_depth(one: &str, other: &str) -> usize {
    let parts = one.split('/').zip(other.split('/'));
    parts.take_while(|(one, other)| one == other).filter(|(one, _)| !one.is_empty()).count()
}

/// Whether a normal path is a folder itself, or below it.
pub(crate) fn is_within(path: &str, folder: &str) -> bool {
    let rest = path.strip_prefix(folder);
    folder.is_empty() || rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

#[test]
fn a_file_names_another_from_its_own_folder() {
    assert_eq!(beside("./a/b/compose.yml", "../c/./.env"), "a/c/.env");
    assert_eq!(beside("compose.yml", "../.env"), "../.env");
    assert_eq!(beside("C:\\a\\compose.yml", "k.yml"), "C:/a/k.yml");
    assert_eq!([folder("/a/b.yml"), folder("./b.yml")], ["/a", ""]);
    assert!(is_within("a/b", "a") && !is_within("ab/c", "a"));
}
