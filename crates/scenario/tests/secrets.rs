//! Passwords are found in every notation, and scripts give no false alarm. `Zq7` marks a secret.

use highwater_scenario::secrets::{is_part_of_script, is_question, is_secret, mask, mask_in_file};
use highwater_scenario::{Lang, compile, link, presets, title};
use proptest::prelude::*;
use std::path::Path;

const LINES: &str = r##"ssl.key.password=Zq7
  KAFKA_CLIENT_PASSWORDS: Zq7
  - KAFKA_PASSWORD_ADMIN=Zq7
{"saslPassword":"Zq7","acks":1}
docker run -e DB_PASS=Zq7 kafka
tool --password Zq7
keytool -list -storepass Zq7
curl -u admin:Zq7 http://registry
Authorization: Bearer Zq7
sasl.jaas.config=a.PlainLoginModule required username="app" password="Zq7";
  user_admin="Zq7";
basic.auth.user.info=name:Zq7
url = "postgres://admin:Zq7@db:5432/orders"
props.put(SslConfigs.SSL_KEY_PASSWORD_CONFIG, "Zq7");
config.Net.SASL.Password = "Zq7"
'sasl.password' => 'Zq7',
.password("Zq7")
<password>Zq7</password>
<property name="password" value="Zq7"/>
password: ${PASSWORD:-Zq7}
-----BEGIN PRIVATE KEY-----Zq7
ghp_Zq7aaaaaaaaaaaaaaaaaaaaa
apiKey=Zq7
apiKey=FETCH_Zq7
# password: Zq7
topic orders # password=Zq7
producer web ssl.key.password=Zq7 acks=1 ssl.keystore.password="Zq7 Zq7"
producer web ssl.key.password=a#Zq7
producer web ssl.key.password=Zq7，Zq7
producer web ssl.key.password="Zq7
producer web sasl.jaas.config="a required password="Zq7";"
producer web sasl.oauthbearer.token.endpoint.url=https://a:Zq7@b
# ask the admin, password=Zq7abc
topic orders # sasl: {password:"Zq7"}
# Config{ tls: {}, Password = "Zq7", acks: 1 }
producer web ssl.key.password＝Zq7
producer web sasl.jaas.config=a.PlainLoginModule required password="Zq7";"##;

/// Likely secrets, which are hidden where a file or a log is quoted.
const IN_FILES: &str = r##"ssl.truststore.password Zq7
ssl.keystore.password = Zq7 and more
"{\"token\": \"Zq7\"}"
ENV API_TOKEN Zq7
Zq7aB3dE5fG7hJ9kL1mN3pQ5rS7tU9vW1xY3
kafka --password Zq7
kafka password: Zq7
secret: Zq7"##;

/// No rule knows these secrets, but their lines are no part of a script.
const UNKNOWN: &str = r##"ALTER USER app IDENTIFIED BY 'Zq7abc';
$c = ConvertTo-SecureString "Zq7abc" -AsPlainText
db:5432:orders:app:Zq7
sasl: {:plain, "app", "Zq7abc"}"##;

const TEXTS: &[&str] = &[
    "-----BEGIN RSA PRIVATE KEY-----\nZq7\n\nZq7==\n-----END RSA PRIVATE KEY-----\n",
    "# -----BEGIN PRIVATE KEY-----\n# Zq7\n",
    "password: |-\n  Zq7\n  Zq7\n",
    "- name: KAFKA_PASSWORD\n  value: Zq7\n",
    "<name>ssl.key.password</name>\n<value>Zq7</value>\n",
    "sasl.jaas.config=a.PlainLoginModule required \\\n  username=app \\\n  password=Zq7;\n",
    "tool --password \\\n  Zq7\n",
];

/// JAAS entries as people lay them out.
const JAAS: &[&str] = &[
    "a.sasl.jaas.config=a.PlainLoginModule required \\\n  username=\"app\" \\\n  \
     password=\"Zq7\" \\\n  user_admin=\"Zq7\" \\\n  user_alice=\"Zq7\";",
    "KafkaServer {\n\ta.PlainLoginModule required\n\n\tuser_a = \"Zq7 Zq7\"\n\
     \tuser_b='Zq7 #Zq7' // ours\n\t// user_old=\"Zq7\";\n\t/* user_older=\"Zq7\" */\n\
     \tuser_c=Zq7 user_d@example.org=\"Zq7\"\n;\n};",
    "a.PlainLoginModule required user_a=\n  \"Zq7\" password\n  = \"Zq7\" user_张三=\"密Zq7\";",
    "a.PlainLoginModule required user_a=\"Zq7\\\n  Zq7\" user_b=\"Zq7\\\"Zq7\" \
     user_c=\"\" user_d=“Zq7 Zq7”;",
    "a.OAuthBearerLoginModule required clientId=\"app\"\n  secret=\"Zq7\" bindCredential = Zq7;",
    r#""sasl.jaas.config": "a.PlainLoginModule required\nuser_a=\"Zq7 Zq7\"\n\tuser_b=\"Zq7\";","#,
    "KAFKA_SASL_JAAS_CONFIG: >-\n  a.Custom required\n  user_a=\"Zq7\"\n  user_b=''Zq7 Zq7'';",
    "<v>a.PlainLoginModule required user_a=&quot;Zq7 Zq7&quot; password=&quot;Zq7 Zq7&quot;;</v>",
    r#"String entry = "a.PlainLoginModule required " + "password=\"" + "Zq7" + "\";";"#,
    "username=\"app\" user_a=\"Zq7\" \\\nuser_b=\"Zq7\"",
    "user_a=\"Zq7\"",
];

