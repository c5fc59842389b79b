// The kafkajs side of ClientsIT, which describes the arguments.
import process from 'node:process';
import kafkajs from 'kafkajs';

const [command, servers, topic, name, last] = process.argv.slice(2);
const kafka = new kafkajs.Kafka({ brokers: servers.split(','), logLevel: kafkajs.logLevel.NOTHING });

if (command === 'produce') {
  const producer = kafka.producer({ idempotent: true });
  const headers = { origin: name };
  await producer.connect();
  await producer.send({
    topic,
    compression: kafkajs.CompressionTypes.GZIP,
    messages: [
      { key: `${name}-kept`, value: last, headers },
      { key: `${name}-deleted`, value: null, headers },
    ],
  });
  await producer.disconnect();
} else {
  const consumer = kafka.consumer({ groupId: name, maxWaitTimeInMs: 200 });
  let missing = Number(last);
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await new Promise((resolve, reject) => {
    consumer.on(consumer.events.CRASH, (event) => reject(event.payload.error));
    const eachMessage = async ({ message }) => {
      process.stdout.write(`${message.key}|${message.value ?? 'NULL'}|origin=${message.headers.origin}\n`);
      if (--missing === 0) resolve();
    };
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
}
