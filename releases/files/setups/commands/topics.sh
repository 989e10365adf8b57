kafka-topics.sh --bootstrap-server kafka-1:9092 --create --topic orders --partitions 2 --replication-factor 3 --config min.insync.replicas=2
