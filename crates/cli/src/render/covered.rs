//! The pictures that have a title, the verdict and the settings: the slide and the animation.

use crate::arguments::{Colours, Render, View};
use crate::failure::Failure;
use crate::run::Ran;
use highwater_chart::{
    Account, ClusterPicture, Cover, Extras, Options, Sheet, animation, slide_with,
};
use highwater_explain::{Synopsis, Why};

/// `text` is the script that was run, and `compared` what differs from an earlier run.
pub(crate) fn draw(
    asked: &Render,
    text: &str,
    ran: &Ran,
    options: &Options,
    (extras, compared): (Extras, Option<String>),
) -> Result<String, Failure> {
    let (Ran { plan, run }, &Options { partition, window, language, width, .. }) = (ran, options);
    let ledger = run.ledger();
    let why = Why::with(run, &ledger);
    let account = Account::with_harms(run, &ledger, why.assessment().harms());
    let partition = account.worst().filter(|_| asked.partition.is_empty()).unwrap_or(partition);
    let synopsis = Synopsis::new((text, plan), &why, why.assessment(), partition, language);
    let mut cover = Cover::of(synopsis, asked.title.as_deref(), language);
    compared.into_iter().for_each(|sentence| cover.compare(sentence));
    let sheet = Sheet { width, is_dark: asked.theme == Colours::Dark, language };
    let shown = (partition, asked.all_partitions);
    if asked.view == Some(View::Slide) {
        return Ok(slide_with((run, &account), shown, window, &cover, sheet, extras));
    }
    let flow = ClusterPicture::showing(run, &ledger, shown, language).ok_or_else(|| {
        Failure::new("the run has no partition to animate", "add a topic to the script")
    })?;
    Ok(animation((&flow, run), window, &cover, sheet))
}
