// The message browser. The link holds the search and the open record.
import { h, reactive, shallowRef, watch } from '../lib/vue.js';
import { useDecoding } from '../common/decoding.js';
import { form, input, numberInput, select, timeInput } from '../common/form.js';
import { count, formatted, indent, number, preview, size, time } from '../common/format.js';
import { invalid, OFFSET_MAX, utcTime, whole } from '../common/parse.js';
import { parameter, setParameters } from '../common/route.js';
import { useTask } from '../common/state.js';
import { badge, button, card, empty, loading, muted, notice, outOfDate, problem, table } from '../common/ui.js';
import { readPage, useSearch } from './record-search.js';

/** @import {Decoded, Message} from '../common/model.js' */
/** @import {Column} from '../common/ui.js' */

/** @type {[string, string][]} */
const STARTS = [['newest', 'Newest'], ['earliest', 'Oldest'], ['offset', 'From offset'], ['time', 'From time'], ['tail', 'Live tail']];

/** @type {[string, string][]} */
const ISOLATIONS = [['', 'Committed only'], ['read_uncommitted', 'Also uncommitted']];

const UNCOMMITTED = 'Choose “Also uncommitted” to include the records of open and aborted transactions.';

const TOPICS_MAX = 10;

const linked = () => ({
  from: parameter('from') || 'newest', at: parameter('at'), partition: parameter('partition'), filter: parameter('filter'), isolation: parameter('isolation'),
  keyPrefix: parameter('keyPrefix'), header: parameter('header'), also: parameter('also'),
});

/** @param {string} topic @param {string} also further names, with commas or spaces between them */
function topicsOf(topic, also) {
  const topics = [...new Set([topic, ...also.split(/[\s,]+/).filter(Boolean)])];
  if (topics.length > TOPICS_MAX) throw invalid(`The search names ${topics.length} topics. Name at most ${TOPICS_MAX}.`);
  return topics;
}

/** @param {string | undefined} base64 @param {Decoded | undefined} decoded */
const line = (base64, decoded) => (base64 === undefined ? muted('null') : decoded?.json?.slice(0, 300) ?? preview(base64));

/** @param {Message} message @param {(side: 'key' | 'value') => Decoded | undefined} decodedOf @param {() => void} close */
function details({ topic, partition, record, bytes, truncated }, decodedOf, close) {
  /** @param {string} title @param {string | undefined} base64 @param {Decoded} [decoded] */
  const block = (title, base64, decoded) => {
    if (decoded?.json) return [h('h3', [`${title} `, badge(decoded.schema ?? '', 'plain')]), h('pre', { tabindex: 0, class: 'JSON' }, indent(decoded.json))];
    const { kind, text } = base64 === undefined ? { kind: 'null', text: '' } : formatted(base64, truncated);
    return [h('h3', [`${title} `, badge(kind, 'plain')]), text && h('pre', { tabindex: 0, class: kind }, text), decoded?.problem && muted(`Not decoded: ${decoded.problem}`)];
  };
  return card(`${topic ? `Topic ${topic}, partition` : 'Partition'} ${partition}, offset ${record.offset}`, [
    muted(`${time(Number(record.timestampMs))} · ${size(bytes)}`),
    truncated && notice('This record is shortened. `lograft consume` prints all of it.', 'warn'),
    block('Key', record.key, decodedOf('key')),
    block('Value', record.value, decodedOf('value')),
    record.headers.map((header) => block(`Header ${header.name}`, header.value)),
  ], [button('Close', close)]);
}

/** @param {Message} message */
const address = (message) => `${message.partition}-${message.record.offset}${message.topic ? `@${message.topic}` : ''}`;

/** @param {Message} message @param {string} name */
const deadLetterField = ({ record }, name) => preview(record.headers.findLast((header) => header.name === `__dlq.errors.${name}`)?.value ?? '');

/** @type {Column<Message>} */
const TOPIC_COLUMN = { title: 'Topic', class: 'key', cell: (message) => message.topic ?? '' };

/** @type {Column<Message>[]} */
const DEAD_LETTER_COLUMNS = [
  { title: 'Queue', class: 'key', cell: (message) => deadLetterField(message, 'group') },
  {
    title: 'Origin',
    class: 'wrap',
    cell: (message) => deadLetterField(message, 'topic') && `${deadLetterField(message, 'topic')}-${deadLetterField(message, 'partition')} at ${deadLetterField(message, 'offset')}`,
  },
  { title: 'Attempts', class: 'number', cell: (message) => deadLetterField(message, 'delivery.count') },
  { title: 'Reason', class: 'wrap', cell: (message) => deadLetterField(message, 'message') },
];

