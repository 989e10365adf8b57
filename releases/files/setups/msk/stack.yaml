Resources:
  Settings:
    Type: AWS::MSK::Configuration
    Properties:
      Name: shop
      ServerProperties: |
        default.replication.factor=3
        min.insync.replicas=2
        unclean.leader.election.enable=false
  Cluster:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: shop
      KafkaVersion: 3.6.0
      NumberOfBrokerNodes: 3
      BrokerNodeGroupInfo:
        InstanceType: kafka.m5.large
        ClientSubnets: [subnet-a, subnet-b, subnet-c]
      ConfigurationInfo: { Arn: !GetAtt Settings.Arn, Revision: !GetAtt Settings.LatestRevision.Revision }
