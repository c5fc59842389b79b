#!/usr/bin/env node
// An order service. To place orders, give one ID on each line of the input.

const { createInterface } = require('node:readline');
const { connect, publish, subscribe, work } = require('./service');

/** @param {string[]} given */
async function main([address, topic, role]) {
  if (role === 'place') {
    const stubs = connect(address);
    for await (const order of createInterface(process.stdin)) {
      if (order) {
        await publish(stubs, topic, { messageId: order, value: Buffer.from(order) });
        console.log(`placed ${order}`);
      }
    }
  } else if (role === 'bill') {
    const start = { topic, group: { name: `${topic}-billing` }, start: { earliest: true }, credit: { records: 100 } };
    await subscribe(connect(address), start, async (record) => console.log(`billed ${record.value}`));
  } else if (role === 'ship') {
    await work(connect(address), { topic, queue: `${topic}-shipping`, maxRecords: 10 }, async (record) => {
      if (`${record.value}`.endsWith('99') && record.deliveryCount === 1) {
        return { outcome: 'QUEUE_OUTCOME_RELEASE', delayMs: 1000, reason: 'out of stock' };
      }
      console.log(`shipped ${record.value}`);
      return { outcome: 'QUEUE_OUTCOME_ACCEPT' };
    });
  } else {
    throw new Error('usage: orders.js ADDRESS TOPIC place|bill|ship');
  }
}

main(process.argv.slice(2)).catch((failed) => {
  console.error(`orders.js: ${failed.message}`);
  process.exit(1);
});
