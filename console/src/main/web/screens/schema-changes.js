// The dialogs that check and register a schema, and set a compatibility level.
import { h, reactive, shallowRef } from '../lib/vue.js';
import { asApiError, call } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { input, select, textarea } from '../common/form.js';
import { constant, indent, word } from '../common/format.js';
import { invalid, settings } from '../common/parse.js';
import { href } from '../common/route.js';
import { button, notice } from '../common/ui.js';

/** @import {SchemaVersion} from '../common/model.js' */
/** @typedef {{compatibility: string, mode: string}} Settings */
/** @typedef {{own?: Settings, effective: Settings}} Described */

/** @type {Record<string, string>} */
const LEVELS = {
  backward: 'A new version must read the records of the latest one.',
  'backward-transitive': 'A new version must read the records of all earlier ones.',
  forward: 'The latest version must read the records of a new one.',
  'forward-transitive': 'All earlier versions must read the records of a new one.',
  full: "A new version and the latest one must read each other's records.",
  'full-transitive': "A new version and all earlier ones must read each other's records.",
  none: 'Any new version is accepted, even one that breaks consumers.',
  unspecified: "The registry's level applies.",
};

/** @param {Settings | undefined} found */
export const level = (found) => word(found?.compatibility ?? 'UNSPECIFIED', 'SCHEMA_COMPATIBILITY_');

/** @param {string} subject empty for the registry @param {AbortSignal} signal @returns {Promise<Described>} */
export const describeSettings = (subject, signal) => call('SchemaService/DescribeSchemaSettings', { subject }, signal);

/** @param {string} subject empty for the registry @param {Described} now @param {() => void} onChanged */
export function changeLevel(subject, now, onChanged) {
  const values = reactive({ level: level(subject ? now.own : now.effective) });
  const levels = Object.keys(LEVELS).filter((name) => name !== 'unspecified');
  openDialog({
    title: subject ? `Compatibility of ${subject}` : 'Default compatibility',
    content: () => [select('Level', values, 'level', subject ? [['unspecified', "The registry's default"], ...levels] : levels), h('p', LEVELS[values.level])],
    action: () => 'Save',
    async submit() {
      const change = values.level === 'unspecified'
        ? { clearConfig: true, set: { ...now.own, compatibility: undefined, mode: undefined } }
        : { set: { compatibility: constant('SCHEMA_COMPATIBILITY_', values.level) } };
      await call('SchemaService/AlterSchemaSettings', { subject, ...change });
      onChanged();
      return 'Changed the compatibility level';
    },
  });
}

/** @param {string} text */
const references = (text) => Object.entries(settings(text)).map(([name, target]) => {
  const [, subject, version] = /^(.+):(\d{1,9})$/.exec(target) ?? [];
  if (!subject) throw invalid(`The reference ${name} is ${target}. Write NAME=SUBJECT:VERSION.`);
  return { name, subject, version };
});

/** @param {string} subject empty for a new one @param {SchemaVersion['registered']['schema']} base @param {() => void} onRegistered */
export function registerSchema(subject, base, onRegistered) {
  const type = word(base?.type ?? 'AVRO', 'SCHEMA_TYPE_');
  const values = reactive({
    subject,
    type,
    text: type === 'protobuf' ? base?.text ?? '' : indent(base?.text ?? ''),
    references: base?.references.map((each) => `${each.name}=${each.subject}:${each.version}`).join('\n') ?? '',
  });
  const verdict = shallowRef({ of: '', problems: /** @type {string[]} */ ([]) });
  const request = () => ({ subject: values.subject, schema: { type: constant('SCHEMA_TYPE_', values.type), text: values.text, references: references(values.references) } });
  async function check() {
    const of = JSON.stringify(values);
    try {
      verdict.value = { of, problems: /** @type {{problems: string[]}} */ (await call('SchemaService/CheckSchema', request())).problems };
    } catch (failure) {
      verdict.value = { of, problems: [asApiError(failure).message] };
    }
  }
  const checked = () => (verdict.value.problems.length
    ? verdict.value.problems.map((text) => notice(text, 'bad'))
    : notice('The schema is valid, and compatible with the subject.', 'good'));
  openDialog({
    title: subject ? `Register a version of ${subject}` : 'Register a schema',
    content: () => [
      !subject && input('Subject', values, 'subject', { required: true, placeholder: 'orders-value' }),
      select('Type', values, 'type', [['avro', 'Avro'], ['protobuf', 'Protobuf'], ['json', 'JSON Schema']]),
      textarea('Schema', values, 'text', { rows: 12, required: true }),
      textarea('References, one per line', values, 'references', { rows: 2, placeholder: 'NAME=SUBJECT:VERSION' }),
      h('div', [button('Check', check)]),
      verdict.value.of === JSON.stringify(values) && checked(),
    ],
    action: () => 'Register',
    async submit() {
      /** @type {{version: SchemaVersion, created: boolean}} */
      const { version: { version }, created } = await call('SchemaService/RegisterSchema', request());
      onRegistered();
      location.hash = href('subject', { name: values.subject, version });
      return created ? `Registered version ${version}` : `Version ${version} already has this schema`;
    },
  });
}
