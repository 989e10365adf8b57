controller:
  replicaCount: 3
  persistence:
    enabled: true
overrideConfiguration:
  default.replication.factor: 3
  min.insync.replicas: 2
