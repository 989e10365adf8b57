//! The cluster on the page.

use super::run::Done;
use crate::i18n::Lang;
use highwater_chart::{ClusterPicture, Focus};
use highwater_protocol::PartitionId;
use std::cell::RefCell;

use std::rc::Rc;

/// Decides which buttons the picture has, and whether it may show the future.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Audience {
    Editor,
    Viewer,
    Class,
}

#[derive(Clone, Copy, PartialEq)]
struct Asked {
    focus: Focus,
    audience: Audience,
    lang: Lang,
}

/// The picture of the cluster.
pub(crate) struct Flowing {
    asked: Asked,
    pub flow: ClusterPicture,
}

impl Done {
    /// `None` if there is no such partition. The last one is kept.
    pub(crate) fn flowing(
        &self,
        focus: Focus,
        audience: Audience,
        lang: Lang,
    ) -> Option<Rc<Flowing>> {
        self.kept_picture(&self.flowing[0], Asked { focus, audience, lang })
    }

    /// The same for the view "Logs".
    pub(crate) fn logs(&self, partition: PartitionId, lang: Lang) -> Option<Rc<Flowing>> {
        self.kept_picture(
            &self.flowing[1],
            Asked { focus: Focus::only(partition), audience: Audience::Viewer, lang },
        )
    }

    fn kept_picture(
        &self,
        kept: &RefCell<Option<Rc<Flowing>>>,
        asked: Asked,
    ) -> Option<Rc<Flowing>> {
        let Asked { focus, audience, lang } = asked;
        let mut kept = kept.borrow_mut();
        if kept.as_ref().is_none_or(|kept| kept.asked != asked) {
            let flow = ClusterPicture::new(self, focus, lang)?;
            let flow = match audience {
                Audience::Class => flow.presented(),
                _ => flow.with_controls(audience == Audience::Editor),
            };
            *kept = Some(Rc::new(Flowing { asked, flow }));
        }
        kept.clone()
    }
}
