// All that a producer, a subscriber and a worker need besides their business code, which is in orders.js.

const { readFileSync } = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');
const { promisify } = require('node:util');
const { credentials, loadPackageDefinition, status } = require('@grpc/grpc-js');
const { loadSync } = require('@grpc/proto-loader');

/**
 * @import { ServiceError } from '@grpc/grpc-js'
 * @import { ProtoGrpcType } from './types/queue'
 * @import { MessagingServiceClient } from './types/lograft/v1/MessagingService'
 * @import { PublishRecord } from './types/lograft/v1/PublishRecord'
 * @import { PullRequest } from './types/lograft/v1/PullRequest'
 * @import { QueueAcknowledgement } from './types/lograft/v1/QueueAcknowledgement'
 * @import { QueueRecord__Output } from './types/lograft/v1/QueueRecord'
 * @import { QueueServiceClient } from './types/lograft/v1/QueueService'
 * @import { ReceivedRecord__Output } from './types/lograft/v1/ReceivedRecord'
 * @import { SubscribeStart } from './types/lograft/v1/SubscribeStart'
 * @import { SubscribeResponse__Output } from './types/lograft/v1/SubscribeResponse'
 * @typedef {{ messaging: MessagingServiceClient, queues: QueueServiceClient }} Stubs
 */

/**
 * The service config retries unary calls, and the pings detect a node that has died silently.
 * @type {(address: string) => Stubs}
 */
exports.connect = (address) => {
  const protos = `${__dirname}/../../proto/src/main/protobuf`;
  const loaded = loadSync('lograft/v1/queue.proto', { includeDirs: [protos], longs: String, defaults: true });
  const { v1 } = /** @type {ProtoGrpcType} */ (/** @type {unknown} */ (loadPackageDefinition(loaded))).lograft;
  const config = readFileSync(`${protos}/lograft/v1/service_config.json`, 'utf8');
  const options = { 'grpc.service_config': config, 'grpc.keepalive_time_ms': 10_000, 'grpc.max_receive_message_length': -1 };
  const plain = credentials.createInsecure();
  return { messaging: new v1.MessagingService(address, plain, options), queues: new v1.QueueService(address, plain, options) };
};

/**
 * Writes the record once, provided that it has a messageId.
 * @type {(stubs: Stubs, topic: string, record: PublishRecord) => Promise<unknown>}
 */
exports.publish = ({ messaging }, topic, record) => promisify(messaging.Publish.bind(messaging))({ topic, records: [record] });

/**
 * Handles each record at least once, in the order of its partition.
 * @type {(stubs: Stubs, start: SubscribeStart, handle: (record: ReceivedRecord__Output) => Promise<void>) => Promise<never>}
 */
exports.subscribe = async ({ messaging }, start, handle) => {
  for (; ; await sleep(1000)) {
    const stream = messaging.Subscribe();
    stream.write({ start });
    try {
      for await (const { records: batch, gone, waiting } of /** @type {AsyncIterable<SubscribeResponse__Output>} */ (stream)) {
        if (gone || waiting) console.warn(gone ?? waiting);
        for (const record of batch?.records ?? []) {
          await handle(record);
          stream.write({ acknowledge: { records: [{ topic: batch?.topic, partition: batch?.partition, offset: record.offset }] } });
          stream.write({ credit: { records: 1 } });
        }
      }
    } catch (failed) {
      stream.cancel();
      const transient = [status.UNAVAILABLE, status.RESOURCE_EXHAUSTED, status.DEADLINE_EXCEEDED];
      if (!transient.includes(/** @type {ServiceError} */ (failed).code)) throw failed;
      console.warn(`subscribing again: ${failed}`);
    }
  }
};

/**
 * A record is delivered again until its decision has been stored.
 * @type {(stubs: Stubs, pull: PullRequest, decide: (record: QueueRecord__Output) => Promise<QueueAcknowledgement>) => Promise<never>}
 */
exports.work = async ({ queues }, pull, decide) => {
  for (;;) {
    for (const record of (await promisify(queues.Pull.bind(queues))(pull))?.records ?? []) {
      const decision = { ...(await decide(record)), partition: record.partition, offset: record.offset, lockId: record.lockId };
      await promisify(queues.Acknowledge.bind(queues))({ queue: pull.queue, topic: pull.topic, acknowledgements: [decision] });
    }
  }
};
