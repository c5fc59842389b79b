import { h, reactive } from '../lib/vue.js';
import { call } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { input } from '../common/form.js';
import { word } from '../common/format.js';
import { usePoll } from '../common/state.js';
import { badge, button, card, loaded, muted, table } from '../common/ui.js';

/** @import {Setting} from '../common/model.js' */

/** The node also accepts units, as in 1h and 1MiB. @param {string} value */
const isPlain = (value) => /^-?\d+$/.test(value);

/** @param {string} value @param {string} old */
function mayBeLower(value, old) {
  if (!isPlain(value)) return !value || value !== old;
  return Number(value) >= 0 && (!isPlain(old) || Number(old) < 0 || Number(value) < Number(old));
}

/**
 * What a new value would delete.
 * @param {Setting} setting @param {string} value empty for a default, which may be the cluster's and so is not known here @param {Setting[]} all
 */
function loss({ name, value: old }, value, all) {
  const isLower = mayBeLower(value, old);
  const amount = (/** @type {string} */ unit) => (isPlain(value) ? `${value} ${unit}` : value);
  const adds = (/** @type {string} */ word) => !old.toLowerCase().includes(word) && (!value || value.toLowerCase().includes(word));
  const compacted = all.some((each) => each.name === 'cleanup.policy' && each.value.includes('compact'));
  switch (name) {
    case 'retention.ms':
      return isLower && `Records older than ${amount('ms') || 'the default retention'} are deleted.`;
    case 'retention.bytes':
      return isLower && `The oldest records of each partition above ${amount('bytes') || 'the default size'} are deleted.`;
    case 'cleanup.policy':
      return (adds('compact') && 'Compaction deletes all but the latest record of each key.') || (adds('delete') && 'Records beyond the retention limits are deleted, even the latest of a key.');
    case 'remote.storage.enable':
      return old === 'true' && value.toLowerCase() !== 'true' && 'The records that are only in tiered storage are deleted.';
    case 'unclean.leader.election.enable':
      return adds('true') && 'A replica that is behind may become the leader, and the records that it lacks are lost.';
    case 'delete.retention.ms':
    case 'min.compaction.lag.ms':
    case 'max.compaction.lag.ms':
      return compacted && isLower && 'Compaction deletes tombstones or replaced records sooner.';
    default:
      return false;
  }
}

/** @param {string} topic @param {Setting} setting @param {Setting[]} all @param {() => void} onChanged */
function edit(topic, setting, all, onChanged) {
  const values = reactive({ value: setting.value });
  openDialog({
    title: setting.name,
    content: () => [h('p', setting.description), input('Value', values, 'value', { placeholder: 'Empty restores the default' })],
    action: () => (values.value.trim() ? 'Save' : 'Restore the default'),
    danger: () => loss(setting, values.value.trim(), all),
    name: topic,
    async submit() {
      const value = values.value.trim();
      await call('AdminService/AlterConfig', { resource: { topic }, ...(value ? { set: { [setting.name]: value } } : { remove: [setting.name] }) });
      onChanged();
      return `Changed ${setting.name}`;
    },
  });
}

/** @param {string} topic */
export function topicSettings(topic) {
  const config = usePoll((signal) => /** @type {Promise<{entries: Setting[]}>} */ (call('AdminService/DescribeConfig', { resource: { topic } }, signal)), 10_000);
  return () => card('Settings', loaded(config, ({ entries }) => table('Settings', entries, [
    { title: 'Setting', class: 'wrap', cell: (setting) => [h('strong', setting.name), h('br'), muted(setting.description)] },
    { title: 'Value', class: 'code wrap', cell: (setting) => setting.value },
    { title: 'Source', cell: (setting) => badge(word(setting.source, 'CONFIG_SOURCE_'), setting.source.endsWith('DEFAULT') ? 'plain' : 'good') },
    {
      title: 'Actions',
      class: 'controls',
      cell: (setting) => !setting.readOnly && button('Edit', () => edit(topic, setting, entries, config.refresh), { 'aria-label': `Edit ${setting.name}` }),
    },
  ])));
}
