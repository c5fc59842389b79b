// Asks the node for the JSON of the keys and values that name a schema.
import { shallowReactive, watch } from '../lib/vue.js';
import { call } from './api.js';
import { useTask } from './state.js';

/** @import {Decoded, Message} from './model.js' */
/** @typedef {'key' | 'value'} Side */

/** With base64 and the rest of the body, this stays below the limit of a request. */
const BATCH_CHARS = 500_000;

/** @type {Side[]} */
const SIDES = ['key', 'value'];

/** The part of a request, if the bytes start like a schema ID or GUID. @param {Message} message @param {Side} side */
function framed({ record }, side) {
  const header = record.headers.filter(({ name }) => name === `__${side}_schema_id`).at(-1)?.value;
  const data = record[side];
  const start = atob((header ?? data ?? '').slice(0, 8));
  return data !== undefined && start.length > 4 && start.charCodeAt(0) <= 1 ? { data, header } : null;
}

/** @param {() => Message[]} messages */
export function useDecoding(messages) {
  const known = { key: shallowReactive(/** @type {WeakMap<Message, Decoded>} */ (new WeakMap())), value: shallowReactive(/** @type {WeakMap<Message, Decoded>} */ (new WeakMap())) };
  const task = useTask();

  function nextBatch() {
    let chars = 0;
    return messages()
      .flatMap((message) => SIDES.map((side) => ({ message, side, part: known[side].has(message) ? null : framed(message, side) })))
      .filter(({ part }) => part && (chars += part.data.length + (part.header?.length ?? 0)) < BATCH_CHARS);
  }

  /** @param {AbortSignal} signal */
  async function decodeAll(signal) {
    for (let batch = nextBatch(); batch.length; batch = nextBatch()) {
      /** @type {{parts: Decoded[]}} */
      const { parts } = await call('records/decode', { parts: batch.map(({ part }) => part) }, signal);
      batch.forEach(({ message, side }, index) => known[side].set(message, parts[index] ?? { json: null, schema: null, problem: null }));
    }
  }
  watch(messages, () => !task.busy && task.run(decodeAll));

  return { task, of: (/** @type {Message} */ message, /** @type {Side} */ side) => known[side].get(message) };
}
