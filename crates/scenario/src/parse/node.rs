//! Brokers, controllers and clients as an action names them, and the links between them.

use super::cursor::{Cursor, Parse, run};
use super::next::Next;
use crate::ast::{Ids, LinkRef, NodeRef, Relation};
use crate::diagnostic::{Thing, Wanted};
use crate::lex::TokenKind;
use crate::span::Spanned;

/// What a node can begin with.
pub(crate) const NODE_WORDS: [&str; 16] = [
    "broker",
    "leader",
    "follower",
    "followers",
    "replicas",
    "coordinator",
    "brokers",
    "rack",
    "racks",
    "controller",
    "controllers",
    "zookeeper",
    "producer",
    "consumer",
    "program",
    "all",
];

/// These need `of`.
pub(crate) const ROLE_WORDS: [&str; 5] =
    ["leader", "follower", "followers", "replicas", "coordinator"];

/// What one broker can begin with.
const BROKER_WORDS: [&str; 5] = ["broker", "leader", "follower", "coordinator", "the"];

fn is_number(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_digit())
}

impl Cursor<'_> {
    /// Takes what joins two items of a list: a comma, `and`, or both. After `and`, the `noun` may
    /// come again.
    fn eat_joint(&mut self, noun: &'static str) -> bool {
        let has_comma = self.eat(TokenKind::Comma).is_some();
        // A rack can be called `and`, and a setting too.
        let has_and = self.peek_word() == Some("and")
            && (!has_comma || self.word_at(1).is_some_and(is_number))
            && !self.setting_follows()
            && self.eat_word("and");
        if has_and && self.word_at(1).is_some() {
            self.eat_word(noun);
        }
        has_comma || has_and
    }

    /// Takes `2`, `1..3` or a list of those.
    pub(crate) fn ids(&mut self) -> Parse<Spanned<Ids>> {
        let first = self.read(Wanted::BrokerIds, run)?;
        let (mut runs, mut span) = (vec![first.value], first.span);
        while self.eat_joint("broker") {
            let next = self.read(Wanted::BrokerIds, run)?;
            runs.push(next.value);
            span = span.to(next.span);
        }
        Ok(Spanned::new(Ids { runs }, span))
    }

    /// The same if a number comes next.
    pub(crate) fn ids_if_any(&mut self) -> Parse<Option<Spanned<Ids>>> {
        self.hope(|| Next::Name(Thing::Controller));
        if self.peek_word().is_some_and(is_number) { self.ids().map(Some) } else { Ok(None) }
    }

    /// Takes `a` or `a,b`. A rack's name can be any text, so it may stand in quotes.
    fn racks(&mut self) -> Parse<Spanned<NodeRef>> {
        let first = self.rack()?;
        let (mut span, mut names) = (first.span, vec![first]);
        while self.eat_joint("rack") {
            let next = self.rack()?;
            span = span.to(next.span);
            names.push(next);
        }
        Ok(Spanned::new(NodeRef::Racks(names), span))
    }

    fn rack(&mut self) -> Parse<Spanned<String>> {
        match self.eat_quoted() {
            Some(name) => Ok(name),
            None => self.read(Wanted::Rack, |word| (word != "for").then(|| word.to_owned())),
        }
    }

    /// Takes a node, such as `broker 2`, `leader of orders/0`, `rack a` or `consumer audit`.
    pub(crate) fn node(&mut self) -> Parse<Spanned<NodeRef>> {
        if self.peek_word() == Some("the") && self.word_at(1).is_some() {
            self.eat_word("the");
        }
        let Some(word) = self.peek_word().filter(|word| NODE_WORDS.contains(word)) else {
            return self.want(Wanted::Node);
        };
        if let Some((relation, _)) = Relation::ALL.iter().find(|(it, _)| self.is_relation(*it)) {
            return self.relative(*relation);
        }
        if ROLE_WORDS.contains(&word) && self.word_at(1) != Some("of") {
            let first = self.word(Wanted::Node)?.span;
            self.hope(|| Next::Word("of"));
            return self.wrong(first, Wanted::Node);
        }
        let first = self.word(Wanted::Node)?.span;
        let node = match word {
            "broker" | "brokers" => self.ids()?.map(NodeRef::Brokers),
            _ if ROLE_WORDS.contains(&word) => self.role(word)?,
            "rack" | "racks" => self.racks()?,
            "producer" => self.name_of(Thing::Producer)?.map(NodeRef::Producer),
            "consumer" => self.name_of(Thing::Consumer)?.map(NodeRef::Consumer),
            "program" => self.name_of(Thing::Program)?.map(NodeRef::Program),
            "controller" | "controllers" => match self.ids_if_any()? {
                Some(ids) => ids.map(NodeRef::Controllers),
                None => Spanned::new(NodeRef::Controller, first),
            },
            "zookeeper" => Spanned::new(NodeRef::ZooKeeper, first),
            _ if self.peek_word() == Some("brokers") => {
                self.word(Wanted::Node)?.map(|_| NodeRef::AllBrokers)
            }
            _ => Spanned::new(NodeRef::All, first),
        };
        Ok(Spanned::new(node.value, first.to(node.span)))
    }

    /// A rack can be called `of`, so a broker must follow.
    fn is_relation(&self, relation: Relation) -> bool {
        let words = relation.word().split(' ');
        let next = self.word_at(words.clone().count());
        words.enumerate().all(|(index, word)| self.word_at(index) == Some(word))
            && next.is_some_and(|word| BROKER_WORDS.contains(&word))
    }

    fn relative(&mut self, relation: Relation) -> Parse<Spanned<NodeRef>> {
        let first = self.word(Wanted::Node)?.span;
        for _ in relation.word().split(' ').skip(1) {
            self.word(Wanted::Node)?;
        }
        let Spanned { value: broker, span } = self.node()?;
        if !broker.is_role() && !matches!(&broker, NodeRef::Brokers(ids) if ids.is_single()) {
            return self.wrong(span, Wanted::BrokerId);
        }
        Ok(Spanned::new(NodeRef::Relative(relation, Box::new(broker)), first.to(span)))
    }

    /// `of group billing` after `coordinator`, and `of orders/0` after the other roles.
    fn role(&mut self, word: &str) -> Parse<Spanned<NodeRef>> {
        self.need("of", Wanted::WordOf)?;
        if word != "coordinator" {
            let partition = self.topic_ref(Wanted::Partition)?;
            let role = match word {
                "leader" => NodeRef::Leader,
                "follower" => NodeRef::Follower,
                "followers" => NodeRef::Followers,
                _ => NodeRef::Replicas,
            };
            return Ok(Spanned::new(role(partition.clone()), partition.span));
        }
        self.need("group", Wanted::WordGroup)?;
        self.hope(|| Next::Name(Thing::Group));
        // Like a rack's, a group's name can be any text.
        let name = match self.eat_quoted() {
            Some(name) => name,
            None => self.word(Wanted::Name)?.map(str::to_owned),
        };
        Ok(Spanned::new(NodeRef::Coordinator(name.clone()), name.span))
    }

    pub(crate) fn link(&mut self) -> Parse<LinkRef> {
        let from = self.node()?;
        self.link_from(from)
    }

    pub(crate) fn link_from(&mut self, from: Spanned<NodeRef>) -> Parse<LinkRef> {
        let Some(arrow) = self.eat(TokenKind::Arrow) else { return self.want(Wanted::Arrow) };
        let to = self.node()?;
        Ok(LinkRef { from, to, both: arrow.value == "<->" })
    }
}
