"""The confluent-kafka side of ClientsIT, which describes the arguments."""

import sys

from confluent_kafka import Consumer, KafkaException, Producer


def produce(servers: str, topic: str, name: str, value: str) -> None:
    errors = []
    producer = Producer({"bootstrap.servers": servers, "enable.idempotence": True, "compression.type": "gzip"})
    for key, content in ((f"{name}-kept", value), (f"{name}-deleted", None)):
        producer.produce(topic, content, key, headers={"origin": name}, on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    if errors != [None, None]:
        sys.exit(f"not delivered: {errors}")


def consume(servers: str, topic: str, group: str, count: str) -> None:
    consumer = Consumer(
        {"bootstrap.servers": servers, "group.id": group, "group.protocol": "consumer", "auto.offset.reset": "earliest"}
    )
    consumer.subscribe([topic])
    # consume(count) can return fewer records when the partitions answer at different times.
    for _ in range(int(count)):
        record = consumer.poll()
        if record.error():
            raise KafkaException(record.error())
        value = "NULL" if record.value() is None else record.value().decode()
        print(f"{record.key().decode()}|{value}|origin={dict(record.headers())['origin'].decode()}")
    consumer.close()


{"produce": produce, "consume": consume}[sys.argv[1]](*sys.argv[2:])
