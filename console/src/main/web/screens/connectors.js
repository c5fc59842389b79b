// The list of connectors, and the actions that it shares with the screen of one.
import { request } from '../common/api.js';
import { confirmChange, openDialog } from '../common/dialog.js';
import { usePagedTable } from '../common/list.js';
import { href } from '../common/route.js';
import { usePoll, useTask } from '../common/state.js';
import { badge, button, card, dangerButton, empty, heading, link, loaded, muted, problem } from '../common/ui.js';
import { connectorPath, createConnector } from './connector-settings.js';

/** @import {Connector} from '../common/model.js' */

/** The innermost exception of the first failure. The node has masked its secrets. @param {Connector} status */
export function rootCause(status) {
  const trace = [status.connector, ...status.tasks].find((each) => each.trace)?.trace;
  return trace?.split('\nCaused by: ').pop()?.replace(/\r?\n\t(at |\.\.\. )[^]*/, '');
}

/**
 * Adds whether the connector has ever copied a record, which a worker knows by its topics unless it does not track them.
 * @param {Connector} status @param {AbortSignal} signal @returns {Promise<Connector>}
 */
export async function withProgress(status, signal) {
  /** @type {Record<string, {topics: string[]}> | null} */
  const used = await request(`${connectorPath(status.name)}/topics`, { signal }).catch(() => null);
  return used ? { ...status, hasCopied: Boolean(used[status.name]?.topics.length) } : status;
}

/** @param {Connector} status */
export function stateBadge({ connector, tasks, hasCopied }) {
  if ([connector, ...tasks].some(({ state }) => state === 'FAILED')) return badge('failed', 'bad');
  const state = [connector, ...tasks].find((each) => each.state !== 'RUNNING')?.state.toLowerCase();
  if (state || !tasks.length) return badge(state ?? 'no tasks', 'warn');
  return hasCopied === false ? badge('running, nothing copied yet', 'warn') : badge('running', 'good');
}

/** @param {string} name @param {() => void} onChanged */
export const commonActions = (name, onChanged) => [
  button('Restart', () => openDialog({
    title: 'Restart the connector?',
    content: () => `${name} and its tasks stop, and continue from their committed offsets.`,
    action: () => 'Restart',
    async submit() {
      await request(`${connectorPath(name)}/restart`, { method: 'POST', query: { includeTasks: 'true' } });
      onChanged();
      return `Restarting ${name}`;
    },
  }), { 'aria-label': `Restart ${name}` }),
  dangerButton('Delete', () => confirmChange({
    title: 'Delete the connector?',
    text: 'It stops, and its settings are deleted. Its topics and offsets stay.',
    action: 'Delete',
    name,
    async submit() {
      await request(connectorPath(name), { method: 'DELETE' });
      location.hash = href('connectors');
      onChanged();
      return `Deleted the connector ${name}`;
    },
  }), { 'aria-label': `Delete ${name}` }),
];

export function connectorsScreen() {
  /** @type {Set<string>} */
  const busy = new Set();
  const connectors = usePoll(async (signal) => {
    /** @type {Record<string, {status: Connector}>} */
    const all = await request('connect/connectors', { query: { expand: 'status' }, signal });
    [...busy].filter((name) => !Object.hasOwn(all, name)).forEach((name) => busy.delete(name));
    const found = [];
    for (const { status } of Object.values(all)) {
      const known = busy.has(status.name) ? status : await withProgress(status, signal);
      if (known.hasCopied) busy.add(status.name);
      found.push(known);
    }
    return found.sort((a, b) => a.name.localeCompare(b.name));
  }, 3_000);
  const task = useTask();
  const pagedTable = usePagedTable();
  /** @param {Connector[]} all */
  const list = (all) => (all.length
    ? pagedTable('Connectors', all, [
        { title: 'Name', class: 'wrap', cell: ({ name }) => link(name, 'connector', { name }) },
        { title: 'Type', cell: (each) => each.type },
        { title: 'State', cell: stateBadge },
        { title: 'Tasks running', class: 'number', cell: (each) => `${each.tasks.filter((one) => one.state === 'RUNNING').length} of ${each.tasks.length}` },
        { title: 'Root cause', class: 'code wrap', cell: (each) => rootCause(each) ?? muted('–') },
        { title: 'Actions', class: 'controls', cell: ({ name }) => commonActions(name, connectors.refresh) },
      ])
    : empty('No connectors yet', 'Create one here, or with `lograft connect create`.'));
  return () => {
    const down = connectors.error?.code === 'UNREACHABLE' ? connectors.error : null;
    return [
      heading('Connectors', 'Copy data between topics and other systems', [
        !down && button('Create connector', () => task.run((signal) => createConnector(connectors.refresh, signal)), { class: 'primary' }),
      ]),
      problem(task.error),
      down ? empty('The Connect worker is not running', down.message) : card('All connectors', loaded(connectors, list)),
    ];
  };
}
