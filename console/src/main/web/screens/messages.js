// The message browser. The link holds the search; the node bounds it.
import { h, reactive, shallowReactive, watch } from '../lib/vue.js';
import { stream } from '../common/api.js';
import { useDecoding } from '../common/decoding.js';
import { form, input, select } from '../common/form.js';
import { count, formatted, indent, number, preview, size, time } from '../common/format.js';
import { parameter, setParameters } from '../common/route.js';
import { useTask } from '../common/state.js';
import { badge, button, card, empty, loading, muted, notice, problem, table } from '../common/ui.js';

/** @import {Decoded, Message, Progress, SearchLine} from '../common/model.js' */

const LIMIT = 100;

/** @type {[string, string][]} */
const STARTS = [['newest', 'Newest'], ['earliest', 'Oldest'], ['offset', 'From offset'], ['time', 'From time'], ['tail', 'Live tail']];

/** @type {[string, string][]} */
const ISOLATIONS = [['', 'Committed only'], ['read_uncommitted', 'Also uncommitted']];

const linked = () => ({ from: parameter('from') || 'newest', at: parameter('at'), partition: parameter('partition'), filter: parameter('filter'), isolation: parameter('isolation') });

/** @param {string | undefined} base64 @param {Decoded | undefined} decoded */
const line = (base64, decoded) => (base64 === undefined ? muted('null') : decoded?.json?.slice(0, 300) ?? preview(base64));

/** @param {Message} message @param {(side: 'key' | 'value') => Decoded | undefined} decodedOf @param {() => void} close */
function details({ partition, record, bytes, truncated }, decodedOf, close) {
  /** @param {string} title @param {string | undefined} base64 @param {Decoded} [decoded] */
  const block = (title, base64, decoded) => {
    if (decoded?.json) return [h('h3', [`${title} `, badge(decoded.schema ?? '', 'plain')]), h('pre', { tabindex: 0, class: 'JSON' }, indent(decoded.json))];
    const { kind, text } = base64 === undefined ? { kind: 'null', text: '' } : formatted(base64, truncated);
    return [h('h3', [`${title} `, badge(kind, 'plain')]), text && h('pre', { tabindex: 0, class: kind }, text), decoded?.problem && muted(`Not decoded: ${decoded.problem}`)];
  };
  return card(`Partition ${partition}, offset ${record.offset}`, [
    muted(`${time(Number(record.timestampMs))} · ${size(bytes)}`),
    truncated && notice('This record is shortened. `lograft consume` prints all of it.', 'warn'),
    block('Key', record.key, decodedOf('key')),
    block('Value', record.value, decodedOf('value')),
    record.headers.map((header) => block(`Header ${header.name}`, header.value)),
  ], [button('Close', close)]);
}

/** @param {string} topic @param {() => number} produced changes when this page has produced a record */
export function messageBrowser(topic, produced) {
  const values = reactive({ from: '', offset: '', time: '', partition: '', filter: '', isolation: '' });
  const found = shallowReactive({
    messages: /** @type {Message[]} */ ([]),
    progress: /** @type {Progress | null} */ (null),
    warning: '',
    selected: /** @type {Message | null} */ (null),
    stopped: false,
  });
  const task = useTask();
  const decoding = useDecoding(() => found.messages);
  const tails = () => linked().from === 'tail';

  /** @param {SearchLine[]} lines */
  function take(lines) {
    const messages = lines.filter((each) => 'record' in each);
    if (messages.length) found.messages = tails() ? [...messages.reverse(), ...found.messages].slice(0, LIMIT) : [...found.messages, ...messages];
    for (const each of lines) {
      if ('warning' in each) found.warning = each.warning;
      if ('progress' in each) found.progress = each.progress;
      if ('done' in each) found.progress = each.done;
    }
  }

  function search() {
    const { from, at, partition, filter, isolation } = linked();
    Object.assign(values, { from, partition, filter, isolation, offset: from === 'offset' ? at : '', time: from === 'time' ? time(Number(at)).slice(0, 19) : '' });
    Object.assign(found, { messages: [], progress: null, warning: '', selected: null, stopped: false });
    void task.run((signal) => stream('records', { query: { topic, ...linked(), limit: LIMIT }, signal }, take));
  }

  const key = () => JSON.stringify(linked());
  function submit() {
    const before = key();
    const at = values.from === 'time' ? new Date(values.time).getTime() : values.from === 'offset' ? values.offset : '';
    setParameters({ from: values.from, at, partition: values.partition, filter: values.filter, isolation: values.isolation });
    if (key() === before) search();
  }
  function stop() {
    task.cancel();
    found.stopped = true;
  }
  watch(key, search, { immediate: true });
  watch(produced, () => !tails() && search());

  function status() {
    if (!found.progress) return '';
    const { scanned, skipped, more } = found.progress;
    const rest = tails() ? skipped > 0 && `${number(skipped)} too fast to show` : (more || skipped > 0) && 'the topic has more';
    return [`${number(found.messages.length)} shown`, `${count(scanned, 'record')} read`, rest].filter(Boolean).join(' · ');
  }

  function results() {
    if (found.messages.length) {
      return table('Messages', found.messages, [
        { title: 'Time', cell: (message) => button(time(Number(message.record.timestampMs)), () => (found.selected = message), { class: 'link' }) },
        { title: 'Partition', class: 'number', cell: (message) => String(message.partition) },
        { title: 'Offset', class: 'number', cell: (message) => message.record.offset },
        { title: 'Key', class: 'code key', cell: (message) => line(message.record.key, decoding.of(message, 'key')) },
        { title: 'Value', class: 'code rest', cell: (message) => line(message.record.value, decoding.of(message, 'value')) },
      ], (message) => `${message.partition}/${message.record.offset}`);
    }
    if (task.busy) return loading(tails() && found.progress ? 'Waiting for new records' : 'Searching');
    if (found.stopped) return empty('Stopped', 'Search again to continue.');
    return !task.error && empty('No records', linked().filter ? 'None of the records that were read contains this text.' : 'Produce one, or choose another start.');
  }

  return () => [
    form(submit, [
      select('Start', values, 'from', STARTS),
      values.from === 'offset' && input('Offset', values, 'offset', { type: 'number', min: 0, required: true }),
      values.from === 'time' && input('Time', values, 'time', { type: 'datetime-local', step: 1, required: true }),
      input('Partition', values, 'partition', { type: 'number', min: 0, placeholder: 'All' }),
      input('Contains', values, 'filter', { type: 'search', maxlength: 200, placeholder: 'Text in key, value or header' }),
      select('Transactions', values, 'isolation', ISOLATIONS),
      h('button', { class: 'primary' }, values.from === 'tail' ? 'Start tail' : 'Search'),
      task.busy && button('Stop', stop),
    ], { class: 'toolbar' }),
    problem(task.error ?? decoding.task.error),
    found.warning && notice(found.warning, 'warn'),
    h('div', { class: ['browser', { split: found.selected }] }, [
      card('Messages', results(), [muted(status()), task.busy && tails() && badge('live', 'good')]),
      found.selected && details(found.selected, decoding.of.bind(null, found.selected), () => (found.selected = null)),
    ]),
  ];
}
