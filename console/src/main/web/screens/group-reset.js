// Resets a group's offsets to exactly those that its preview showed.
import { h, reactive, shallowRef, watch } from '../lib/vue.js';
import { request } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { numberInput, select, timeInput } from '../common/form.js';
import { count, number } from '../common/format.js';
import { usePagedTable } from '../common/list.js';
import { OFFSET_MAX, utcTime, whole } from '../common/parse.js';
import { notice } from '../common/ui.js';

/** @import {Group, Move} from '../common/model.js' */

/** @type {[string, string][]} */
const TARGETS = [['earliest', 'The earliest offset'], ['latest', 'The latest offset'], ['time', 'A time'], ['offset', 'An offset']];

/** @param {Group} group @param {() => void} onReset */
export function resetOffsets(group, onReset) {
  const values = reactive({ topic: '', to: 'earliest', time: '', offset: '' });
  const preview = shallowRef({ of: '', moves: /** @type {Move[]} */ ([]) });
  watch(values, () => (preview.value = { of: '', moves: [] }));
  const isPreviewed = () => preview.value.of === JSON.stringify(values);
  const pagedTable = usePagedTable();
  /** The node keeps each new offset within its log. @param {(move: Move) => boolean} applies @param {string} why @param {string} where */
  function adjusted(applies, why, where) {
    const { length } = preview.value.moves.filter(applies);
    return length > 0 && notice(`In ${count(length, 'partition')}, ${why}. The new offset there is the ${where} of the log.`, 'warn');
  }
  const moves = () => [
    values.to === 'time' && adjusted((move) => move.lag === 0, 'no record is at or after this time', 'end'),
    values.to === 'offset' && [
      adjusted((move) => move.offset < Number(values.offset), `offset ${values.offset.trim()} is beyond the end`, 'end'),
      adjusted((move) => move.offset > Number(values.offset), `offset ${values.offset.trim()} has been deleted`, 'start'),
    ],
    h('p', `These partitions will have ${count(preview.value.moves.reduce((sum, move) => sum + move.lag, 0), 'record')} to read.`),
    pagedTable('Preview', preview.value.moves, [
      { title: 'Partition', class: 'wrap', cell: (move) => `${move.topic}-${move.partition}` },
      { title: 'Committed', class: 'number', cell: (move) => (move.committed === null ? 'none' : number(move.committed)) },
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
      values.to === 'time' && timeInput(values),
      values.to === 'offset' && numberInput('Offset', values, 'offset', { required: true }),
      isPreviewed() && moves(),
    ],
    action: () => (isPreviewed() ? 'Apply reset' : 'Preview'),
    danger: () => isPreviewed() && (group.queue
      ? 'The queue forgets what it has finished. It delivers every record from the new offsets on again, even those that workers have accepted, and never the ones before.'
      : 'The committed offsets are replaced. The group reads the records after a lower offset again, and skips those before a higher one.'),
    async submit() {
      if (!isPreviewed()) {
        const of = JSON.stringify(values);
        const at = values.to === 'time' ? utcTime(values.time) : values.to === 'offset' ? whole('Offset', values.offset, 0, OFFSET_MAX) : '';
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
