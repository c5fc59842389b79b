// The dialogs that create a connector and change its settings.
import { h, reactive, shallowRef, watch } from '../lib/vue.js';
import { request } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { input, select, textarea } from '../common/form.js';
import { invalid, json, settings } from '../common/parse.js';
import { part, useTask } from '../common/state.js';
import { badge, loading, muted, notice, problem, table } from '../common/ui.js';

/** @import {Definition, Validation} from '../common/model.js' */
/** @typedef {Record<string, string>} Config */

export const MASK = '********';
const CLASS = 'connector.class';
const PASSED_ON = /^(transforms|predicates|consumer|producer|admin|topic\.creation)\./;

/** @param {string} name */
export const connectorPath = (name) => `connect/connectors/${encodeURIComponent(name)}`;

/** @param {string} type */
const pluginPath = (type) => `connect/connector-plugins/${encodeURIComponent(type)}`;

/** Reads NAME=VALUE lines, or the JSON of Connect's REST API. @param {string} text @returns {Config} */
function parseConfig(text) {
  if (!text.trim().startsWith('{')) return settings(text);
  const given = json(text);
  const isWrapped = given.config instanceof Object && !Array.isArray(given.config);
  return Object.fromEntries(Object.entries(isWrapped ? { ...(given.name && { name: given.name }), ...given.config } : given).map(([name, value]) => {
    if (typeof value === 'object' || (Number.isInteger(value) && !Number.isSafeInteger(value))) throw invalid(`The value of ${name} is not text. Put it in double quotes.`);
    return [name, String(value)];
  }));
}

/** Connect ignores a setting that it does not know. @param {string} type @param {string[]} keys */
async function undeclared(type, keys) {
  /** @type {Definition[]} */
  const declared = await request(`${pluginPath(type)}/config`);
  const unknown = keys.filter((key) => !PASSED_ON.test(key) && !declared.some(({ name }) => key === name || (name.includes('converter') && key.startsWith(`${name}.`))));
  return [unknown.length > 0 && `The class does not declare ${unknown.join(', ')}. Check the spelling, because Connect ignores unknown settings.`];
}

/** The settings that a class declares. @param {string} type */
const definitions = (type) => part(type, () => {
  const task = useTask();
  const found = shallowRef(/** @type {Definition[]} */ ([]));
  void task.run(async (signal) => (found.value = await request(`${pluginPath(type)}/config`, { signal })));
  return () => h('details', { open: true }, [
    h('summary', `Settings of ${type.replace(/.*\./, '')}`),
    task.busy ? loading() : problem(task.error) ?? table('Settings of the class', found.value, [
      { title: 'Setting', class: 'code wrap', cell: (each) => [each.name, each.required && [' ', badge('required', 'warn')]] },
      { title: 'Meaning', class: 'wrap', cell: (each) => [each.documentation, each.default_value && muted(` Default: ${each.default_value}`)] },
    ]),
  ]);
});

/** @param {() => void} onCreated @param {AbortSignal} signal */
export async function createConnector(onCreated, signal) {
  /** @type {{class: string}[]} */
  const plugins = await request('connect/connector-plugins', { signal });
  const values = reactive({ name: '', type: plugins[0]?.class ?? '', configs: '' });
  const errors = shallowRef(/** @type {string[]} */ ([]));
  const pastedClass = shallowRef('');
  watch(() => values.configs, (text) => (pastedClass.value = /(?:^\s*connector\.class\s*=\s*|"connector\.class"\s*:\s*")([\w.$]+)/m.exec(text)?.[1] ?? ''));
  openDialog({
    title: 'Create a connector',
    content: () => [
      input('Name', values, 'name'),
      pastedClass.value
        ? h('p', { key: 'pasted' }, ['The settings name the class ', h('code', pastedClass.value), '.'])
        : select('Class', values, 'type', plugins.map((plugin) => [plugin.class, plugin.class.replace(/.*\./, '')])),
      textarea('Settings, one per line or as JSON', values, 'configs', { rows: 8, placeholder: 'topics=orders\ntasks.max=1' }),
      errors.value.map((error) => notice(error, 'bad')),
      definitions(pastedClass.value || values.type),
    ],
    action: () => 'Validate and create',
    doubts: () => undeclared(pastedClass.value || values.type, Object.keys(parseConfig(values.configs))),
    async submit() {
      errors.value = [];
      /** @type {Config} */
      const config = { name: values.name.trim(), [CLASS]: values.type, ...parseConfig(values.configs) };
      // Kafka's default of 3 fails on fewer brokers.
      if ('errors.deadletterqueue.topic.name' in config) config['errors.deadletterqueue.topic.replication.factor'] ??= '-1';
      if (values.name.trim() && config.name !== values.name.trim()) throw invalid(`The name is ${values.name.trim()}, but the settings say ${config.name}. Remove one of the two.`);
      if (/[/\\%]|^\.{0,2}$/.test(config.name)) throw invalid(`Connect cannot address the name "${config.name}". Give one without / \\ and %.`);
      /** @type {Validation} */
      const { configs } = await request(`${pluginPath(config[CLASS])}/config/validate`, { method: 'PUT', body: config });
      errors.value = configs.flatMap(({ value }) => value?.errors.map((error) => `\`${value.name}\`: ${error}`) ?? []);
      if (errors.value.length) return null;
      await request('connect/connectors', { method: 'POST', body: { name: config.name, config } });
      onCreated();
      return `Created the connector ${config.name}`;
    },
  });
}

/** Sends only what was changed, so that the masked secrets keep their values. @param {string} name @param {Config} stored @param {() => void} onChanged */
export function editConnector(name, stored, onChanged) {
  const values = reactive({ configs: JSON.stringify(stored, null, 2) });
  openDialog({
    title: `Settings of ${name}`,
    content: () => [
      h('p', 'Saving restarts the connector. A masked value stays as it is unless you replace it.'),
      textarea('Settings, one per line or as JSON', values, 'configs', { rows: 12 }),
      definitions(stored[CLASS]),
    ],
    action: () => 'Validate and save',
    doubts: () => undeclared(stored[CLASS], Object.keys(parseConfig(values.configs)).filter((key) => !(key in stored))),
    async submit() {
      /** @type {Config} */
      const wanted = { name, [CLASS]: stored[CLASS], ...parseConfig(values.configs) };
      const changed = Object.keys({ ...stored, ...wanted }).filter((key) => wanted[key] !== stored[key]);
      if (!changed.length) return 'Nothing was changed';
      const masked = changed.find((key) => wanted[key]?.includes(MASK));
      if (masked) throw invalid(`The value of ${masked} contains a masked secret. Give its real value, or leave the setting as it was.`);
      // The node masks and checks only documents that name their class.
      const body = Object.fromEntries([CLASS, ...changed].map((key) => [key, wanted[key] ?? null]));
      await request(`${connectorPath(name)}/config`, { method: 'PATCH', body });
      onChanged();
      return `Changed the settings of ${name}`;
    },
  });
}
