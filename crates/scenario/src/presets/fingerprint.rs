//! Tells scripts apart without comparing their texts. The build uses this too.

/// A hash (FNV-1a) of the words of a script in its canonical form, without comments and release.
pub fn fingerprint(text: &str) -> u32 {
    let lines = text.lines().filter(|line| !line.starts_with("kafka "));
    let words = lines.filter_map(|line| line.split('#').next()).flat_map(str::split_whitespace);
    let add = |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    words.flat_map(str::bytes).fold(0x811c_9dc5, add)
}
