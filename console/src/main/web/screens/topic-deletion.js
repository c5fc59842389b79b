// What the deletion of a topic loses, for every dialog that deletes one.
import { call, request } from '../common/api.js';

/** @import {GroupPage, Setting} from '../common/model.js' */

const LOOKUP_LIMIT_MS = 10_000;

/** @type {Record<string, string>} */
const CONNECT_LOSSES = {
  config: 'all connectors and their settings are lost',
  offset: 'source connectors lose their positions, and copy records again or skip them',
  status: 'the workers can no longer report the state of their connectors',
};

/** Only a worker knows its storage topics. They are compacted, and by default named after its group. @param {string} name @param {AbortSignal} signal */
async function connectLoss(name, signal) {
  const [, group, store] = /^(.+)[-_.](config|offset|status)(?:e?s)?$/.exec(name) ?? [];
  if (!store) return false;
  const isGroup = async () => /** @type {GroupPage} */ (await request('groups', { query: { filter: group }, signal })).groups.some((each) => each.name === group);
  return (/connect/i.test(group) || await isGroup()) && `It looks like the ${store} storage topic of Kafka Connect. If it is, ${CONNECT_LOSSES[store]}.`;
}

/** @param {string} name @param {AbortSignal} signal */
async function uses(name, signal) {
  /** @type {{entries: Setting[]}} */
  const { entries } = await call('AdminService/DescribeConfig', { resource: { topic: name } }, signal);
  const value = (/** @type {string} */ setting) => entries.find((each) => each.name === setting)?.value.toLowerCase() ?? '';
  return [
    value('errors.deadletterqueue.group.enable') === 'true' && 'It is a dead-letter topic of queues, so the dead letters that wait for a redrive are lost.',
    value('cleanup.policy').includes('compact') && await connectLoss(name, signal),
  ];
}

/** Never fails. @param {string} name */
export async function topicLoss(name) {
  const found = await uses(name, AbortSignal.timeout(LOOKUP_LIMIT_MS)).catch(() => ['Whether queues or Kafka Connect depend on it could not be checked.']);
  return [`All records of ${name} are deleted, also those in tiered storage.`, ...found].filter(Boolean).join(' ');
}
