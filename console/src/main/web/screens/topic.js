import { reactive } from '../lib/vue.js';
import { ApiError, call, request } from '../common/api.js';
import { confirmChange, openDialog } from '../common/dialog.js';
import { input, numberInput, textarea } from '../common/form.js';
import { count, number, toBase64 } from '../common/format.js';
import { usePagedTable } from '../common/list.js';
import { headers, OFFSET_MAX, whole } from '../common/parse.js';
import { href, parameter } from '../common/route.js';
import { part, usePoll, useTask } from '../common/state.js';
import { button, card, dangerButton, empty, heading, loaded, notice, tabs } from '../common/ui.js';
import { messageBrowser } from './messages.js';
import { topicLoss } from './topic-deletion.js';
import { topicKeys } from './topic-keys.js';
import { topicSettings } from './topic-settings.js';
import { topicStorage } from './topic-storage.js';
import { isInternal, replicationBadge } from './topics.js';

/** @import {TopicDetail} from '../common/model.js' */

/** @param {string} topic @param {() => void} onProduced */
function produce(topic, onProduced) {
  const values = reactive({ key: '', value: '', headers: '', partition: '', messageId: '', lastOffset: '', endOffset: '' });
  openDialog({
    title: 'Produce a record',
    content: () => [
      input('Key', values, 'key', { placeholder: 'None' }),
      textarea('Value', values, 'value', { rows: 7 }),
      textarea('Headers, one per line', values, 'headers', { rows: 2, placeholder: 'name=value' }),
      numberInput('Partition', values, 'partition', { placeholder: 'By key' }),
      input('Message ID', values, 'messageId', { placeholder: 'None' }),
      numberInput('Expected last offset', values, 'lastOffset', { placeholder: 'Of the key; -1 if it must be new' }),
      numberInput('Expected end offset', values, 'endOffset', { placeholder: 'Of the partition' }),
    ],
    action: () => 'Produce',
    async submit() {
      const record = {
        key: values.key ? toBase64(values.key) : undefined,
        value: toBase64(values.value),
        headers: headers(values.headers).map(([name, value]) => ({ name, value: toBase64(value) })),
        partition: whole('Partition', values.partition, 0),
        messageId: values.messageId,
        expectedKeyOffset: values.lastOffset.trim() === '-1' ? '-1' : whole('Expected last offset', values.lastOffset, 0, OFFSET_MAX),
        expectedEndOffset: whole('Expected end offset', values.endOffset, 0, OFFSET_MAX),
      };
      /** @type {{statuses: {error?: {message: string}, partition: number, offset: string, duplicate?: boolean}[]}} */
      const { statuses: [status] } = await call('MessagingService/Publish', { topic, records: [record] });
      if (status.error) throw new ApiError(status.error.message, '');
      onProduced();
      return `${status.duplicate ? 'Already produced' : 'Produced'} to partition ${status.partition} at offset ${status.offset}`;
    },
  });
}

/** @param {string} name @param {AbortSignal} signal */
async function deleteTopic(name, signal) {
  const text = await topicLoss(name);
  if (signal.aborted) return;
  confirmChange({
    title: 'Delete the topic?',
    text,
    action: 'Delete',
    name,
    async submit() {
      await call('AdminService/DeleteTopic', { name });
      location.hash = href('topics');
      return `Deleted the topic ${name}`;
    },
  });
}

/** Compaction and transactions leave offsets without records, so the offsets give only an upper bound. @param {TopicDetail} topic */
function summary({ partitions }) {
  const offsets = partitions.flatMap(({ startOffset, endOffset }) => (startOffset === null || endOffset === null ? [] : [endOffset - startOffset]));
  const complete = offsets.length === partitions.length;
  const total = offsets.reduce((sum, each) => sum + each, 0);
  return [
    `${count(partitions.length, 'partition')} · `,
    complete ? `${total ? 'at most ' : ''}${count(total, 'record')} ` : 'an unknown number of records ',
    replicationBadge(partitions, complete),
  ];
}

export function topicScreen() {
  const name = parameter('name');
  const detail = usePoll((signal) => /** @type {Promise<TopicDetail>} */ (request('topic', { query: { name }, signal })), 3_000);
  const changes = reactive({ produced: 0 });
  const deletion = useTask();
  const pagedTable = usePagedTable();
  const tab = () => parameter('tab') || 'messages';
  /** @param {TopicDetail} topic */
  const partitions = (topic) => pagedTable('Partitions', topic.partitions, [
    { title: 'Partition', cell: (each) => String(each.partition) },
    { title: 'Leader', cell: (each) => (each.leader < 0 ? 'none' : String(each.leader)) },
    { title: 'Replicas', cell: (each) => each.replicas.join(', ') },
    { title: 'ISR', cell: (each) => each.isr.join(', ') },
    { title: 'State', cell: (each) => replicationBadge([each], detail.current !== null && each.endOffset !== null) },
    { title: 'Start offset', class: 'number', cell: (each) => number(each.startOffset) },
    { title: 'End offset', class: 'number', cell: (each) => number(each.endOffset) },
  ]);
  return () => {
    if (detail.error?.code === 'UNKNOWN_TOPIC') return [heading(name, 'Topic'), empty('This topic does not exist', detail.error.message)];
    return [
      heading(name || 'Topic', detail.current ? summary(detail.current) : 'Topic', isInternal(name) ? [] : [
        dangerButton('Delete topic', () => deletion.run((signal) => deleteTopic(name, signal))),
        button('Produce record', () => produce(name, () => changes.produced++), { class: 'primary' }),
      ]),
      isInternal(name) && notice('This topic holds internal state, so the console neither deletes it nor produces to it.', 'plain'),
      tabs('topic', { name }, ['Messages', 'Lookup', 'Partitions', 'Storage', 'Settings'], tab()),
      tab() === 'messages' && part('messages', () => messageBrowser(name, () => changes.produced)),
      tab() === 'lookup' && part('lookup', () => topicKeys(name)),
      tab() === 'partitions' && card('Partitions', loaded(detail, partitions)),
      tab() === 'storage' && part('storage', () => topicStorage(name)),
      tab() === 'settings' && part('settings', () => topicSettings(name)),
    ];
  };
}
