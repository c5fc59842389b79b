// The dialogs that create, change and resume a cluster link.
import { h, reactive } from '../lib/vue.js';
import { call } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { checkbox, input, numberInput, textarea } from '../common/form.js';
import { invalid, OFFSET_MAX, settings, whole } from '../common/parse.js';
import { withCode, withLabels } from '../common/ui.js';

/** @import {Values} from '../common/form.js' */
/** @import {Link} from '../common/model.js' */

const CERTIFICATES = 'ssl.truststore.certificates';

/** The screens' names for the flags that the server's messages advise. */
export const FLAGS = {
  from: 'Brokers of the source',
  topics: 'Topics, as a pattern',
  'source-config': 'Client properties, one per line',
  rate: 'Bytes per second for each broker',
  acls: 'Copy ACLs',
  schemas: 'Copy schemas',
  truncate: 'Delete local records that never reached the source',
  force: 'Force',
  'delete-topics': 'Also delete the mirrored topics',
  'keep-deleted-keys': 'Keep keys that the source may have deleted',
  'skip-deleted-records': 'Skip records that the source has deleted',
};

/** @param {Values} values */
const sourceFields = (values) => [
  input(FLAGS.from, values, 'from', { required: true, placeholder: 'kafka1:9092,kafka2:9092' }),
  input(FLAGS.topics, values, 'topics', { placeholder: 'All topics' }),
  numberInput(FLAGS.rate, values, 'rate', { placeholder: 'Unlimited' }),
  textarea("The source's CA, as PEM", values, 'ca', { rows: 3, placeholder: '-----BEGIN CERTIFICATE-----' }),
  textarea(FLAGS['source-config'], values, 'config', { rows: 3, placeholder: 'security.protocol=SASL_SSL' }),
];

/** @param {Values} values */
const definition = (values) => ({ bootstrapServers: values.from.trim(), topics: values.topics.trim(), rateBytes: whole('The rate', values.rate, 0, OFFSET_MAX) ?? 0 });

/** @param {Values} values */
function sourceConfig({ ca, config }) {
  const given = settings(config);
  if ('ssl.truststore.location' in given) throw invalid("The brokers cannot read the file in ssl.truststore.location. Remove that line, and paste the certificate as the source's CA.");
  if (ca.trim()) {
    if (!/-----BEGIN CERTIFICATE-----[^]+-----END CERTIFICATE-----/.test(ca)) throw invalid('The CA is not a certificate in PEM. Paste it with its BEGIN CERTIFICATE and END CERTIFICATE lines.');
    if (CERTIFICATES in given) throw invalid(`The CA is also given as ${CERTIFICATES}. Remove one of the two.`);
    given[CERTIFICATES] = ca.trim();
  }
  if (CERTIFICATES in given) given['security.protocol'] ??= 'sasl.mechanism' in given ? 'SASL_SSL' : 'SSL';
  return given;
}

/** @param {() => void} onCreated */
export function createLink(onCreated) {
  const values = reactive({ name: '', from: '', topics: '', rate: '', ca: '', config: '', acls: '', schemas: '' });
  /** @param {boolean} validateOnly @returns {Promise<{warnings: string[]}>} */
  const create = (validateOnly) => call('LinkService/CreateLink', {
    link: { name: values.name.trim(), ...definition(values), acls: Boolean(values.acls), schemas: Boolean(values.schemas) },
    sourceConfig: sourceConfig(values),
    validateOnly,
  });
  openDialog({
    title: 'Create a link',
    flags: FLAGS,
    content: () => [
      input('Name', values, 'name', { required: true, maxlength: 100 }),
      sourceFields(values),
      checkbox(FLAGS.acls, values, 'acls'),
      checkbox(FLAGS.schemas, values, 'schemas'),
      h('p', withCode('For key stores and keytabs, use `lograft link create`.')),
    ],
    action: () => 'Create',
    doubts: async () => (await create(true)).warnings.map((text) => withLabels(text, FLAGS)),
    async submit() {
      await create(false);
      onCreated();
      return `Created link ${values.name.trim()}.`;
    },
  });
}

/** @param {Link} link @param {() => void} onChanged */
export function editLink(link, onChanged) {
  const values = reactive({ from: link.bootstrapServers, topics: link.topics, rate: link.rateBytes.replace(/^0$/, ''), ca: '', config: '', truncate: link.truncate ? 'true' : '' });
  openDialog({
    title: `Edit link ${link.name}`,
    flags: FLAGS,
    content: () => [
      h('p', 'Topics that are mirrored stay so, whatever the pattern. The stored CA and properties are never shown; leave both fields empty to keep them.'),
      sourceFields(values),
      checkbox(FLAGS.truncate, values, 'truncate'),
    ],
    action: () => 'Save',
    danger: () => [
      values.truncate && !link.truncate && 'A failback deletes the local records that the source lacks.',
      (values.ca.trim() || values.config.trim()) && 'The stored CA, login and other properties are all replaced by these.',
    ].filter(Boolean).join(' ') || false,
    async submit() {
      const { bootstrapServers, ...rest } = definition(values);
      const moved = bootstrapServers === link.bootstrapServers ? {} : { bootstrapServers };
      await call('LinkService/AlterLink', { name: link.name, ...moved, ...rest, truncate: Boolean(values.truncate), sourceConfig: sourceConfig(values) });
      onChanged();
      return `Changed link ${link.name}.`;
    },
  });
}

/** For a link with stopped partitions. @param {string} name @param {() => void} onResumed */
export function resumeLink(name, onResumed) {
  const values = reactive({ keeps: '', skips: '' });
  openDialog({
    title: `Resume link ${name}`,
    flags: FLAGS,
    content: () => [
      h('p', 'Stopped partitions verify their copy again.'),
      checkbox(FLAGS['keep-deleted-keys'], values, 'keeps'),
      checkbox(FLAGS['skip-deleted-records'], values, 'skips'),
    ],
    action: () => 'Resume',
    danger: () => Boolean(values.keeps || values.skips) && 'The copy continues although it may differ from the source.',
    async submit() {
      await call('LinkService/AlterLink', { name, paused: false, keepDeletedKeys: Boolean(values.keeps), skipDeletedRecords: Boolean(values.skips) });
      onResumed();
      return `Resumed link ${name}.`;
    },
  });
}
