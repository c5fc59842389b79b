// Long lists, in pages.
import { h, ref } from '../lib/vue.js';
import { parameter, setParameters } from './route.js';
import { empty, pager, table } from './ui.js';

/** @import {Column} from './ui.js' */

const PAGE_SIZE = 50;

/** Returns a function that renders one page of a table, and remembers which. */
export function usePagedTable() {
  const wanted = ref({ page: 0, filter: '' });
  /** @template T @param {string} label @param {T[]} rows @param {Column<T>[]} columns */
  return (label, rows, columns) => {
    const page = Math.min(wanted.value.filter === parameter('filter') ? wanted.value.page : 0, Math.max(0, Math.ceil(rows.length / PAGE_SIZE) - 1));
    return [
      table(label, rows.slice(page * PAGE_SIZE, (page + 1) * PAGE_SIZE), columns),
      pager(page, PAGE_SIZE, rows.length, (next) => (wanted.value = { page: next, filter: parameter('filter') })),
    ];
  };
}

/** The search box of a list; its text is the parameter `filter`. @param {string} label */
export function filterBox(label) {
  return h('input', {
    type: 'search',
    'aria-label': label,
    placeholder: `${label} ( / )`,
    value: parameter('filter'),
    onInput: (/** @type {Event} */ event) => setParameters({ filter: /** @type {HTMLInputElement} */ (event.target).value, page: '' }),
  });
}

/** Whether the text has every word of the filter. @param {string} text */
export const matchesFilter = (text) => parameter('filter').toLowerCase().split(' ').every((word) => text.toLowerCase().includes(word));

/** For an empty list, unless it has no filter. @param {string} noun */
export const noMatch = (noun) => parameter('filter') !== '' && empty(`No ${noun} matches`, 'Change the filter.');
