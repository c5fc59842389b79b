import { h, shallowRef, watch } from '../lib/vue.js';
import { request } from '../common/api.js';
import { chart, useHistory } from '../common/chart.js';
import { atLeast, compact, count, number, timeOfDay } from '../common/format.js';
import { usePagedTable } from '../common/list.js';
import { parameter } from '../common/route.js';
import { part, usePoll, useTask } from '../common/state.js';
import { badge, button, card, dangerButton, empty, heading, link, loaded, loading, muted, problem, tabs, withCode } from '../common/ui.js';
import { deadLetters } from './dead-letters.js';
import { resetOffsets } from './group-reset.js';
import { groupBadge } from './groups.js';

/** @import {Diagnosis, Group, QueueRow} from '../common/model.js' */

/** @param {string} name @param {() => Group | null} group */
function diagnosis(name, group) {
  const task = useTask();
  const found = shallowRef(/** @type {Diagnosis | null} */ (null));
  let foundAtMs = 0;
  const check = () => task.run(async (signal) => {
    found.value = null;
    found.value = await request('group/diagnosis', { query: { name }, signal });
    foundAtMs = Date.now();
  });
  void check();
  // Only a catch-up starts another observation: the lag of a busy group comes and goes.
  watch(group, (now) => now?.lag === 0 && (found.value?.behind || found.value?.causes.length) && now.lag !== found.value.lag && check());
  const result = () => found.value && [
    muted(`As observed at ${timeOfDay(foundAtMs)}`),
    h('p', found.value.summary),
    h('ul', { class: 'causes' }, found.value.causes.map(({ cause, evidence }) => h('li', [badge(cause, 'warn'), h('div', withCode(evidence))]))),
    found.value.unchecked.map((reason) => h('p', [muted(`Not checked: ${reason}`)])),
  ];
  return () => card('Why it lags', task.busy ? loading('Observing the group for 12 seconds') : (problem(task.error) ?? result()), [
    button('Check again', check, { disabled: task.busy }),
  ]);
}

export function groupScreen() {
  const name = parameter('name');
  const history = useHistory();
  const group = usePoll(async (signal) => {
    /** @type {Group} */
    const found = await request('group', { query: { name }, signal }).catch((failure) => {
      history.add([null]);
      throw failure;
    });
    history.add([found.lag]);
    return found;
  }, 2_000);
  const resets = shallowRef(0);
  const [memberTable, partitionTable] = [usePagedTable(), usePagedTable()];
  function onReset() {
    resets.value++;
    group.refresh();
  }
  /** @param {Group} found */
  const members = (found) => (found.members.length
    ? memberTable('Members', found.members, [
        { title: 'Member', class: 'code wrap', cell: (member) => member.id },
        { title: 'Client', cell: (member) => member.clientId },
        { title: 'Host', cell: (member) => member.host },
        { title: 'Partitions', class: 'number', cell: (member) => number(member.partitions) },
      ])
    : empty('No members', 'No consumer of this group is running.'));
  /** @param {Group} found */
  const partitions = (found) => (found.partitions.length
    ? partitionTable('Partitions', found.partitions, [
        { title: 'Topic', class: 'wrap', cell: (each) => link(each.topic, 'topic', { name: each.topic }) },
        { title: 'Partition', class: 'number', cell: (each) => String(each.partition) },
        { title: 'Committed offset', class: 'number', cell: (each) => (each.committed === null ? 'none' : number(each.committed)) },
        { title: 'End offset', class: 'number', cell: (each) => number(each.endOffset) },
        { title: 'Lag', class: 'number', cell: (each) => number(each.lag) },
        { title: 'Member', class: 'code', cell: (each) => each.member ?? muted('none') },
      ])
    : empty('No partitions', 'The group has no assignment and no committed offset.'));
  /** @param {QueueRow[]} rows */
  const queue = (rows) => partitionTable('Partitions', rows, [
    { title: 'Topic', class: 'wrap', cell: (each) => link(each.topic, 'topic', { name: each.topic }) },
    { title: 'Partition', class: 'number', cell: (each) => String(each.partition) },
    { title: 'Start offset', class: 'number', cell: (each) => number(each.startOffset) },
    { title: 'Waiting', class: 'number', cell: (each) => number(each.waiting) },
    { title: 'In flight', class: 'number', cell: (each) => number(each.inFlight) },
    { title: 'Delayed', class: 'number', cell: (each) => number(each.delayed) },
    { title: 'Dead, not yet written', class: 'number', cell: (each) => number(each.deadPending) },
    { title: 'Dead-lettered', class: 'number', cell: (each) => number(each.deadLettered) },
    { title: 'Discarded', class: 'number', cell: (each) => number(each.discarded) },
  ]);
  /** @param {Group} found */
  const progress = (found) => [
    h('div', { class: 'columns' }, [
      part(`diagnosis ${resets.value}`, () => diagnosis(name, () => group.current)),
      card('Lag over time', chart('Lag', ['Records'], () => history.points.value, compact)),
    ]),
    card('Members', members(found)),
    card('Partitions', found.queue?.length ? queue(found.queue) : partitions(found)),
  ];
  /** @param {Group} found */
  const lag = ({ lag: exact, lagAtLeast }) => (exact === null && !lagAtLeast ? 'lag unknown' : `lag of ${atLeast(lagAtLeast, exact !== null, (value) => count(value, 'record'))}`);
  return () => {
    const now = group.current;
    const tab = group.data?.queue && parameter('tab') === 'dead letters' ? 'dead letters' : 'progress';
    return [
      heading(name || 'Group', now ? [`${count(now.members.length, 'member')} · ${lag(now)} `, groupBadge(now.state)] : 'Group', [
        now && dangerButton('Reset offsets', () => resetOffsets(now, onReset), { disabled: !now.partitions.length }),
      ]),
      group.data?.queue && tabs('group', { name }, ['Progress', 'Dead letters'], tab),
      tab === 'progress' ? loaded(group, progress) : part('dead letters', () => deadLetters(name)),
    ];
  };
}
