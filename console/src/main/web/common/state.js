// State that lives as long as the part of the page that made it.
import { defineComponent, h, onUnmounted, shallowReactive, shallowRef } from '../lib/vue.js';
import { asApiError } from './api.js';

/** @import {VNodeChild} from '../lib/vue.js' */
/** @import {ApiError} from './api.js' */
/** @import {Session} from './model.js' */
/** @typedef {() => () => VNodeChild} Setup */

const POLL_LIMIT_MS = 20_000;
const LATE_MS = 8_000;

/** The user and the node, as last reported. */
export const session = shallowRef(/** @type {Session | null} */ (null));

const Part = defineComponent((/** @type {{setup: Setup}} */ props) => props.setup(), { props: ['setup'] });

/** A part with its own state. `setup` runs once per key, and returns the function that renders it. @param {string} key @param {Setup} setup */
export function part(key, setup) {
  return h(Part, { key, setup });
}

/** One request at a time: a new one cancels the one before, and so does leaving the page. */
export function useTask() {
  let controller = new AbortController();
  const task = shallowReactive({
    busy: false,
    error: /** @type {ApiError | null} */ (null),
    cancel() {
      controller.abort();
      task.busy = false;
    },
    /** @param {(signal: AbortSignal) => Promise<unknown>} work */
    async run(work, keepsError = false) {
      controller.abort();
      controller = new AbortController();
      const { signal } = controller;
      task.busy = true;
      if (!keepsError) task.error = null;
      const error = await work(signal).then(() => null, asApiError);
      if (!signal.aborted) Object.assign(task, { busy: false, error });
    },
  });
  onUnmounted(task.cancel);
  return task;
}

/** The age of the last response, which is late when the next one is overdue. @param {number} intervalMs */
export function useAge(intervalMs) {
  const age = shallowReactive({ atMs: 0, ms: 0, late: false, renew: () => void Object.assign(age, { atMs: Date.now(), ms: 0, late: false }) });
  const timer = setInterval(() => {
    age.ms = Date.now() - age.atMs;
    age.late = age.ms > intervalMs + LATE_MS;
  }, 1_000);
  onUnmounted(() => clearInterval(timer));
  return age;
}

/**
 * @template T
 * @typedef {object} Poll
 * @property {T | null} data the last response, however old
 * @property {T | null} current null while that is stale
 * @property {number} loadedAtMs
 * @property {number} staleMs the age of stale data; otherwise 0
 * @property {ApiError | null} error
 * @property {() => void} refresh
 */

/**
 * Loads now, and again at intervals while the tab is visible. The data is stale after a failed request, and while a response is overdue.
 * @template T @param {(signal: AbortSignal) => Promise<T>} load @param {number} intervalMs @returns {Readonly<Poll<T>>}
 */
export function usePoll(load, intervalMs) {
  const task = useTask();
  const latest = shallowReactive({ data: /** @type {T | null} */ (null) });
  const age = useAge(intervalMs);
  const refresh = () => void task.run(async (signal) => {
    const data = await load(AbortSignal.any([signal, AbortSignal.timeout(POLL_LIMIT_MS)]));
    if (signal.aborted) return;
    latest.data = data;
    age.renew();
  }, true);
  function tick() {
    // Repeating a denied request would fill the audit log.
    if (!task.busy && !document.hidden && task.error?.code !== 'NOT_ALLOWED') refresh();
  }
  const timer = setInterval(tick, intervalMs);
  document.addEventListener('visibilitychange', tick);
  onUnmounted(() => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', tick);
  });
  refresh();
  const isStale = () => latest.data !== null && (task.error !== null || age.late);
  return {
    get data() {
      return latest.data;
    },
    get current() {
      return isStale() ? null : latest.data;
    },
    get loadedAtMs() {
      return age.atMs;
    },
    get staleMs() {
      return isStale() ? Math.max(1, age.ms) : 0;
    },
    get error() {
      return task.error;
    },
    refresh,
  };
}
