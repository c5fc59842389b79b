// The two registry clients on npm, for SchemaClientsIT, which describes the commands. The name chooses the client.
import { Buffer } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import process from 'node:process';

const require = createRequire(import.meta.url);
const [command, url, name] = process.argv.slice(2);
const FILES = { avro: 'greeting.avsc', json: 'greeting.json', protobuf: 'greeting.proto' };
const text = (topic) => readFileSync(FILES[topic], 'utf8');

function kafkajs() {
  const registry = new (require('@kafkajs/confluent-schema-registry').SchemaRegistry)({ host: url });
  return {
    async encode(topic, value) {
      const { id } = await registry.register({ type: topic.toUpperCase(), schema: text(topic) }, { subject: `${topic}-value` });
      return registry.encode(id, value);
    },
    decode: (_topic, bytes) => registry.decode(bytes),
  };
}

function confluent() {
  const library = require('@confluentinc/schemaregistry');
  const { create, createFileRegistry } = require('@bufbuild/protobuf');
  const { FileDescriptorProtoSchema, FieldDescriptorProto_Type: Type } = require('@bufbuild/protobuf/wkt');
  const client = new library.SchemaRegistryClient({ baseURLs: [url] });
  const side = library.SerdeType.VALUE;
  const fields = [{ name: 'name', jsonName: 'name', number: 1, label: 1, type: Type.STRING }, { name: 'count', jsonName: 'count', number: 2, label: 1, type: Type.INT32 }];
  const file = create(FileDescriptorProtoSchema, { name: 'greeting.proto', package: 'demo', syntax: 'proto3', messageType: [{ name: 'Greeting', field: fields }] });
  const greeting = createFileRegistry(file, () => undefined).getMessage('demo.Greeting');
  const readers = { avro: library.AvroDeserializer, json: library.JsonDeserializer, protobuf: library.ProtobufDeserializer };
  return {
    async encode(topic, value) {
      if (topic === 'protobuf') {
        const serializer = new library.ProtobufSerializer(client, side, { autoRegisterSchemas: true });
        serializer.registry.add(greeting);
        return serializer.serialize(topic, create(greeting, value));
      }
      const useSchemaId = await client.register(`${topic}-value`, { schemaType: topic.toUpperCase(), schema: text(topic) });
      return new (topic === 'avro' ? library.AvroSerializer : library.JsonSerializer)(client, side, { useSchemaId }).serialize(topic, value);
    },
    decode: (topic, bytes) => new readers[topic](client, side, {}).deserialize(topic, bytes),
  };
}

const client = name === 'kafkajs' ? kafkajs() : confluent();
if (command === 'encode') {
  // KafkaJS's client leaves out Protobuf's message indexes, so no other client can read what it writes.
  const topics = Object.keys(FILES).filter((topic) => name !== 'kafkajs' || topic !== 'protobuf');
  for (const topic of topics) process.stdout.write(`${topic} ${(await client.encode(topic, { name, count: 7 })).toString('hex')}\n`);
} else {
  for (const [topic, hex] of readFileSync(0, 'utf8').trim().split('\n').map((line) => line.split(' '))) {
    const read = await client.decode(topic, Buffer.from(hex, 'hex'));
    process.stdout.write(`${topic} ${read.name} ${read.count}\n`);
  }
}
