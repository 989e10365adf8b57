//! The cluster: on the page, and as a picture to take away beside the slide.

use super::run::Done;
use crate::i18n::Lang;
use highwater_chart::{ClusterPicture, Cover};
use highwater_explain::Synopsis;
use highwater_protocol::PartitionId;
use std::cell::RefCell;

use std::rc::Rc;

/// A partition, and whether the picture has all others too.
pub(crate) type Shown = (PartitionId, bool);

/// The picture of the cluster.
pub(crate) struct Flowing {
    of: (Shown, bool, Lang),
    pub flow: ClusterPicture,
}

impl Done {
    /// `None` if there is no such partition. The last one is kept.
    pub(crate) fn flowing(
        &self,
        shown: Shown,
        has_controls: bool,
        lang: Lang,
    ) -> Option<Rc<Flowing>> {
        self.kept_picture(&self.flowing[0], (shown, has_controls, lang))
    }

    /// The same for the view "Logs".
    pub(crate) fn logs(&self, partition: PartitionId, lang: Lang) -> Option<Rc<Flowing>> {
        self.kept_picture(&self.flowing[1], ((partition, false), false, lang))
    }

    fn kept_picture(
        &self,
        kept: &RefCell<Option<Rc<Flowing>>>,
        of: (Shown, bool, Lang),
    ) -> Option<Rc<Flowing>> {
        let (mut kept, (shown, has_controls, lang)) = (kept.borrow_mut(), of);
        if kept.as_ref().is_none_or(|kept| kept.of != of) {
            let flow = ClusterPicture::showing(&self.run, &self.ledger, shown, lang)?;
            *kept = Some(Rc::new(Flowing { of, flow: flow.with_controls(has_controls) }));
        }
        kept.clone()
    }

    /// The heading of a slide or an animation of the script `text`.
    pub(crate) fn cover(&self, text: &str, title: &str, of: PartitionId, lang: Lang) -> Cover {
        let why = self.analysis();
        let synopsis = Synopsis::new((text, &self.plan), &why, &self.assessment, of, lang);
        Cover::of(synopsis, Some(title), lang)
    }
}
