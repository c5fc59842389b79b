// The pages of a search, and the tail of a topic. The node bounds each request, and says where the next one begins.
import { onUnmounted, shallowReactive } from '../lib/vue.js';
import { stream } from '../common/api.js';
import { useAge, useTask } from '../common/state.js';

/** @import {Query} from '../common/api.js' */
/** @import {Message, SearchEnd, SearchLine} from '../common/model.js' */

const LIMIT = 100;
const TAIL_MS = 1_000;
/** Above the time that the node allows itself for a page. */
const PAGE_LIMIT_MS = 60_000;
const PAGES_MAX = 1_000;
const WARNINGS_MAX = 10;

/** @param {Query} query @param {string | null} next @param {AbortSignal} signal @param {(scanned: number) => void} [onProgress] */
export async function readPage(query, next, signal, onProgress) {
  const page = { messages: /** @type {Message[]} */ ([]), warnings: /** @type {string[]} */ ([]), end: /** @type {SearchEnd | null} */ (null) };
  const limited = AbortSignal.any([signal, AbortSignal.timeout(PAGE_LIMIT_MS)]);
  await stream('records', { method: 'POST', query: { limit: LIMIT, ...query }, body: { next }, signal: limited }, (/** @type {SearchLine[]} */ lines) => {
    for (const line of lines) {
      if ('record' in line) page.messages.push(line);
      if ('warning' in line && page.warnings.length < WARNINGS_MAX) page.warnings.push(line.warning);
      if ('progress' in line) onProgress?.(line.progress.scanned);
      if ('done' in line) page.end = line.done;
    }
  });
  return page;
}

/** Interleaves lists by time, and keeps the order of each. @param {Message[][]} lists @param {boolean} newestFirst */
function merged(lists, newestFirst) {
  /** @param {Message[]} list */
  const rank = ([first]) => Number(first.record.timestampMs) * (newestFirst ? -1 : 1);
  /** @type {Message[]} */
  const all = [];
  for (let open = lists.filter((list) => list.length); open.length; open = open.filter((list) => list.length)) {
    all.push(...open.reduce((best, list) => (rank(list) < rank(best) ? list : best)).splice(0, 1));
  }
  return all;
}

/** @param {SearchEnd[]} ends of the topics of one page @returns {SearchEnd} */
function summed(ends) {
  /** @param {'scanned' | 'remaining' | 'unread' | 'offsets' | 'heldBack' | 'encoded'} field */
  const sum = (field) => ends.reduce((total, end) => total + end[field], 0);
  return {
    scanned: sum('scanned'), remaining: sum('remaining'), unread: sum('unread'), offsets: sum('offsets'), heldBack: sum('heldBack'), encoded: sum('encoded'),
    more: ends.some((end) => end.more),
    stoppedAfter: ends.find((end) => end.stoppedAfter)?.stoppedAfter ?? null,
    topicId: ends.map((end) => end.topicId).join(),
    next: JSON.stringify(ends.map((end) => end.next)),
  };
}

/**
 * A page to which each topic contributes an equal share. They are read in turn, so that a search keeps to one connection.
 * @param {string[]} topics @param {Query} query @param {string | null} next @param {AbortSignal} signal @param {(scanned: number) => void} [onProgress]
 */
async function readTopics(topics, query, next, signal, onProgress) {
  if (topics.length === 1) return readPage({ ...query, topic: topics[0] }, next, signal, onProgress);
  /** @type {(string | undefined)[]} */
  const cursors = JSON.parse(next ?? '[]');
  const lists = [];
  const warnings = [];
  const ends = [];
  for (const [index, topic] of topics.entries()) {
    const before = summed(ends).scanned;
    const page = await readPage({ ...query, topic, limit: Math.floor(LIMIT / topics.length) }, cursors[index] ?? null, signal, (scanned) => onProgress?.(before + scanned));
    lists.push(page.messages.map((message) => ({ ...message, topic })));
    warnings.push(...page.warnings.map((warning) => `${topic}: ${warning}`));
    if (page.end) ends.push(page.end);
  }
  return { messages: merged(lists, query.from === 'newest' || query.from === 'new'), warnings, end: ends.length === topics.length ? summed(ends) : null };
}

export function useSearch() {
  const task = useTask();
  const age = useAge(TAIL_MS);
  const found = shallowReactive({
    messages: /** @type {Message[]} */ ([]),
    warnings: /** @type {string[]} */ ([]),
    end: /** @type {SearchEnd | null} */ (null),
    /** Where the pages up to the shown one began. */
    cursors: /** @type {(string | null)[]} */ ([]),
    scanned: 0,
    passedOver: 0,
    encoded: 0,
    recreated: false,
    tailing: false,
  });
  /** @type {Query} */
  let query = {};
  /** @type {string[]} */
  let topics = [];
  let timer = 0;

  function stop() {
    clearTimeout(timer);
    task.cancel();
    found.tailing = false;
  }
  onUnmounted(stop);

  /** @param {(string | null)[]} cursors */
  function reset(cursors) {
    stop();
    task.error = null;
    Object.assign(found, { messages: [], warnings: [], end: null, cursors: cursors.slice(-PAGES_MAX), scanned: 0, passedOver: 0, encoded: 0, recreated: false });
  }

  /** @param {(string | null)[]} cursors */
  function turn(cursors) {
    reset(cursors);
    void task.run(async (signal) => {
      const page = await readTopics(topics, query, cursors.at(-1) ?? null, signal, (scanned) => (found.scanned = scanned));
      Object.assign(found, page, { scanned: page.end?.scanned, encoded: page.end?.encoded });
    });
  }

  /** Short requests, because a browser has only six connections to a node for all its tabs. After a failure it goes on where it was. */
  async function follow() {
    /** @type {AbortSignal | undefined} */
    let own;
    await task.run(async (signal) => {
      own = signal;
      const { messages, warnings, end } = await readTopics(topics, { ...query, from: 'new' }, found.end?.next ?? null, signal);
      if (!end) return;
      if (found.end && found.end.topicId !== end.topicId) Object.assign(found, { messages: [], recreated: true });
      if (messages.length) found.messages = [...messages, ...found.messages].slice(0, LIMIT);
      Object.assign(found, { warnings, end, scanned: found.scanned + end.scanned, passedOver: found.passedOver + end.remaining, encoded: found.encoded + end.encoded });
      age.renew();
    }, true);
    if (own?.aborted) return;
    found.tailing = task.error?.code !== 'NOT_ALLOWED';
    if (found.tailing) timer = setTimeout(follow, TAIL_MS);
  }

  return {
    task,
    found,
    age,
    stop,
    /** @param {string[]} names @param {Query} wanted */
    start(names, wanted) {
      topics = names;
      query = wanted;
      if (wanted.from !== 'tail') return turn([null]);
      reset([]);
      found.tailing = true;
      void follow();
    },
    next: () => turn([...found.cursors, found.end?.next ?? null]),
    previous: () => turn(found.cursors.slice(0, -1)),
  };
}
