import os

from confluent_kafka import Consumer, Producer

kafka = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
group = {"group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False}
consumer, producer = Consumer(kafka | group), Producer(kafka)
consumer.subscribe(["orders"])
while True:
    order = consumer.poll(1)
    if order and not order.error():
        producer.produce("invoices", order.value())
        consumer.commit(message=order, asynchronous=False)
