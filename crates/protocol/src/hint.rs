//! Tells the compiler what is rare in a long run, so that the usual code needs fewer jumps.

/// Like `core::hint::unlikely`, which isn't stable yet.
#[inline(always)]
pub fn unlikely(condition: bool) -> bool {
    if condition {
        core::hint::cold_path();
    }
    condition
}

#[inline(always)]
pub fn likely(condition: bool) -> bool {
    !unlikely(!condition)
}
