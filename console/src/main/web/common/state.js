// State that lives as long as the part of the page that made it.
import { defineComponent, h, onUnmounted, shallowReactive } from '../lib/vue.js';
import { asApiError } from './api.js';

/** @import {VNodeChild} from '../lib/vue.js' */
/** @import {ApiError} from './api.js' */
/** @typedef {() => () => VNodeChild} Setup */

const POLL_LIMIT_MS = 20_000;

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

/** @template T @typedef {{readonly data: T | null, readonly error: ApiError | null, refresh: () => void}} Poll */

/**
 * Loads now, and again at intervals while the tab is visible. The last data stays when a request fails.
 * @template T @param {(signal: AbortSignal) => Promise<T>} load @param {number} intervalMs @returns {Poll<T>}
 */
export function usePoll(load, intervalMs) {
  const task = useTask();
  const latest = /** @type {{data: T | null}} */ (shallowReactive({ data: null }));
  const refresh = () => void task.run(async (signal) => (latest.data = await load(AbortSignal.any([signal, AbortSignal.timeout(POLL_LIMIT_MS)]))), true);
  const timer = setInterval(() => {
    // Repeating a denied request would fill the audit log.
    if (!task.busy && !document.hidden && task.error?.code !== 'NOT_ALLOWED') refresh();
  }, intervalMs);
  onUnmounted(() => clearInterval(timer));
  refresh();
  return {
    get data() {
      return latest.data;
    },
    get error() {
      return task.error;
    },
    refresh,
  };
}
