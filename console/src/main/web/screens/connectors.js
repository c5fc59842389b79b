import { h, reactive, shallowRef } from '../lib/vue.js';
import { ApiError, request } from '../common/api.js';
import { confirmChange, openDialog } from '../common/dialog.js';
import { input, pairs, select, textarea } from '../common/form.js';
import { usePagedTable } from '../common/list.js';
import { usePoll, useTask } from '../common/state.js';
import { badge, button, card, empty, heading, loaded, muted, notice, problem } from '../common/ui.js';

/** @import {Connector, Validation} from '../common/model.js' */

/** @param {string} name */
const path = (name) => `connect/connectors/${encodeURIComponent(name)}`;

/** The innermost exception of the first failure. The node has masked its secrets. @param {Connector} status */
function rootCause(status) {
  const trace = [status.connector, ...status.tasks].find((each) => each.trace)?.trace;
  return trace?.split('\nCaused by: ').pop()?.replace(/\r?\n\t(at |\.\.\. )[^]*/, '');
}

/** @param {Connector} status */
function stateBadge(status) {
  const state = status.tasks.some((task) => task.state === 'FAILED') ? 'FAILED' : status.connector.state;
  return badge(state.toLowerCase(), state === 'RUNNING' ? 'good' : state === 'FAILED' ? 'bad' : 'warn');
}

/** @param {() => void} onCreated @param {AbortSignal} signal */
async function createConnector(onCreated, signal) {
  /** @type {{class: string}[]} */
  const plugins = await request('connect/connector-plugins', { signal });
  const values = reactive({ name: '', type: plugins[0]?.class ?? '', configs: '' });
  const errors = shallowRef(/** @type {string[]} */ ([]));
  openDialog({
    title: 'Create a connector',
    content: () => [
      input('Name', values, 'name', { required: true }),
      select('Class', values, 'type', plugins.map((plugin) => [plugin.class, plugin.class.replace(/.*\./, '')])),
      textarea('Settings, one per line', values, 'configs', { rows: 8, placeholder: 'topic=orders\ntasks.max=1' }),
      errors.value.map((error) => notice(error, 'bad')),
    ],
    action: () => 'Validate and create',
    async submit() {
      const given = Object.fromEntries(pairs(values.configs));
      // Kafka's default of 3 fails on fewer brokers.
      if ('errors.deadletterqueue.topic.name' in given) given['errors.deadletterqueue.topic.replication.factor'] ??= '-1';
      const config = { ...given, name: values.name.trim(), 'connector.class': values.type };
      errors.value = [];
      if (/[/\\%]|^\.{0,2}$/.test(config.name)) throw new ApiError('Connect cannot address this name. Choose one without / \\ and %.', '');
      /** @type {Validation} */
      const { configs } = await request(`connect/connector-plugins/${encodeURIComponent(values.type)}/config/validate`, { method: 'PUT', body: config });
      errors.value = configs.flatMap(({ value }) => value?.errors.map((error) => `\`${value.name}\`: ${error}`) ?? []);
      if (errors.value.length) return null;
      await request('connect/connectors', { method: 'POST', body: { name: config.name, config } });
      onCreated();
      return `Created the connector ${config.name}`;
    },
  });
}

export function connectorsScreen() {
  const connectors = usePoll(async (signal) => {
    /** @type {Record<string, {status: Connector}>} */
    const all = await request('connect/connectors', { query: { expand: 'status' }, signal });
    return Object.values(all).map((each) => each.status).sort((a, b) => a.name.localeCompare(b.name));
  }, 3_000);
  const task = useTask();
  const pagedTable = usePagedTable();
  const restart = (/** @type {string} */ name) => confirmChange({
    title: 'Restart the connector?',
    text: `${name} and its tasks stop, and continue from their committed offsets.`,
    action: 'Restart',
    async submit() {
      await request(`${path(name)}/restart`, { method: 'POST', query: { includeTasks: 'true' } });
      connectors.refresh();
      return `Restarting ${name}`;
    },
  });
  const remove = (/** @type {string} */ name) => confirmChange({
    title: 'Delete the connector?',
    text: 'Its configuration is deleted. Its topics and offsets stay.',
    action: 'Delete',
    name,
    async submit() {
      await request(path(name), { method: 'DELETE' });
      connectors.refresh();
      return `Deleted the connector ${name}`;
    },
  });
  /** @param {Connector[]} all */
  const list = (all) => (all.length
    ? pagedTable('Connectors', all, [
        { title: 'Name', cell: (each) => h('strong', each.name) },
        { title: 'Type', cell: (each) => each.type },
        { title: 'State', cell: stateBadge },
        { title: 'Tasks running', class: 'number', cell: (each) => `${each.tasks.filter((one) => one.state === 'RUNNING').length} of ${each.tasks.length}` },
        { title: 'Root cause', class: 'code wrap', cell: (each) => rootCause(each) ?? muted('–') },
        {
          title: 'Actions',
          class: 'number',
          cell: ({ name }) => [
            button('Restart', () => restart(name), { 'aria-label': `Restart ${name}` }),
            button('Delete', () => remove(name), { 'aria-label': `Delete ${name}` }),
          ],
        },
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
