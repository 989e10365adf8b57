//! The live page's HTML. `page.js` fills it with what the viewer draws.

use axum::http::HeaderMap;
use axum::http::header::ACCEPT_LANGUAGE;
use highwater_words::{Lang, texts};
use maud::{DOCTYPE, html};

pub(crate) struct Page {
    pub servers: String,
    /// That of `--lang`.
    pub lang: Option<Lang>,
}

impl Page {
    /// The language that was chosen, or else the browser's first one that there are texts in.
    pub(crate) fn lang_for(&self, headers: &HeaderMap) -> Option<Lang> {
        let accepted = headers.get(ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
        let mut tags = accepted.unwrap_or_default().split([',', ';']);
        self.lang.or_else(|| tags.find_map(|tag| Lang::from_tag(tag.trim())))
    }

    pub(crate) fn html(&self, lang: Lang) -> String {
        let (x, page) = (texts(lang).cluster, texts(lang).page);
        let markup = html! {
            (DOCTYPE)
            html lang=(lang.tag()) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    title { (x.page_title) " · Highwater" }
                    link rel="icon" href="data:,";
                    link rel="stylesheet" href="page.css";
                    script type="module" src="page.js" {}
                }
                body {
                    header {
                        h1 #answer { (x.page_title) }
                        p {
                            span #time {} " "
                            code { "bootstrap.servers=" span #servers { (self.servers) } }
                        }
                        p #notice role="status" data-gone=(x.page_gone) {}
                    }
                    main {
                        div #live {
                            p #empty hidden { (x.page_empty) }
                            fieldset #controls aria-label=(x.page_title) {
                                div #choosing hidden {
                                    label { (page.partition) " " select #choice {} }
                                    span #hint { (x.page_hint) }
                                }
                                div #cluster {}
                                div #buttons {}
                                form #form {
                                    label for="line" { (x.page_line) }
                                    input #line required placeholder="crash broker 1 for 5s"
                                        autocomplete="off" autocapitalize="off" spellcheck="false"
                                        aria-describedby="reply";
                                    button { (x.page_add) }
                                }
                            }
                            pre #reply role="status" data-added=(page.line_added("")) {}
                        }
                        div #charts {}
                        div #texts {
                            section #details hidden { h2 { (page.verdict) } ul #verdict {} }
                            section { h2 { (page.tab_script) } pre #script {} }
                        }
                    }
                }
            }
        };
        markup.into_string()
    }
}
