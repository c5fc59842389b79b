// One strip per broker. A partition has the same place in every strip, so that a leader can be seen to move.
import { computed, h, onMounted, onUnmounted, ref, shallowRef, watchPostEffect } from '../lib/vue.js';
import { count } from '../common/format.js';
import { href } from '../common/route.js';
import { part } from '../common/state.js';
import { color, theme } from '../common/theme.js';
import { card, empty, muted } from '../common/ui.js';

/** @import {Overview, Placement} from '../common/model.js' */
/** @typedef {Placement & {topic: string, partition: number}} Cell */

const ROLES = { leader: 'Leader', follower: 'In-sync follower', behind: 'Out of sync', offline: 'No leader' };

/** @param {Placement} cell @param {number} broker */
function role(cell, broker) {
  if (!cell.replicas.includes(broker)) return 'sunken';
  if (cell.leader < 0) return 'offline';
  if (cell.leader === broker) return 'leader';
  return cell.isr.includes(broker) ? 'follower' : 'behind';
}

/** @param {number} broker @param {() => Cell[]} cells @param {() => boolean} confirmed */
function strip(broker, cells, confirmed) {
  const canvas = shallowRef(/** @type {HTMLCanvasElement | null} */ (null));
  const width = ref(0);
  const step = () => Math.max(3, Math.min(18, Math.floor(Math.sqrt((width.value * 60) / cells().length))));
  const perRow = () => Math.max(1, Math.floor(width.value / step()));
  const resizes = new ResizeObserver(([entry]) => (width.value = Math.floor(entry.contentRect.width)));
  onMounted(() => canvas.value && resizes.observe(canvas.value));
  onUnmounted(() => resizes.disconnect());
  watchPostEffect(() => {
    const context = canvas.value?.getContext('2d');
    if (!context || !width.value || !theme.value) return;
    const [side, columns] = [step(), perRow()];
    context.canvas.width = width.value * devicePixelRatio;
    context.canvas.height = Math.ceil(cells().length / columns) * side * devicePixelRatio;
    context.scale(devicePixelRatio, devicePixelRatio);
    const filled = side - Math.ceil(side / 7);
    const roles = cells().map((cell) => role(cell, broker));
    // Changing the colour costs more than filling a cell.
    for (const name of new Set(roles)) {
      context.fillStyle = color(name);
      roles.forEach((each, index) => each === name && context.fillRect((index % columns) * side, Math.floor(index / columns) * side, filled, filled));
    }
  });
  /** @param {MouseEvent} event @returns {Cell | undefined} */
  const at = (event) => cells()[Math.floor(event.offsetY / step()) * perRow() + Math.min(perRow() - 1, Math.floor(event.offsetX / step()))];
  const summary = () => (confirmed() ? count(cells().filter((cell) => cell.leader === broker).length, 'leader') : 'leaders unknown');
  return () => h('div', { class: ['strip', { unconfirmed: !confirmed() }] }, [
    h('div', [h('strong', `Broker ${broker}`), h('br'), muted(summary())]),
    h('canvas', {
      ref: canvas,
      height: 1,
      role: 'img',
      'aria-label': `Partitions on broker ${broker}: ${summary()}`,
      onMousemove(/** @type {MouseEvent} */ event) {
        const cell = at(event);
        canvas.value?.setAttribute('title', cell ? `${cell.topic}-${cell.partition}, ISR ${cell.isr.join(', ')}` : '');
      },
      onClick(/** @type {MouseEvent} */ event) {
        const cell = at(event);
        if (cell) location.hash = href('topic', { name: cell.topic, tab: 'partitions' });
      },
    }),
  ]);
}

/** @param {() => Overview} cluster @param {() => boolean} confirmed whether its leaders are current */
export function partitionMap(cluster, confirmed) {
  return part('map', () => {
    const cells = computed(() => cluster().topics.flatMap((topic) => topic.partitions.map(({ leader, replicas, isr }, partition) => ({ leader, replicas, isr, topic: topic.name, partition }))));
    return () => card(
      'Partitions by broker',
      cells.value.length
        ? cluster().brokers.map(({ id }) => part(`broker ${id}`, () => strip(id, () => cells.value, confirmed)))
        : empty('No partitions yet', 'Create a topic to see where its replicas are.'),
      [h('div', { class: 'legend' }, Object.entries(ROLES).map(([name, label]) => h('span', [h('i', { class: name }), label])))],
    );
  });
}
