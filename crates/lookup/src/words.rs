//! A line as words. Spellings and pasted text are split alike, so case and most signs don't count.

/// Most words that a `*` of a spelling stands for: a host name or a member's id has many.
const GAP_MAX: usize = 20;
/// What Linux and Windows say in Chinese, and the English that the catalogue has.
const TRANSLATED: [(&str, &[&str]); 12] = [
    (" no space left on device ", &["设备上没有空间", "磁盘空间不足", "裝置上已無多餘空間"]),
    (" could not find or load main class ", &["找不到或无法加载主类"]),
    (" the input line is too long ", &["输入行太长"]),
    (" too many open files ", &["打开的文件过多", "開啟太多檔案"]),
    (" address already in use ", &["地址已在使用", "位址已經有在使用"]),
    (" cannot assign requested address ", &["无法指定被请求的地址", "無法指定所需的位址"]),
    (" permission denied ", &["权限不够", "拒絕不符權限的操作"]),
    (" read-only file system ", &["只读文件系统", "唯讀的檔案系統"]),
    (" input/output error ", &["输入/输出错误", "輸入/輸出錯誤"]),
    (" cannot allocate memory ", &["无法分配内存", "無法配置記憶體"]),
    (" name or service not known ", &["未知的名称或服务", "名稱或服務未知"]),
    (" the process cannot access the file ", &["另一个程序正在使用此文件", "程序無法存取檔案"]),
];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Word<'a> {
    /// ASCII letters, digits and `_`.
    pub text: &'a str,
    /// A colon or closing bracket after it. These tell `Local: Timed out` and
    /// `[7] Request Timed Out` from prose. Or a hyphen, which joins the words of a name.
    pub sign: Option<char>,
}

/// The text in lower case, without a terminal's colours, and with the line ends and tabs that JSON
/// has escaped. Everything outside ASCII separates words, unless it is [`TRANSLATED`].
pub(crate) fn plain(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let [first, after @ ..] = rest {
        let (byte, after) = match (first, after) {
            (b'\\', [b'n' | b'r', after @ ..]) => (b'\n', after),
            (b'\\', [b't', after @ ..]) => (b' ', after),
            (0x1b, [b'[', after @ ..]) => {
                let length = after.iter().take_while(|b| b.is_ascii_digit() || **b == b';').count();
                rest = after.get(length + 1..).unwrap_or_default();
                continue;
            }
            (b'\r', _) => (b'\n', after),
            (0xe4..=0xe9, _) => {
                let starts = |chinese: &&str| rest.starts_with(chinese.as_bytes());
                plain.extend(TRANSLATED.iter().find(|it| it.1.iter().any(starts)).map(|it| it.0));
                (b'?', after)
            }
            (0x80.., _) => (b'?', after),
            _ => (first.to_ascii_lowercase(), after),
        };
        plain.push(char::from(byte));
        rest = after;
    }
    plain
}

/// The words of a line of [`plain`] text.
pub(crate) fn words(line: &str) -> impl Iterator<Item = Word<'_>> {
    let separates = |c: char| !c.is_ascii_alphanumeric() && c != '_';
    let words = line.split_inclusive(separates).map(move |piece| Word {
        text: piece.trim_end_matches(separates),
        sign: piece.chars().next_back().filter(|c| matches!(c, ':' | ']' | '-')),
    });
    words.filter(|word| !word.text.is_empty())
}

/// A spelling: runs of words, with a gap between each two.
#[derive(Debug)]
pub(crate) struct Pattern(Vec<Vec<(String, Option<char>)>>);

impl Pattern {
    pub(crate) fn new(spelling: &str) -> Pattern {
        let own = |word: Word| (word.text.to_owned(), word.sign.filter(|sign| *sign != '-'));
        let run = |run| words(run).map(own).collect();
        Pattern(plain(spelling).split('*').map(run).collect())
    }

    pub(crate) fn first_word(&self) -> &str {
        &self.0[0][0].0
    }

    /// The number of its words before the first gap.
    pub(crate) fn lead(&self) -> usize {
        self.0[0].len()
    }

    /// The number of its words.
    pub(crate) fn size(&self) -> usize {
        self.0.iter().map(Vec::len).sum()
    }

    pub(crate) fn starts(&self, mut words: &[Word]) -> bool {
        for (index, run) in self.0.iter().enumerate() {
            let fits = |there: &[Word]| {
                let mut pairs = run.iter().zip(there);
                pairs.all(|((text, sign), word)| {
                    text == word.text && (sign.is_none() || *sign == word.sign)
                })
            };
            let places = if index == 0 { 1 } else { GAP_MAX + 1 };
            match words.windows(run.len()).take(places).position(fits) {
                Some(place) => words = &words[place + run.len()..],
                None => return false,
            }
        }
        true
    }
}
