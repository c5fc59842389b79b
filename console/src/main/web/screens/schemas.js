// The subjects of the schema registry, and the versions of one.
import { h, shallowRef, watch } from '../lib/vue.js';
import { call } from '../common/api.js';
import { diff } from '../common/diff.js';
import { count, indent, word } from '../common/format.js';
import { filterBox, matchesFilter, noMatch, usePagedTable } from '../common/list.js';
import { parameter } from '../common/route.js';
import { usePoll, useTask } from '../common/state.js';
import { button, card, empty, heading, link, loaded, loading, muted, problem, tiles } from '../common/ui.js';
import { changeLevel, describeSettings, level, registerSchema } from './schema-changes.js';

/** @import {SchemaVersion} from '../common/model.js' */

const REFRESH_MS = 10_000;

/** All pages. @param {object} filter @param {AbortSignal} signal */
async function versions(filter, signal) {
  /** @type {SchemaVersion[]} */
  const all = [];
  for (let more = true; more; ) {
    const last = all.at(-1);
    /** @type {{versions: SchemaVersion[], more: boolean}} */
    const page = await call('SchemaService/ListSchemaVersions', { ...filter, after: last && { subject: last.subject, version: last.version } }, signal);
    page.versions.forEach((version) => all.push(version));
    more = page.more;
  }
  return all;
}

export function schemasScreen() {
  const latest = usePoll((signal) => versions({ latestOnly: true }, signal), REFRESH_MS);
  const settings = usePoll((signal) => describeSettings('', signal), REFRESH_MS);
  const paged = usePagedTable();
  /** @param {SchemaVersion[]} all */
  function list(all) {
    const shown = all.filter(({ subject }) => matchesFilter(subject));
    if (!all.length) return empty('No schemas yet', 'Register one here, with a serializer, or with `lograft schema register SUBJECT FILE`.');
    if (!shown.length) return noMatch('subject');
    return paged('Subjects', shown, [
      { title: 'Subject', class: 'wrap', cell: ({ subject }) => link(subject, 'subject', { name: subject }) },
      { title: 'Latest version', class: 'number', cell: ({ version }) => String(version) },
      { title: 'Schema ID', class: 'number', cell: ({ registered }) => String(registered.id) },
    ]);
  }
  return () => [
    heading('Schemas', [latest.current ? count(latest.current.length, 'subject') : 'Subjects', settings.current && ` · default compatibility ${level(settings.current.effective)}`], [
      button('Change compatibility', () => settings.current && changeLevel('', settings.current, settings.refresh), { disabled: !settings.current }),
      button('Register schema', () => registerSchema('', undefined, latest.refresh), { class: 'primary' }),
    ]),
    card('All subjects', loaded(latest, list), [filterBox('Filter subjects')]),
  ];
}

/** @param {SchemaVersion} version */
function text({ registered: { schema } }) {
  if (!schema) return '';
  const references = schema.references.map(({ name, subject, version }) => `// ${name}: version ${version} of ${subject}\n`);
  return references.join('') + (schema.type === 'SCHEMA_TYPE_PROTOBUF' ? schema.text : indent(schema.text));
}

/** @param {SchemaVersion} shown @param {SchemaVersion | undefined} base */
function schemaCard(shown, base) {
  const lines = base && diff(text(base), text(shown)).map(({ sign, text: line }) => h(sign === '+' ? 'ins' : sign === '-' ? 'del' : 'span', `${sign} ${line}\n`));
  return card(
    base ? `Changes from version ${base.version} to ${shown.version}` : `Version ${shown.version}`,
    h('pre', { tabindex: 0, class: 'schema' }, lines ?? text(shown)),
    [muted(`${word(shown.registered.schema?.type ?? '', 'SCHEMA_TYPE_')}, ID ${shown.registered.id}`)],
  );
}

export function subjectScreen() {
  const subject = parameter('name');
  const state = usePoll(async (signal) => ({
    all: await versions({ subject }, signal),
    settings: await describeSettings(subject, signal),
  }), REFRESH_MS);
  const paged = usePagedTable();
  const task = useTask();
  const texts = shallowRef(/** @type {SchemaVersion[]} */ ([]));
  const selected = () => Number(parameter('version')) || (state.data?.all.at(-1)?.version ?? 0);
  const wanted = () => [selected(), Number(parameter('base'))].filter(Boolean);

  /** @param {number} version @param {AbortSignal} signal */
  const get = async (version, signal) => /** @type {{version: SchemaVersion}} */ (await call('SchemaService/GetSchemaVersion', { subject, version }, signal)).version;
  watch(() => wanted().join(), () => {
    texts.value = [];
    if (selected()) void task.run(async (signal) => (texts.value = await Promise.all(wanted().map((version) => get(version, signal)))));
  }, { immediate: true });

  /** @param {number} version */
  const compare = (version) => version !== selected()
    && link(`Compare with ${selected()}`, 'subject', { name: subject, version: Math.max(version, selected()), base: Math.min(version, selected()) });

  return () => [
    heading(subject, link('All subjects', 'schemas'), [
      button('Change compatibility', () => state.current && changeLevel(subject, state.current.settings, state.refresh), { disabled: !state.current }),
      button('Register version', () => registerSchema(subject, texts.value[0]?.registered.schema, state.refresh), { class: 'primary', disabled: !texts.value[0] }),
    ]),
    loaded(state, ({ all, settings }) => [
      tiles([['Versions', String(all.length)], ['Compatibility', level(settings.effective)], ['Mode', word(settings.effective.mode, 'SCHEMA_MODE_')]]),
      problem(task.error),
      texts.value[0] ? schemaCard(texts.value[0], texts.value[1]) : task.busy && loading(),
      card('Versions', paged('Versions', [...all].reverse(), [
        { title: 'Version', cell: ({ version }) => link(`Version ${version}`, 'subject', { name: subject, version }) },
        { title: 'Schema ID', class: 'number', cell: ({ registered }) => String(registered.id) },
        { title: 'Changes', cell: ({ version }) => compare(version) },
      ])),
    ]),
  ];
}