const HARMLESS: &str = r##"topic password-resets replicas=[1,2,3]
topic secret min.insync.replicas=2
producer token-service topic=password-resets acks=all
consumer token group.id=secret
expect records lost of token = 0
# expect records lost of reset-password = 0
ask "What is the secret: acks=all?" records lost = 0
cluster delegation.token.max.lifetime.ms=1000 password.encoder.iterations=4096
# The secret: followers fetch from the leader.
# The key: acks=all
# Basic 3-broker cluster
# Authorization: Basic setup, without ACLs
# Authorization: Basic ACLs
# Authorization: Basic 3-broker cluster
# Authorization: Bearer tokens expire at 5s
# Root cause identified: Broker3 ran out of disk
# fencing token = leader epoch
# fencing token=5
# partition key: tenant42-orders
# 轮换密钥：逐台重启
# SASL login fails on Broker2
# password: rotated at 5s
# password: unchanged
# ssl.key.password: not simulated
# Use --password to log in.
# After the new password, "orders" stops.
# ssl.key.password=<yours>
# user_id="42" is the key
# ASIA-SOUTHEAST1-CLUSTER
producer shop acks=1 rate=9/s  # second pass: acks=all
producer web rate=100/s client.id=web:1@eu acks=1
producer web client.id="web:1@eu" acks=1
default.replication.factor=1 # second pass: was 2
# token-service: 100/s
# RequestHeader(apiKey=FETCH, apiVersion=15) timed out
Failed RequestHeader(apiKey=OFFSET_COMMIT,apiVersion=8) and (apiKey=PRODUCE)
{api_key=1,api_version=3} {"requestApiKey":18,"requestApiVersion":3}
# { user: app, password: rotated at 5s }
# After {1, 2}, password: "unchanged" stays.
# Password resets: the password is sent by mail.
# https://issues.apache.org/jira/browse/KAFKA-7128
# http://127.0.0.1:8080/#d1:G5DQRw1ncPAagUIX5HFQugUAwbJUG5DQRw1ncPAagUIX5HFQ
controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093
image: apache/kafka:4.0@sha256:0123456789abcdef0123456789abcdef
key.serializer=org.apache.kafka.common.serialization.StringSerializer
ssl.client.auth=required
sasl.mechanism=SCRAM-SHA-256
  secretName: kafka-tls
  existingSecret: ""
  password: ${KAFKA_PASSWORD}
  KAFKA_PASSWORD_FILE: /run/kafka
  automountServiceAccountToken: false
docker run -p 9092:9092 -u 1000:1000 kafka"##;

#[test]
fn a_secret_is_masked_and_no_diagnostic_quotes_it() {
    assert_eq!(Vec::from_iter(LINES.lines().filter(|line| !is_secret(line))), [""; 0]);
    for text in LINES.lines().chain(TEXTS.iter().copied()) {
        let mut shown = vec![mask(text).into_owned(), title::of(text, Lang::En)];
        shown.extend(compile(text).diagnostics.iter().map(|it| format!("{it} {it:?}")));
        assert!(!shown.concat().contains("Zq7"), "{text}: {shown:?}");
        assert_eq!(mask(&shown[0]), shown[0]);
    }
}

