// Resets a group's offsets to exactly those that its preview showed.
import { h, reactive, shallowRef } from '../lib/vue.js';
import { request } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { input, select } from '../common/form.js';
import { count, number } from '../common/format.js';
import { usePagedTable } from '../common/list.js';
import { notice } from '../common/ui.js';

/** @import {Group, Move} from '../common/model.js' */

/** @type {[string, string][]} */
const TARGETS = [['earliest', 'The earliest offset'], ['latest', 'The latest offset'], ['time', 'A time'], ['offset', 'An offset']];

/** @param {Group} group @param {() => void} onReset */
export function resetOffsets(group, onReset) {
  const values = reactive({ topic: '', to: 'earliest', time: '', offset: '' });
  const preview = shallowRef({ of: '', moves: /** @type {Move[]} */ ([]) });
  const isPreviewed = () => preview.value.of === JSON.stringify(values);
  const pagedTable = usePagedTable();
  const moves = () => [
    h('p', `These partitions will have ${count(preview.value.moves.reduce((sum, move) => sum + move.lag, 0), 'record')} to read.`),
    pagedTable('Preview', preview.value.moves, [
      { title: 'Partition', class: 'wrap', cell: (move) => `${move.topic}-${move.partition}` },
      { title: 'Committed', class: 'number', cell: (move) => number(move.committed) },
      { title: 'New offset', class: 'number', cell: (move) => number(move.offset) },
      { title: 'New lag', class: 'number', cell: (move) => number(move.lag) },
    ]),
  ];
  openDialog({
    title: 'Reset offsets',
    content: () => [
      group.members.length > 0 && notice('The group has members. Stop its consumers before you apply the reset.', 'warn'),
      select('Topic', values, 'topic', [['', 'All topics'], ...new Set(group.partitions.map((each) => each.topic))]),
      select('Reset to', values, 'to', TARGETS),
      values.to === 'time' && input('Time', values, 'time', { type: 'datetime-local', step: 1, required: true }),
      values.to === 'offset' && input('Offset', values, 'offset', { type: 'number', min: 0, required: true }),
      isPreviewed() && moves(),
    ],
    action: () => (isPreviewed() ? 'Apply reset' : 'Preview'),
    dangerous: isPreviewed,
    async submit() {
      if (!isPreviewed()) {
        const of = JSON.stringify(values);
        const at = values.to === 'time' ? new Date(values.time).getTime() : values.offset;
        /** @type {{moves: Move[]}} */
        const found = await request('group/reset', { query: { name: group.name, topic: values.topic, to: values.to, at } });
        preview.value = { of, moves: found.moves };
        return null;
      }
      const offsets = preview.value.moves.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
      await request('group/offsets', { method: 'POST', body: { group: group.name, offsets } });
      onReset();
      return `Reset ${count(offsets.length, 'partition')}`;
    },
  });
}
