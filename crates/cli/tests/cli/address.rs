//! What the documents say about downloads and images, with and without a repository's address.

use crate::documents::documents;
use crate::tool::root;
use highwater_scenario::Lang;
use std::fs;

/// `repository` in Cargo.toml; empty while the project has no address.
pub(crate) const REPOSITORY: &str = env!("CARGO_PKG_REPOSITORY");
const VERSION: &str = env!("CARGO_PKG_VERSION");

/// An image that readers build themselves, without its version.
const OWN_IMAGE: &str = "registry.example.com/highwater:";

/// The README's sentences about downloads.
pub(crate) fn download(repository: &str, lang: Lang) -> String {
    let releases = format!("{repository}/releases");
    let allow = "`xattr -d com.apple.quarantine highwater`";
    match lang {
        _ if repository.is_empty() => String::new(),
        Lang::En => format!(
            " You can also\n[download it]({releases}) for Linux, macOS or Windows. \
             macOS asks you to allow it first:\n{allow}."
        ),
        Lang::ZhHans => format!(
            "也可以[直接下载]({releases})，支持 Linux、macOS 和 Windows。\
             在 macOS 上要先允许它运行：{allow}。"
        ),
        Lang::ZhHant => format!(
            "也可以[直接下載]({releases})，支援 Linux、macOS 和 Windows。\
             在 macOS 上要先允許它執行：{allow}。"
        ),
    }
}

/// The sentence that says that nobody has to build an image.
pub(crate) fn image_note(repository: &str, lang: Lang) -> String {
    match lang {
        _ if repository.is_empty() => "",
        Lang::En => " Each release has one.",
        _ => "每个发布版本都有这样的镜像。",
    }
    .to_owned()
}

/// The page about CI with this version in every image. Jobs use the release's, if there is one.
pub(crate) fn with_images(text: &str, repository: &str) -> String {
    let image = match repository.strip_prefix("https://github.com/") {
        Some(name) => format!("ghcr.io/{}:{VERSION}", name.to_lowercase()),
        None => format!("{OWN_IMAGE}{VERSION}"),
    };
    let word = |word: &str| match word.starts_with(OWN_IMAGE) {
        true => format!("{OWN_IMAGE}{VERSION}"),
        false => word.to_owned(),
    };
    let line = |line: &str| match line.split_once(": ") {
        Some((key, _)) if ["container", "image"].contains(&key.trim()) => format!("{key}: {image}"),
        _ => line.split(' ').map(word).collect::<Vec<_>>().join(" "),
    };
    text.split('\n').map(line).collect::<Vec<_>>().join("\n")
}

#[test]
fn an_address_brings_downloads_and_images() {
    let repository = "https://github.com/OWNER/NAME";
    for (lang, _) in Lang::ALL {
        assert!(download(repository, lang).contains("(https://github.com/OWNER/NAME/releases)"));
        assert_eq!(download("", lang), "");
    }
    let page = format!("docker push {OWN_IMAGE}0\n  image: {OWN_IMAGE}0\n");
    let published = with_images(&page, repository);
    let push = format!("docker push {OWN_IMAGE}{VERSION}\n");
    assert_eq!(published, format!("{push}  image: ghcr.io/owner/name:{VERSION}\n"));
    assert_eq!(with_images(&published, ""), format!("{push}  image: {OWN_IMAGE}{VERSION}\n"));
}

/// An account or an image with the project's name may be a stranger's.
#[test]
fn no_other_address_has_the_name_of_the_project() {
    let manifests = ["Cargo.toml", "package.json", "crates/wasm/package/package.json"];
    let own = REPOSITORY.to_lowercase().replace("https://github.com/", "");
    for path in documents().into_iter().chain(manifests.map(|file| root().join(file))) {
        let text = fs::read_to_string(&path).expect("it is text").to_lowercase();
        for rest in ["github.com/", "ghcr.io/"].iter().flat_map(|host| text.split(host).skip(1)) {
            let place = rest.split([' ', '\n', ')', '"']).next().unwrap_or_default();
            let is_own = !own.is_empty() && place.starts_with(&own);
            assert!(is_own || !place.contains("highwater"), "{}: {place}", path.display());
        }
    }
}

#[test]
fn the_first_command_of_the_readme_opens_the_playground() {
    for file in ["README.md", "README.zh-CN.md", "README.zh-TW.md"] {
        let text = fs::read_to_string(root().join(file)).expect("it is there");
        let first = text.lines().skip_while(|line| !line.starts_with("```")).nth(1);
        assert!(first.is_some_and(|line| line.starts_with("cargo xtask serve")), "{file}");
    }
}
