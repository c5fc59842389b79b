// Line charts of what was sampled since the page was opened.
import { h, onMounted, onUnmounted, shallowRef, watch } from '../lib/vue.js';
import { size, timeOfDay } from './format.js';
import { part } from './state.js';
import { color, theme } from './theme.js';

/** @import uPlot from '../lib/uplot.js' */
/** @typedef {(number | null)[]} Point */

const HEIGHT = 170;
const SPAN_MIN_S = 60;
const POINTS_MAX = 450;
const DECIMAL_STEPS = Array.from({ length: 48 }, (_, index) => [1, 2, 5][index % 3] * 10 ** Math.floor(index / 3));
const BINARY_STEPS = Array.from({ length: 48 }, (_, index) => 2 ** index);

/** Each point is a time in seconds, followed by one value per series, which is null if it is unknown. */
export function useHistory() {
  const points = shallowRef(/** @type {Point[]} */ ([]));
  return {
    points,
    add: (/** @type {Point} */ values) => (points.value = [...points.value.slice(1 - POINTS_MAX), [Date.now() / 1_000, ...values]]),
  };
}

/** @param {string[]} series @param {(value: number) => string} format @returns {uPlot.Options} */
function options(series, format) {
  const axis = { stroke: () => color('muted'), ticks: { show: false }, font: '11px system-ui' };
  const clock = (/** @type {number} */ seconds) => timeOfDay(seconds * 1_000);
  return {
    width: 300,
    height: HEIGHT,
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: {
        range({ data: [times] }) {
          const last = times[times.length - 1] ?? Date.now() / 1_000;
          return [Math.min(times[0] ?? last, last - SPAN_MIN_S), last];
        },
      },
      y: { range: (_plot, _min, max) => [0, Math.max(10, 1.1 * max)] },
    },
    axes: [
      { ...axis, grid: { show: false }, space: 120, size: 28, values: (_, ticks) => ticks.map(clock) },
      { ...axis, grid: { stroke: () => color('line'), width: 1 }, size: 72, incrs: format === size ? BINARY_STEPS : DECIMAL_STEPS, values: (_, ticks) => ticks.map(format) },
    ],
    series: [{}, ...series.map((label, index) => ({
      label,
      stroke: () => color(`series-${index}`),
      width: 2,
      // Dashed, because consumers that keep up draw the same line as producers.
      dash: index ? [5, 5] : [],
      points: { show: (/** @type {uPlot} */ plot) => plot.data[0].length === 1 },
    }))],
  };
}

/** @param {string} title @param {string[]} series @param {() => Point[]} points @param {(value: number) => string} format */
export function chart(title, series, points, format) {
  return part(title, () => {
    const element = shallowRef(/** @type {HTMLElement | null} */ (null));
    /** @type {uPlot | undefined} */
    let plot;
    const columns = () => /** @type {uPlot.AlignedData} */ ([title, ...series].map((_, index) => points().map((point) => point[index])));
    const resizes = new ResizeObserver(([entry]) => plot?.setSize({ width: entry.contentRect.width, height: HEIGHT }));
    onMounted(async () => {
      const { default: Plot } = await import('../lib/uplot.js');
      if (!element.value) return;
      plot = new Plot(options(series, format), columns(), element.value);
      resizes.observe(element.value);
    });
    watch([points, theme], () => plot?.setData(columns()));
    onUnmounted(() => {
      resizes.disconnect();
      plot?.destroy();
    });
    const latest = (/** @type {number} */ index) => {
      const value = points().at(-1)?.[index + 1] ?? null;
      return value === null ? 'unknown' : format(value);
    };
    return () => [
      h('div', { class: 'legend' }, series.map((name, index) => h('span', [h('i', { class: `series-${index}` }), `${name} `, h('strong', latest(index))]))),
      h('div', { class: 'chart', ref: element, role: 'img', 'aria-label': `${title} over time` }),
    ];
  });
}
