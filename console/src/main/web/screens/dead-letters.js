// A queue's dead letters, and their return to the topics that they came from.
import { h, reactive, ref, shallowRef, watch } from '../lib/vue.js';
import { call, request } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { checkbox, numberInput } from '../common/form.js';
import { atLeast, count } from '../common/format.js';
import { whole } from '../common/parse.js';
import { part, usePoll } from '../common/state.js';
import { button, card, empty, link, loaded, notice, withLabels } from '../common/ui.js';
import { messageBrowser } from './messages.js';

/** @import {Redriven, Setting} from '../common/model.js' */
/** @typedef {{result: Redriven, skips: boolean, left: Redriven | null}} Outcome */

/** @type {Record<string, string>} */
const FLAGS = {
  'skip-missing': 'Skip dead letters that cannot be returned',
  'allow-compacted': 'Allow a compacted topic',
  'allow-unverified': 'Return copies that may have been aborted',
};

/** @param {Redriven} result @param {boolean} skips */
const remarks = ({ skipped, warnings }, skips) => [
  warnings.map((text) => notice(withLabels(text, FLAGS), 'warn')),
  skipped > 0 && notice(skips ? `${count(skipped, 'dead letter')} cannot be returned.` : `It stops at that dead letter. To pass over it, choose “${FLAGS['skip-missing']}”.`, 'warn'),
];

/** @param {Redriven | null} left a dry run after the redrive, unless that has failed */
function backlog(left) {
  const waiting = left ? atLeast(left.returned + left.skipped, !left.more) : 'unknown';
  return waiting === '0' ? notice('It left no dead letter waiting.', 'plain') : notice(`Dead letters that still waited after it: ${waiting}. Redrive again to see them.`, 'warn');
}

/** @param {string} name @param {(outcome: Outcome) => void} onDone */
function redrive(name, onDone) {
  /** @type {Record<string, string>} */
  const values = reactive({ max: '' });
  const preview = shallowRef({ of: '', result: /** @type {Redriven | null} */ (null) });
  const forgetPreview = () => (preview.value = { of: '', result: null });
  const running = ref(false);
  watch(values, forgetPreview);
  const previewed = () => (preview.value.of === JSON.stringify(values) ? preview.value.result : null);
  const skips = () => Boolean(values['skip-missing']);
  const changes = () => {
    const result = previewed();
    return result && (result.returned > 0 || (skips() && result.skipped > 0)) ? result : null;
  };
  /** @param {object} query @returns {Promise<Redriven>} */
  const run = (query) => request('queue/redrive', { method: 'POST', query: { name, ...values, max: whole('The limit', values.max, 1, 10_000n), ...query } });
  openDialog({
    title: 'Redrive dead letters',
    flags: FLAGS,
    content() {
      const result = previewed();
      return [
        h('p', 'A redrive continues after the dead letters that earlier ones have returned.'),
        numberInput('At most', values, 'max', { placeholder: '10000' }),
        Object.entries(FLAGS).map(([flag, label]) => checkbox(label, values, flag)),
        result && remarks(result, skips()),
        result?.more && notice('The limit was reached, so more may wait for another redrive.', 'plain'),
        result && !result.returned && !result.skipped && !result.more && notice('No dead letter waits for a redrive.', 'plain'),
      ];
    },
    action: () => (running.value || changes() ? 'Redrive' : 'Preview'),
    danger() {
      const result = changes();
      return result !== null && `This appends ${count(result.returned, 'dead letter')} to the original partitions as new records, which every consumer of those topics receives.`;
    },
    async submit() {
      const planned = changes();
      if (!planned) {
        preview.value = { of: JSON.stringify(values), result: await run({ 'dry-run': 'true' }) };
        return null;
      }
      // Records that have died since the preview stay. Only a run that may return one more gets past the last ones to skip.
      const exact = planned.returned > 0 && !(skips() && planned.skipped > 0 && !planned.more);
      // A run that fails may have returned some of them.
      forgetPreview();
      running.value = true;
      try {
        const result = await run(exact ? { max: planned.returned } : {});
        const left = await run({ 'dry-run': 'true', 'skip-missing': 'true', max: '' }).catch(() => null);
        onDone({ result, skips: skips(), left });
        return `Returned ${count(result.returned, 'dead letter')}`;
      } finally {
        running.value = false;
      }
    },
  });
}

/** @param {string} name */
export function deadLetters(name) {
  const topic = usePoll(async (signal) => {
    /** @type {{entries: Setting[]}} */
    const { entries } = await call('AdminService/DescribeConfig', { resource: { group: name } }, signal);
    return entries.find((setting) => setting.name === 'errors.deadletterqueue.topic.name')?.value ?? '';
  }, 10_000);
  const last = shallowRef(/** @type {Outcome | null} */ (null));
  const redrives = ref(0);
  const start = () => redrive(name, (outcome) => {
    last.value = outcome;
    redrives.value++;
  });
  return () => loaded(topic, (found) => (found
    ? [
        card('Dead-letter topic', [
          h('p', [link(found, 'topic', { name: found }), ' keeps its dead letters after a redrive, and may also hold those of other queues.']),
          last.value && [notice(`The last redrive returned ${count(last.value.result.returned, 'dead letter')}.`, 'plain'), remarks(last.value.result, last.value.skips), backlog(last.value.left)],
        ], [button('Redrive', start, { class: 'primary' })]),
        part(found, () => messageBrowser(found, () => redrives.value)),
      ]
    : empty('This queue discards its dead records', 'It has no dead-letter topic. `lograft queue config QUEUE --dead-letter-topic TOPIC` sets one.')));
}
