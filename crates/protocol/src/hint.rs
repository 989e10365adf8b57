//! Branch hints for data structures and the simulator's loop. Kafka's rules don't use them, so that
//! they read like the code that they model.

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
