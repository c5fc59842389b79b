import { h, reactive } from '../lib/vue.js';
import { call } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { input } from '../common/form.js';
import { word } from '../common/format.js';
import { usePoll } from '../common/state.js';
import { badge, button, card, loaded, muted, notice, table } from '../common/ui.js';

/** @import {Setting} from '../common/model.js' */

/** @param {string} topic @param {Setting} setting @param {() => void} onChanged */
function edit(topic, setting, onChanged) {
  const values = reactive({ value: setting.value });
  const deletes = /retention|cleanup|unclean/.test(setting.name);
  openDialog({
    title: setting.name,
    content: () => [
      h('p', setting.description),
      input('Value', values, 'value', { placeholder: 'Empty restores the default' }),
      deletes && notice('A change of this setting can delete records.', 'warn'),
    ],
    action: () => (values.value.trim() ? 'Save' : 'Restore the default'),
    dangerous: () => deletes,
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
    { title: 'Value', class: 'code', cell: (setting) => setting.value },
    { title: 'Source', cell: (setting) => badge(word(setting.source, 'CONFIG_SOURCE_'), setting.source.endsWith('DEFAULT') ? 'plain' : 'good') },
    {
      title: 'Actions',
      class: 'number',
      cell: (setting) => !setting.readOnly && button('Edit', () => edit(topic, setting, config.refresh), { 'aria-label': `Edit ${setting.name}` }),
    },
  ])));
}
