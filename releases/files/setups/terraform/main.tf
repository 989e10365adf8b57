resource "aws_msk_configuration" "shop" {
  name              = "shop"
  server_properties = <<PROPERTIES
default.replication.factor=3
min.insync.replicas=2
unclean.leader.election.enable=false
PROPERTIES
}

resource "aws_msk_cluster" "shop" {
  cluster_name           = "shop"
  kafka_version          = "3.6.0"
  number_of_broker_nodes = 3

  broker_node_group_info {
    instance_type   = "kafka.m5.large"
    client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
    security_groups = ["sg-a"]
  }

  configuration_info {
    arn      = aws_msk_configuration.shop.arn
    revision = aws_msk_configuration.shop.latest_revision
  }
}

resource "kafka_topic" "orders" {
  name               = "orders"
  partitions         = 2
  replication_factor = 3
}
