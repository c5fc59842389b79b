#!/usr/bin/env node
'use strict';
// Shares a topic with all processes that name the same group: each record goes to one of them.
//
// Acknowledge a record when its work is done. What was not acknowledged when a process or a node dies goes to another
// process, so nothing is missed, and the last records may be there twice.

const { parseArgs } = require('node:util');
const { setTimeout: sleep } = require('node:timers/promises');
const { Nodes } = require('./nodes');

const CREDIT = 100;

/** Yields { partition, record } for ever. When the next one is asked for, the one before is done. */
async function* share(nodes, topic, group, patienceMs) {
  let deadline = Date.now() + patienceMs;
  for (;;) {
    const stream = nodes.messaging.Subscribe();
    stream.write({
      start: {
        topic,
        group: { name: group, client_id: 'share.js' },
        start: { earliest: true },
        credit: { records: CREDIT },
      },
    });
    try {
      for await (const response of stream) {
        deadline = Date.now() + patienceMs;
        if (response.gone) {
          console.error(`partition ${response.gone.partition}: ${response.gone.count} records were deleted unread`);
        }
        // Partitions come and go; whoever only works on records need not look.
        const { partition, records } = response.records ?? { records: [] };
        for (const record of records) {
          yield { partition, record };
          stream.write({ acknowledge: { records: [{ partition, offset: record.offset }] } });
          stream.write({ credit: { records: 1 } });
        }
      }
    } catch (failed) {
      if (Date.now() > deadline) {
        throw failed;
      }
      console.error(`${nodes.address}: ${failed.message}; going to the next node`);
      await sleep(100);
      nodes.next();
    }
  }
}

async function main() {
  const { values: given } = parseArgs({
    options: {
      nodes: { type: 'string', default: '127.0.0.1:9092,127.0.0.1:9102,127.0.0.1:9112' },
      topic: { type: 'string' },
      group: { type: 'string' },
      'patience-s': { type: 'string', default: '60' },
    },
  });
  if (!given.topic || !given.group) {
    throw new Error('name a topic and a group: --topic NAME --group NAME');
  }
  const nodes = new Nodes(given.nodes.split(','));
  for await (const { partition, record } of share(nodes, given.topic, given.group, 1000 * Number(given['patience-s']))) {
    console.log(`${partition} ${record.offset} ${record.value}`);
  }
}

main().catch((failed) => {
  console.error(`share.js: ${failed.message}`);
  process.exit(1);
});
