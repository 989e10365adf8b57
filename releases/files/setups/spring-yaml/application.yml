spring:
  kafka:
    bootstrap-servers: kafka-1:9092
    producer:
      acks: all
      properties:
        delivery.timeout.ms: 90000
