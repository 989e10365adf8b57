//! Wall-clock times, as logs write them.

use chrono::{DateTime, Datelike, NaiveDate, Timelike, Weekday};

/// Milliseconds since 1970. A time without a zone is taken as it is written.
pub(crate) type Millis = i64;

pub(crate) const SECOND: Millis = 1_000;
/// The lines about one start, one failure or one deletion lie within this time.
pub(crate) const MOMENT: Millis = 60 * SECOND;
pub(crate) const HOUR: Millis = 3_600 * SECOND;
pub(crate) const DAY: Millis = 24 * HOUR;

fn digits(text: &[u8]) -> Option<u32> {
    let digit = |byte: &u8| byte.is_ascii_digit().then(|| u32::from(byte - b'0'));
    text.iter().try_fold(0, |number, byte| Some(number * 10 + digit(byte)?))
}

/// `None` for a number that no log of Kafka can have as its time.
pub(crate) fn plausible(time: Millis) -> Option<Millis> {
    (0..100_000 * DAY).contains(&time).then_some(time)
}

/// Reads `2024-05-01 03:10:00,123` or its form in ISO 8601. Returns the text after it too.
pub(crate) fn parse(text: &[u8]) -> Option<(Millis, &[u8])> {
    let (head, mut rest) = text.split_first_chunk::<19>()?;
    if [head[4], head[7], head[13], head[16]] != *b"--::" || !matches!(head[10], b' ' | b'T') {
        return None;
    }
    let two = |at: usize| digits(&head[at..at + 2]);
    let date = NaiveDate::from_ymd_opt(digits(&head[..4])? as i32, two(5)?, two(8)?)?;
    let mut time = date.and_hms_opt(two(11)?, two(14)?, two(17)?)?.and_utc().timestamp_millis();
    if let [b',' | b'.', fraction @ ..] = rest {
        let count = fraction.iter().take_while(|byte| byte.is_ascii_digit()).count();
        let kept = count.min(3);
        time += Millis::from(digits(&fraction[..kept])? * 10_u32.pow(3 - kept as u32));
        rest = &fraction[count..];
    }
    match rest {
        [b'Z', after @ ..] => rest = after,
        [sign @ (b'+' | b'-'), a, b, b':', c, d, after @ ..]
        | [sign @ (b'+' | b'-'), a, b, c, d, after @ ..] => {
            let zone = Millis::from(digits(&[*a, *b])? * 60 + digits(&[*c, *d])?) * 60 * SECOND;
            time -= if *sign == b'+' { zone } else { -zone };
            rest = after;
        }
        _ => {}
    }
    Some((plausible(time)?, rest))
}

/// Whether a time has a day. One without is in the first days of 1970, after those of lines that
/// have no time at all.
pub(crate) fn has_date(time: Millis) -> bool {
    time > 365 * DAY
}

/// Also reads Log4j's other forms: `2024/05/01 03:10:00`, `24/05/01 03:10:00`,
/// `01 May 2024 03:10:00,123`, and `03:10:00,123` without a day.
pub(crate) fn parse_any(text: &[u8]) -> Option<(Millis, &[u8])> {
    const FORMS: [(&str, usize); 4] =
        [("%Y/%m/%d ", 11), ("%y/%m/%d ", 9), ("%d %b %Y ", 12), ("%Y-%m-%d_", 11)];
    if !text.first()?.is_ascii_digit() {
        return None;
    }
    let on = |day: Millis, at: usize| {
        let clock = text.get(at..text.len().min(at + 40)).filter(|it| it.get(2) == Some(&b':'))?;
        let whole = [b"1970-01-02 ", clock].concat();
        let (time, rest) = parse(&whole)?;
        Some((time - DAY + day, &text[at + clock.len() - rest.len()..]))
    };
    let dated = |(form, length): (&str, usize)| {
        let written = text.get(..length).filter(|_| text.get(length + 2) == Some(&b':'))?;
        let date = NaiveDate::parse_from_str(str::from_utf8(written).ok()?, form).ok()?;
        on(plausible(date.and_hms_opt(0, 0, 0)?.and_utc().timestamp_millis())?, length)
    };
    parse(text).or_else(|| FORMS.into_iter().find_map(dated)).or_else(|| on(2 * DAY, 0))
}

/// Whether clocks may have gone back at the end of this hour: on a Sunday night in spring or
/// autumn, when summer time ends somewhere.
pub(crate) fn may_repeat(time: Millis) -> bool {
    let at = DateTime::from_timestamp_millis(time).unwrap_or_default();
    at.weekday() == Weekday::Sun && at.hour() <= 3 && matches!(at.month(), 3 | 4 | 9..=11)
}

/// `2024-05-01`
pub(crate) fn date(time: Millis) -> String {
    DateTime::from_timestamp_millis(time).unwrap_or_default().date_naive().to_string()
}

/// `03:10:00`
pub(crate) fn clock(time: Millis) -> String {
    let seconds = time.rem_euclid(DAY) / SECOND;
    format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
}

/// `2024-05-01 03:10:00.123`
pub(crate) fn exact(time: Millis) -> String {
    format!("{} {}.{:03}", date(time), clock(time), time.rem_euclid(SECOND))
}

/// One end of the time to look at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Bound {
    /// Milliseconds since 1970.
    At(i64),
    /// Milliseconds since midnight, on the last day on which the logs have that time.
    TimeOfDay(i64),
}

impl Bound {
    /// Reads `03:10`, `03:10:30`, or either after a date: `2024-05-01 03:10`.
    pub fn parse(text: &str) -> Option<Bound> {
        let seconds = if text.matches(':').count() == 1 { ":00" } else { "" };
        let whole = |date: &str| {
            let text = format!("{date}{text}{seconds}");
            parse(text.as_bytes()).filter(|(_, rest)| rest.is_empty()).map(|(time, _)| time)
        };
        whole("").map(Bound::At).or(whole("1970-01-01 ").map(Bound::TimeOfDay))
    }

    /// The last such instant up to `end`.
    pub(crate) fn until(self, end: Millis) -> Millis {
        match self {
            Bound::At(time) => time,
            Bound::TimeOfDay(time) => end - (end - time).rem_euclid(DAY),
        }
    }
}
