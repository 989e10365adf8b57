//! ZooKeeper's servers count only if the files show that they form one ensemble.

use crate::accounting::{OPEN, PASS, check, repository};
use crate::surveys::report;

const CONNECT: &str = "z1:2181,z2:2181,z3:2181";
const LIST: &str = "server.1=z1:2888:3888 server.2=z2:2888:3888 server.3=z3:2888:3888";
const LISTING: &str = "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n";
const STANDALONE: &str = "dataDir=/data\nclientPort=2181\n";

/// Three brokers, and three servers with these variables. `#` stands for a server's number.
fn project(connect: &str, variables: [&str; 3]) -> String {
    let pair = |(id, own): (u8, &str)| {
        format!(
            "  k#:\n    image: confluentinc/cp-kafka:7.4.0\n    environment:\n      \
             KAFKA_BROKER_ID: #\n      KAFKA_DEFAULT_REPLICATION_FACTOR: 3\n      \
             KAFKA_ZOOKEEPER_CONNECT: {connect}\n  \
             z#: {{ image: zookeeper, environment: {{ {own} }} }}\n"
        )
        .replace('#', &id.to_string())
    };
    format!("services:\n{}", (1..).zip(variables).map(pair).collect::<String>())
}

fn servers(list: &str) -> String {
    format!("ZOO_MY_ID: #, ZOO_SERVERS: '{list}'")
}

fn brokers(settings: &str) -> [(String, String); 3] {
    [1, 2, 3].map(|id| {
        let own = settings.replace('#', &id.to_string());
        (
            format!("kafka/{id}.properties"),
            format!("broker.id={id}\ndefault.replication.factor=3\n{own}"),
        )
    })
}

#[track_caller]
fn check_brokers(settings: &str, others: &[(&str, &str)], expected: &str) {
    let own = brokers(settings);
    let own = own.iter().map(|(name, text)| (&**name, &**text));
    check(&Vec::from_iter(own.chain(others.iter().copied())), expected);
}

fn file(list: &str) -> String {
    STANDALONE.to_owned() + &list.replace(' ', "\n")
}

#[test]
fn containers_need_the_same_list() {
    let sound = servers(LIST);
    let changed = |old, new| servers(&LIST.replace(old, new));
    for (third, expected) in [
        (sound.clone(), PASS),
        (changed("z3", "0.0.0.0"), PASS),
        (changed(":3888", ":3888;2181"), PASS),
        (String::new(), OPEN),
        (servers("${LIST}"), OPEN),
        (changed("z2", "k2"), OPEN),
        (changed("2888", "2889"), OPEN),
        (changed("3888", "3889"), OPEN),
        (sound.replace('#', "4"), OPEN),
        (changed("server.1", "server.4"), OPEN),
        (sound.replace('#', "1"), OPEN),
        (servers("server.3=z3:2888:3888"), "NoMajority"),
    ] {
        check(&[("compose.yml", &project(CONNECT, [&sound, &sound, &third]))], expected);
    }
    for (all, expected) in [
        ("ZOOKEEPER_SERVERS: 'z1:2888:3888;z2:2888:3888;z3:2888:3888'".to_owned(), PASS),
        ("ZOO_SERVERS: 'z1:2888:3888::1,z2:2888:3888::2,z3:2888:3888::3'".to_owned(), PASS),
        (String::new(), OPEN),
        (changed("=z", "=other"), OPEN),
        (servers("z2:2888:3888 z3:2888:3888 z1:2888:3888"), OPEN),
        (servers("z1:2888:3888 z1:2889:3889 z1:2890:3890"), OPEN),
        (servers("z2:2888:3888::2,z3:2888:3888::3,z1:2888:3888::1"), PASS),
        (servers("localhost:1:2 localhost:3:4 localhost:5:6"), OPEN),
        (servers("z1:2888:3888 z1:2888:3888 z1:2888:3888"), OPEN),
    ] {
        check(&[("compose.yml", &project(CONNECT, [&all; 3].map(|it| &**it)))], expected);
    }
}