#[test]
fn each_password_of_a_jaas_entry_is_masked_in_any_layout() {
    let commented = |sign| JAAS.iter().map(move |it| it.replace('\n', &format!("\n{sign}")));
    let signs = ["", "# ", "#", "## ", "  # // "];
    let all =
        signs.into_iter().flat_map(|sign| commented(sign).map(move |it| format!("{sign}{it}")));
    let in_statements = [
        "producer web sasl.jaas.config=a.PlainLoginModule required user_a=\"Zq7\" user_b=\"Zq7\";",
        "producer web sasl.jaas.config=\"a.PlainLoginModule required \\\n  user_a='Zq7' \\\n  \
         user_b='Zq7';\"",
        "brokers 1..3 # a.PlainLoginModule required user_a=\"Zq7\"\n  # and user_b=\"Zq7\" too",
        "at 1s note \"a.PlainLoginModule required user_a='Zq7' user_b=Zq7\"",
        r#"at 1s note "a.PlainLoginModule required password="Zq7" user_a=\"Zq7\";""#,
        r#"at 1s note "password=\"Zq7\"""#,
        "at 1s note \"password=Zq7",
        r#"# a.PlainLoginModule required password=/* prod */"Zq7" user_a /* x */ ="Zq7";"#,
        r#"# a.PlainLoginModule required "user_a b"="Zq7" user_c="<Zq7>";"#,
        r#"# Our file has `password="Zq7"` and `user_admin="Zq7"`"#,
        r#"# 密码：password="Zq7"，user_admin="Zq7"；"#,
        "# spring.kafka.jaas.options.user_admin=Zq7",
    ];
    for entry in all.chain(in_statements.map(String::from)) {
        for end in ["\n", "\r\n"] {
            let text = format!("topic a\n{entry}\nrun 1s\n").replace('\n', end);
            let masked = mask(&text);
            assert!(!masked.contains("Zq7") && !mask_in_file(&text).contains("Zq7"), "{masked}");
            assert_eq!(masked.lines().count(), text.lines().count());
            assert_eq!(mask(&masked), masked);
        }
    }
    let own = "# a.PlainLoginModule required \\\n#  username=\"app\" user_a=\"Zq7\" \\\n\
        #  user_b=\"\";\n# expect records lost of user_a = 0\ntopic a\n\
        # user_id=\"42\" is the key\n";
    assert_eq!(mask(own), own.replace("Zq7", "***"));
}

#[test]
fn every_kind_of_link_is_masked() {
    let (text, view) = ("topic a\nproducer web ssl.key.password=Zq7\n", link::View::default());
    let links =
        [link::encode(text, &view), link::encode_plain(text, &view), link::encode_exact(text)];
    let mut texts = Vec::from(links.map(|it| link::decode(&it.unwrap()).unwrap().text));
    texts.push(link::decode_before(&link::encode_before(text)).unwrap().unwrap());
    let (asked, scripts) = (vec!["ssl.key.password=Zq7".into()], vec![text.to_owned(); 2]);
    let sweep = link::Sweep { asked, designs: scripts.clone(), failures: scripts };
    let sweep = link::Sweep::decode(&sweep.encode()).unwrap().unwrap();
    texts.extend([sweep.asked, sweep.designs, sweep.failures].concat());
    assert_eq!(texts.len(), 9);
    for text in texts {
        assert!(text.contains("password=***") && !text.contains("Zq7"), "{text}");
    }
}

#[test]
fn a_quoted_file_lacks_its_likely_secrets() {
    for text in IN_FILES.lines().chain(TEXTS.iter().copied()).chain(["passwords:\r\n  - Zq7\r\n"]) {
        assert!(!mask_in_file(text).contains("Zq7"), "{text}");
    }
}

#[test]
fn only_the_value_is_masked() {
    for text in [
        "producer web ssl.key.password=\"Zq7\" acks=1 # fast",
        "run 1s # was password=Zq7 until May",
        "# see https://admin:Zq7@example.org/a for more",
        "# sasl.jaas.config=a.PlainLoginModule required username=\"app\" password=\"Zq7\";",
        "# jdbc:postgresql://db/x?user=a&password=Zq7&ssl=true",
        "# sasl: { mechanism: 'plain', username: 'u', password: 'Zq7' }",
        "# RequestHeader(apiKey=SASL_AUTHENTICATE, apiVersion=2) with password=Zq7",
        "# 设置ssl.key.password=Zq7后重启",
        "# --add-config SCRAM-SHA-512=[password=Zq7]",
        "Set `ssl.key.password=Zq7`, and run again.",
    ] {
        assert_eq!(mask(text), text.replace("Zq7", "***"));
    }
}

#[test]
fn a_lesson_keeps_its_prose() {
    let lesson = "# Epochs\n\nIt works as a fencing token: brokers refuse an older one.\n\n\
        First pass: guess the leader.\n\nHere is the secret: the first replica wins.\n\n\
        Passwords:\n  - are not simulated\n\n`ssl.key.password`: leave it out.\n";
    assert_eq!(mask(lesson), lesson);
}

#[test]
fn no_correction_writes_a_mask_into_the_editor() {
    for found in compile("topic a\nproducer web ssl.key.password＝a，b pwd=c，d\n").diagnostics {
        assert_ne!(found.problem.suggestion(), Some("***"));
    }
}

#[test]
fn scripts_and_examples_give_no_false_alarm() {
    assert_eq!(Vec::from_iter(HARMLESS.lines().filter(|line| is_secret(line))), [""; 0]);
    assert_eq!(mask(HARMLESS), HARMLESS);
    for preset in presets::all() {
        for text in Lang::ALL.map(|(lang, _)| preset.script_in(lang)) {
            assert_eq!(mask(&text), text);
            assert!(is_part_of_script(&text) && text.lines().all(is_part_of_script), "{text}");
        }
    }
}

