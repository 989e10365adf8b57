//! Texts that nothing shows any more, but that were public fields in a release.
#![expect(deprecated, reason = "programs for earlier releases read these fields")]

use highwater_words::{FILES, Lang, Texts, texts};

#[test]
fn deprecated_texts_are_there_in_every_language() {
    for (lang, tag) in Lang::ALL {
        let Texts { drill, incident, page, verdict, .. } = texts(lang);
        let all = [
            drill.paste_more,
            drill.play,
            incident.never_below,
            incident.title,
            incident.whole,
            page.advice_none,
            verdict.explains,
            verdict.head_duplicated,
            verdict.head_empty,
            verdict.head_failed,
            verdict.head_good,
            verdict.head_lost,
            verdict.head_no_writes,
            verdict.head_stopped,
            verdict.head_stopped_of,
            verdict.head_waited,
        ];
        assert!(all.iter().all(|text| !text.is_empty()), "{tag}");
        assert!(!FILES[lang as usize].contains(incident.never_below), "the page loads it");
    }
}