/** The record that the link names, which need not be on the page. @param {string} topic @param {() => Message[]} shown */
function useOpenRecord(topic, shown) {
  const task = useTask();
  const message = shallowRef(/** @type {Message | null} */ (null));
  watch(() => parameter('record'), (wanted) => task.run(async (signal) => {
    message.value = shown().find((each) => address(each) === wanted) ?? null;
    if (!wanted || message.value) return;
    const [, partition, at, named] = /^(\d+)-(\d+)(?:@(.+))?$/.exec(wanted) ?? [];
    if (!at) throw invalid(`The link names the record ${wanted}. Write PARTITION-OFFSET.`);
    const { messages: [first], warnings, end } = await readPage({ topic: named ?? topic, partition, at, from: 'offset', limit: 1, isolation: parameter('isolation') }, null, signal);
    if (!first || address({ ...first, topic: named }) !== wanted) {
      throw invalid(end?.unread ? warnings[0] : `Partition ${partition} has no record at offset ${at}. It may be deleted, compacted or uncommitted.`);
    }
    message.value = { ...first, topic: named };
  }), { immediate: true });
  return { task, message };
}

/** @param {string} topic @param {() => number} produced changes when this page has produced a record */
export function messageBrowser(topic, produced) {
  const values = reactive({ from: '', offset: '', time: '', partition: '', filter: '', isolation: '', keyPrefix: '', header: '', also: '' });
  const { task, found, age, ...pages } = useSearch();
  const typing = useTask();
  const open = useOpenRecord(topic, () => found.messages);
  const decoding = useDecoding(() => (open.message.value && !found.messages.includes(open.message.value) ? [open.message.value, ...found.messages] : found.messages));
  const tails = () => linked().from === 'tail';
  const isStale = () => found.tailing && found.end !== null && (age.late || task.error !== null);

  function search() {
    const { also, ...query } = linked();
    const { at, ...shown } = query;
    const { from } = shown;
    Object.assign(values, { ...shown, also, offset: from === 'offset' ? at : '', time: from === 'time' ? time(Number(at)).slice(0, 19).replace(' ', 'T') : '' });
    void typing.run(async () => pages.start(topicsOf(topic, also), query));
  }

  const key = () => JSON.stringify(linked());
  const submit = () => typing.run(async () => {
    const before = key();
    const at = values.from === 'time' ? utcTime(values.time) : values.from === 'offset' ? whole('Offset', values.offset, 0, OFFSET_MAX) : '';
    const { from, filter, isolation, keyPrefix, header, also } = values;
    setParameters({ from, at, partition: whole('Partition', values.partition, 0), filter, isolation, keyPrefix, header, also, record: '' });
    if (key() === before) search();
  });
  watch(key, search, { immediate: true });
  watch(produced, () => !tails() && search());

  function status() {
    const rest = tails() ? found.passedOver > 0 && `${count(found.passedOver, 'offset')} skipped to keep up` : found.end?.more && `${count(found.end.remaining, 'offset')} to go`;
    const held = tails() && found.end?.heldBack && `${count(found.end.heldBack, 'offset')} held back by an open transaction`;
    return (found.end || found.scanned > 0) && muted([`${number(found.messages.length)} shown`, `${count(found.scanned, 'record')} read`, rest, held].filter(Boolean).join(' · '));
  }

  function nothing() {
    const { end } = found;
    if (task.error) return null;
    if (task.busy && !end) return loading('Searching');
    if (found.tailing) return loading(isStale() ? 'Waiting for the node to respond' : 'Waiting for new records');
    if (!end || tails()) return empty('Stopped', 'Search again to continue.');
    if (end.unread) return empty('Some records could not be read', 'The message above has the cause. Search again when it is repaired.');
    if (end.more) return empty('No match so far', 'Continue the search, or narrow it to a partition, an offset or a time.');
    if (end.heldBack) return empty('Some records are held back', `The search ended at an open transaction. ${UNCOMMITTED}`);
    if (end.encoded) return empty('No match in the stored bytes', 'The decoded form of a record may still contain this text.');
    if (found.cursors.length > 1) return empty('No further records', 'The search has reached its end.');
    const { filter, isolation, keyPrefix, header } = linked();
    if (end.offsets && !end.scanned) {
      return isolation
        ? empty('No records', `The search covered ${count(end.offsets, 'offset')}, and found only transaction markers or the gaps of compaction.`)
        : empty('No committed records', `The search covered ${count(end.offsets, 'offset')}, and found only aborted records, transaction markers or the gaps of compaction. ${UNCOMMITTED}`);
    }
    if (keyPrefix || header) return empty('No record matches', `The search has read everything from its start, and no ${isolation ? '' : 'committed '}record meets all conditions.`);
    if (filter) return empty('No record matches', `The search has read everything from its start, and no ${isolation ? '' : 'committed '}record contains this text.`);
    return empty('No records', linked().at || linked().partition ? 'There are none to show from this start.' : 'There are none yet, or all were deleted.');
  }

  const results = () => table('Messages', found.messages, [
    { title: 'Time', cell: (message) => button(time(Number(message.record.timestampMs)), () => setParameters({ record: address(message) }), { class: 'link' }) },
    ...(found.messages.some((message) => message.topic) ? [TOPIC_COLUMN] : []),
    { title: 'Partition', class: 'number', cell: (message) => String(message.partition) },
    { title: 'Offset', class: 'number', cell: (message) => message.record.offset },
    ...(!open.message.value && found.messages.some((message) => deadLetterField(message, 'group')) ? DEAD_LETTER_COLUMNS : []),
    { title: 'Key', class: 'code key', cell: (message) => line(message.record.key, decoding.of(message, 'key')) },
    { title: 'Value', class: 'code rest', cell: (message) => line(message.record.value, decoding.of(message, 'value')) },
  ], address);

  const pager = () => !tails() && (found.cursors.length > 1 || found.end?.more) && [
    button('Previous page', pages.previous, { disabled: found.cursors.length < 2 }),
    button(found.end?.stoppedAfter ? 'Continue the search' : 'Next page', pages.next, { disabled: !found.end?.more }),
  ];

  return () => [
    form(submit, [
      select('Start', values, 'from', STARTS),
      values.from === 'offset' && numberInput('Offset', values, 'offset', { required: true }),
      values.from === 'time' && timeInput(values),
      numberInput('Partition', values, 'partition', { placeholder: 'All' }),
      input('Contains', values, 'filter', { type: 'search', maxlength: 200, placeholder: 'Text in key, value or header' }),
      input('Key prefix', values, 'keyPrefix', { maxlength: 200 }),
      input('Header', values, 'header', { maxlength: 200, placeholder: 'NAME or NAME=VALUE' }),
      input('Also in', values, 'also', { placeholder: 'Further topics' }),
      select('Transactions', values, 'isolation', ISOLATIONS),
      h('button', { class: 'primary' }, values.from === 'tail' ? 'Start tail' : 'Search'),
      (task.busy || found.tailing) && button('Stop', pages.stop),
    ], { class: 'toolbar' }),
    problem(typing.error ?? task.error ?? open.task.error ?? decoding.task.error),
    isStale() && outOfDate(age.atMs, age.ms),
    found.recreated && notice('The topic was deleted and created again. The tail has continued at the start of the new one.', 'warn'),
    found.encoded > 0 && notice(`${count(found.encoded, 'record')} without a match may be encoded with a schema. The search reads the stored bytes, so it can miss numbers and field names `
      + 'that the decoded JSON has. To search that, use SQL or `lograft consume --decode`.', 'warn'),
    found.warnings.map((warning) => notice(warning, 'warn')),
    !tails() && found.end?.stoppedAfter && notice(`The search stopped after ${found.end.stoppedAfter}, with ${count(found.end.remaining, 'offset')} to go.`, 'warn'),
    h('div', { class: ['browser', { split: open.message.value }] }, [
      card('Messages', found.messages.length ? results() : nothing(), [
        status(),
        found.tailing && (task.error || isStale() || found.end?.unread ? badge('interrupted', 'warn') : found.end && badge('live', 'good')),
        pager(),
      ]),
      open.message.value && details(open.message.value, decoding.of.bind(null, open.message.value), () => setParameters({ record: '' })),
    ]),
  ];
}