#[test]
fn the_list_that_containers_lack_gives_an_answer() {
    let project = project(CONNECT, [""; 3]);
    let compose = ("compose.yml", &*project);
    assert!(report(&repository(&[compose]), None).cannot_tell[0].contains("`zkCli.sh config`"));
    let printed = LIST.replace(":3888", ":3888:participant;0.0.0.0:2181").replace(' ', "\n");
    for (other, expected) in [
        (("conf/zoo.cfg", &*file(LIST)), PASS),
        (("config.txt", &format!("Connecting to localhost:2181\n{printed}\nversion=0\n")), PASS),
        (("conf/zoo.cfg", &file(&format!("{LIST}:observer"))), "NoMajority"),
        (("conf/zoo.cfg", STANDALONE), OPEN),
        (("conf/zoo.cfg", &file(&format!("{LIST} group.1=1:2:3 weight.2=0"))), OPEN),
        (("conf/zoo.cfg", &file(&LIST.replace("=z", "=other"))), OPEN),
        (("cluster.txt", LISTING), OPEN),
    ] {
        check(&[compose, other], expected);
    }
}

#[test]
fn pods_need_a_list_too() {
    let pods = |keys: &str| {
        format!(
            "kind: StatefulSet\nmetadata: {{ name: bus }}\nspec:\n replicas: 3\n template:\n  \
             spec:\n   containers:\n   - image: confluentinc/cp-kafka:7.4.0\n     env:\n     \
             - {{ name: KAFKA_ZOOKEEPER_CONNECT, value: 'zk:2181' }}\n     \
             - {{ name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: '3' }}\n---\n\
             kind: StatefulSet\nmetadata: {{ name: zk }}\nspec:\n replicas: 3\n template:\n  \
             spec:\n   containers: [{{ image: zookeeper, {keys} }}]\n"
        )
    };
    for (keys, expected) in [
        ("env: [{ name: ZOO_SERVERS, value: 'zk-0.a:1:2 zk-1.a:1:2 zk-2.a:1:2' }]", PASS),
        ("command: [sh, -c, 'start-zookeeper --servers=3']", PASS),
        ("command: [sh, -c, 'start-zookeeper --servers=1']", OPEN),
        ("env: []", OPEN),
    ] {
        check(&[("pods.yaml", &pods(keys))], expected);
    }
}

#[test]
fn properties_need_the_files_of_their_servers() {
    let (connect, sound) = (format!("zookeeper.connect={CONNECT}/bus"), file(LIST));
    let two = file(LIST.rsplit_once(' ').unwrap().0);
    check_brokers(&connect, &[], OPEN);
    check_brokers(&connect, &[("kafka/cluster.txt", LISTING)], PASS);
    check_brokers(&connect.replace(":2181", ".example:2181"), &[("zoo.cfg", &sound)], PASS);
    check_brokers("zookeeper.connect=a,b,c", &[("zoo.cfg", &sound)], OPEN);
    check_brokers("zookeeper.connect=z1", &[("zoo.cfg", &sound)], "NoMajority");
    check_brokers("zookeeper.connect=z1,z2", &[("zoo.cfg", &two)], "NoMajority");
    for (third, expected) in
        [(&*sound, PASS), (STANDALONE, OPEN), (&sound.replace("z2", "z4"), OPEN)]
    {
        let files = [("zk/1/zoo.cfg", &*sound), ("zk/2/zoo.cfg", &sound), ("zk/3/zoo.cfg", third)];
        check_brokers(&connect, &files, expected);
        check_brokers(
            &connect,
            &[&files[..], &[("kafka/cluster.txt", LISTING)]].concat(),
            expected,
        );
    }
}

#[test]
fn one_address_is_one_server() {
    let (sound, listing) = (servers(LIST), [("kafka/cluster.txt", LISTING)]);
    check(&[("compose.yml", &project("z1:2181,z1:2181,z1:2181", [&*sound; 3]))], OPEN);
    let combined = "process.roles=broker,controller\ncontroller.quorum";
    let voters = format!("{combined}.voters=1@a:1,2@b:1,3@c:1");
    for (settings, expected) in [
        ("zookeeper.connect=z:2181,Z:2181,z/bus", OPEN),
        ("zookeeper.connect=localhost:2181,127.0.0.1:2181,[::1]:2181", OPEN),
        ("zookeeper.connect=z:2181,z:2182,z:2183/bus", PASS),
        (&format!("{combined}.voters=1@a:1,2@a:1,3@a:1"), OPEN),
        (&format!("{combined}.voters=1@a:1,2@a:2,3@a:3"), PASS),
        (&format!("{combined}.bootstrap.servers=a:1,a:1,a:1"), OPEN),
        (&format!("{voters}\nadvertised.listeners=A://a:9092"), OPEN),
        (&format!("{voters}\nadvertised.listeners=A://a:909#,B://:9094"), PASS),
    ] {
        check_brokers(settings, &listing, expected);
    }
}
