// One connector: its tasks, settings and offsets.
import { h, reactive } from '../lib/vue.js';
import { request, requestText } from '../common/api.js';
import { confirmChange, openDialog } from '../common/dialog.js';
import { textarea } from '../common/form.js';
import { indent } from '../common/format.js';
import { usePagedTable } from '../common/list.js';
import { invalid, json } from '../common/parse.js';
import { parameter } from '../common/route.js';
import { usePoll, useTask } from '../common/state.js';
import { button, card, dangerButton, empty, heading, loaded, muted, notice, problem, table } from '../common/ui.js';
import { connectorPath, editConnector, MASK } from './connector-settings.js';
import { commonActions, rootCause, stateBadge, withProgress } from './connectors.js';

/** @import {Connector} from '../common/model.js' */

const REFRESH_MS = 3_000;

/** The entry of each partition, with uniform spacing. They stay text, because their numbers may exceed a double. @param {string} text @returns {string[]} */
function entries(text) {
  const { offsets, ...rest } = json(text) ?? {};
  const found = indent(text).match(/\n {4}\{\n.*?\n {4}\}/gs) ?? [];
  if (!Array.isArray(offsets) || offsets.length !== found.length || Object.keys(rest).length) {
    throw invalid('The text is not a list of offsets. Write {"offsets": [{"partition": {...}, "offset": {...}}]}.');
  }
  return found;
}

/** Sends only what was changed, so that a late commit in another partition stays. @param {string} name @param {() => void} onChanged @param {AbortSignal} signal */
async function changeOffsets(name, onChanged, signal) {
  const stored = await requestText(`${connectorPath(name)}/offsets`, { signal });
  const before = new Set(entries(stored));
  const values = reactive({ offsets: indent(stored) });
  openDialog({
    title: `Change the offsets of ${name}`,
    content: () => [h('p', 'An offset of null is deleted. Partitions that you leave out or do not change keep theirs.'), textarea('Offsets', values, 'offsets', { rows: 14 })],
    action: () => 'Change offsets',
    danger: () => 'The stored offsets are replaced. The connector copies records again after a lower offset, and skips those before a higher one.',
    async submit() {
      const changed = entries(values.offsets).filter((entry) => !before.has(entry));
      if (!changed.length) return 'Nothing was changed';
      if (changed.some((entry) => entry.includes(MASK))) throw invalid('The offsets contain a masked secret. Give its real value, or leave that partition out.');
      await request(`${connectorPath(name)}/offsets`, { method: 'PATCH', text: `{"offsets": [${changed.join(',')}]}` });
      onChanged();
      return `Changed the offsets of ${name}`;
    },
  });
}

/** @param {string} name @param {() => void} onChanged */
const resetOffsets = (name, onChanged) => confirmChange({
  title: `Reset the offsets of ${name}`,
  text: 'All its offsets are deleted. When it resumes, it starts over and copies everything again.',
  action: 'Reset offsets',
  name,
  async submit() {
    await request(`${connectorPath(name)}/offsets`, { method: 'DELETE' });
    onChanged();
    return `Reset the offsets of ${name}`;
  },
});

export function connectorScreen() {
  const name = parameter('name');
  const path = connectorPath(name);
  const status = usePoll(async (signal) => withProgress(await request(`${path}/status`, { signal }), signal), REFRESH_MS);
  const config = usePoll((signal) => /** @type {Promise<Record<string, string>>} */ (request(`${path}/config`, { signal })), REFRESH_MS);
  const offsets = usePoll((signal) => requestText(`${path}/offsets`, { signal }), 2 * REFRESH_MS);
  const task = useTask();
  const pagedTable = usePagedTable();
  const change = (/** @type {string} */ action) => task.run(async (signal) => {
    await request(`${path}/${action}`, { method: 'PUT', signal });
    status.refresh();
  });
  /** @param {Connector} found */
  const tasks = (found) => [
    rootCause(found) && notice(rootCause(found) ?? '', 'bad'),
    found.tasks.length
      ? pagedTable('Tasks', found.tasks, [
          { title: 'Task', cell: (each) => String(each.id) },
          { title: 'State', cell: (each) => each.state.toLowerCase() },
          { title: 'Worker', class: 'wrap', cell: (each) => each.worker_id },
        ])
      : empty('No tasks', 'The connector copies nothing.'),
  ];
  return () => {
    const now = status.current;
    const state = now?.connector.state;
    const locked = { disabled: state !== 'STOPPED' || offsets.current === null };
    return [
      heading(name || 'Connector', now ? [`${now.type} `, stateBadge(now)] : 'Connector', now ? [
        state === 'RUNNING' && button('Pause', () => change('pause')),
        state !== 'STOPPED' && button('Stop', () => change('stop')),
        (state === 'STOPPED' || state === 'PAUSED') && button('Resume', () => change('resume')),
        commonActions(name, status.refresh),
      ] : []),
      problem(task.error),
      card('Tasks', loaded(status, tasks)),
      card('Settings', loaded(config, (found) => table('Settings', Object.entries(found).sort(), [
        { title: 'Setting', class: 'code wrap', cell: ([key]) => key },
        { title: 'Value', class: 'code wrap', cell: ([, value]) => value },
      ])), [button('Edit settings', () => config.current && editConnector(name, config.current, config.refresh), { disabled: !config.current })]),
      card('Offsets', loaded(offsets, (text) => (JSON.parse(text).offsets.length
        ? h('pre', { tabindex: 0 }, indent(text))
        : empty('No offsets', 'The connector has committed none.'))), [
        state !== 'STOPPED' && muted('Stop the connector to change them.'),
        dangerButton('Change offsets', () => task.run((signal) => changeOffsets(name, offsets.refresh, signal)), locked),
        dangerButton('Reset offsets', () => resetOffsets(name, offsets.refresh), locked),
      ]),
    ];
  };
}
