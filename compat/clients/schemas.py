"""Confluent's serializers, for SchemaClientsIT, which describes the commands."""

import sys
from pathlib import Path
from typing import Any

from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import (
    ProtobufDeserializer,
    ProtobufSerializer,
)
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

command, url, name = sys.argv[1:]
client = SchemaRegistryClient({"url": url})


def greeting_class() -> Any:
    """What protoc generates for greeting.proto."""
    field = descriptor_pb2.FieldDescriptorProto
    file = descriptor_pb2.FileDescriptorProto(name="greeting.proto", package="demo", syntax="proto3")
    message = file.message_type.add(name="Greeting")
    message.field.add(name="name", number=1, type=field.TYPE_STRING, label=field.LABEL_OPTIONAL)
    message.field.add(name="count", number=2, type=field.TYPE_INT32, label=field.LABEL_OPTIONAL)
    pool = descriptor_pool.DescriptorPool()
    pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("demo.Greeting"))


Greeting = greeting_class()

if command == "encode":
    value = {"name": name, "count": 7}
    for topic, serializer, record in [
        ("avro", AvroSerializer(client, Path("greeting.avsc").read_text()), value),
        ("json", JSONSerializer(Path("greeting.json").read_text(), client), value),
        ("protobuf", ProtobufSerializer(Greeting, client), Greeting(**value)),
    ]:
        print(topic, serializer(record, SerializationContext(topic, MessageField.VALUE)).hex())
else:
    deserializers = {
        "avro": AvroDeserializer(client),
        "json": JSONDeserializer(None, schema_registry_client=client),
        "protobuf": ProtobufDeserializer(Greeting, schema_registry_client=client),
    }
    for line in sys.stdin:
        topic, data = line.split()
        read = deserializers[topic](bytes.fromhex(data), SerializationContext(topic, MessageField.VALUE))
        print(topic, *((read.name, read.count) if topic == "protobuf" else (read["name"], read["count"])))
