// The records of one key, from the topic's key index.
import { h, reactive, shallowRef } from '../lib/vue.js';
import { call } from '../common/api.js';
import { checkbox, form, input, numberInput } from '../common/form.js';
import { preview, time, toBase64 } from '../common/format.js';
import { whole } from '../common/parse.js';
import { useTask } from '../common/state.js';
import { button, card, empty, link, muted, problem, table } from '../common/ui.js';

/** @typedef {{records: {offset: string, timestampMs: string, value?: string}[], partition: number, nextOffset?: string}} Page */

const PAGE_RECORDS = 100;

/** @param {string} topic */
export function topicKeys(topic) {
  const values = reactive({ key: '', partition: '', latest: '' });
  const task = useTask();
  const shown = shallowRef(/** @type {{query: object, page: Page} | null} */ (null));

  /** @param {() => object} queryOf */
  const read = (queryOf) => task.run(async (signal) => {
    shown.value = null;
    const query = queryOf();
    shown.value = { query, page: await call('MessagingService/ReadKey', query, signal) };
  });

  const typed = () => ({ topic, key: toBase64(values.key), partition: whole('Partition', values.partition, 0), latestOnly: Boolean(values.latest), limit: PAGE_RECORDS });

  /** @param {{query: object, page: Page}} result */
  const results = ({ query, page }) => card(`Partition ${page.partition}`, page.records.length
    ? table('Records of the key', page.records, [
      { title: 'Time', cell: (record) => link(time(Number(record.timestampMs)), 'topic', { name: topic, record: `${page.partition}-${record.offset}` }) },
      { title: 'Offset', class: 'number', cell: (record) => record.offset },
      { title: 'Value', class: 'code rest', cell: (record) => (record.value === undefined ? muted('null') : preview(record.value)) },
    ])
    : empty('No records', 'The key has no committed record in this partition.'),
  [page.nextOffset !== undefined && button('Next page', () => read(() => ({ ...query, fromOffset: page.nextOffset })))]);

  return () => [
    form(() => read(typed), [
      input('Key', values, 'key', { required: true }),
      numberInput('Partition', values, 'partition', { placeholder: 'By key' }),
      checkbox('Only the latest', values, 'latest'),
      h('button', { class: 'primary' }, 'Look up'),
    ], { class: 'toolbar' }),
    problem(task.error),
    shown.value && results(shown.value),
  ];
}