#[test]
fn documents_give_no_false_alarm() {
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs");
    for folder in ["", "lessons", "stories"] {
        for file in std::fs::read_dir(docs.join(folder)).expect("it is there").flatten() {
            let text = std::fs::read_to_string(file.path()).unwrap_or_default();
            let scripts = text.split("\n```hw").skip(1).filter_map(|it| it.split("\n```").next());
            // A lesson's link holds its prose too.
            for text in scripts.chain((!folder.is_empty()).then_some(&*text)) {
                assert_eq!(mask(text), text, "{file:?}");
            }
        }
    }
}

#[test]
fn only_parts_of_scripts_are_pasted_into_the_editor() {
    let own = [
        "",
        "acks=all",
        "acks=all linger.ms=5\n",
        "crash broker 1",
        "the leader crashes (twice)",
        "# acks: all\n# and more",
        "```hw\ntopic a\n```",
        "topc a\nrun 5s",
        "producer web ssl.key.password=Zq7",
        "https://example.org/#d1:AAAA&t=7s",
        "#p:topic%20a",
    ];
    assert_eq!(Vec::from_iter(own.iter().filter(|it| !is_part_of_script(it))), [&""; 0]);
    let lines = LINES.lines().take_while(|line| !line.starts_with('#'));
    let lines = lines.chain(IN_FILES.lines()).chain(UNKNOWN.lines());
    let others = ["acks=all\nlinger.ms=5", "kcat -L", "topic = \"a\"\nset -e", "topic: a", "a\nb"];
    assert_eq!(Vec::from_iter(lines.chain(others).filter(|it| is_part_of_script(it))), [""; 0]);
}

#[test]
fn errors_and_questions_are_told_from_words_of_a_script() {
    let questions = [
        "NOT_LEADER_OR_FOLLOWER\n",
        "UnderReplicatedPartitions",
        "org.apache.kafka.common.errors.TimeoutException",
        "Expiring 1 record(s)",
        "why are records lost",
        "如何保证消息不丢失",
    ];
    assert_eq!(Vec::from_iter(questions.iter().filter(|it| !is_question(it))), [&""; 0]);
    let own = [
        "",
        "orders",
        "acks=all linger.ms=5 batch.size=1MB",
        "[1, 2, 3]",
        "crash broker 1",
        "expect errors of web include NOT_ENOUGH_REPLICAS",
        "# Why?",
        "https://example.org/?lang=en",
    ];
    assert_eq!(Vec::from_iter(own.iter().filter(|it| is_question(it))), [&""; 0]);
}

const PIECES: &str = "(topic |password|token|LoginModule |user_a=|at 1s note |\
    密码|ghp_Aaaaaaaaaaaaaaaaaaaa|[ =:#\"'\\\\\n|é\u{feff}a1@]){0,30}";

/// Settings that hold a secret or look like one, and settings that decide the run.
const SETTINGS: &str = "( (ssl\\.key\\.password|sasl\\.jaas\\.config|client\\.id\
    |transactional\\.id)\
    (=|=| = )(Zq7|web:1@eu|https://a:b@c|a,b==|ghp_A1aaaaaaaaaaaaaaaa|a#b|\"a password=b\"|\"b=\"|)\
    | ?acks=all| linger\\.ms=7| # password=a ){1,3}";

proptest! {
    /// Hiding secrets never changes a run. They are hidden only in text that is stored, quoted or
    /// put into a link, and only if they are certainly secrets.
    ///
    /// A run is a function of its schedule.
    #[test]
    fn masking_changes_no_run(
        name in "web|token|reset-password|ghp_A1aaaaaaaaaaaaaaaa",
        settings in SETTINGS,
        group in "g|password=a|https://a:b@c",
        comment in PIECES,
    ) {
        let comment = comment.replace('\n', "\n# ");
        let text = format!(
            "topic a # {comment}\nproducer {name} {settings} rate=5/s\n\
             consumer c group.id={group}\nrun 1s\nexpect records lost of {name} = 0\n"
        );
        let plan = |text: &str| compile(text).plan.map(|it| (it.schedule, it.expectations.len()));
        let written = plan(&text);
        prop_assume!(written.is_some());
        prop_assert_eq!(plan(&mask(&text)), written);
    }

    #[test]
    fn any_text_keeps_its_lines(text in PIECES) {
        prop_assert_eq!(mask(&text).lines().count(), text.lines().count());
        prop_assert_eq!(mask_in_file(&text).lines().count(), text.lines().count());
        compile(&text);
        is_part_of_script(&text);
    }
}
