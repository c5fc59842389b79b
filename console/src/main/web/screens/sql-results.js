// The tables and messages of a script, in the order of its statements.
import { h, shallowRef, triggerRef } from '../lib/vue.js';
import { count } from '../common/format.js';
import { badge, muted, notice, table } from '../common/ui.js';

/** @import {Row, SqlLine} from '../common/model.js' */
/** @typedef {{name: string, zone?: string}} Column */
/** @typedef {{columns: Column[], rows: Row[], total: number, push: boolean}} Result */

const ROWS_MAX = 500;
const PARTS_MAX = 40;
const RENDER_MS = 250;
const CELL_LENGTH_MAX = 2_000;

/** @param {unknown} value */
function cell(value) {
  if (value === null || value === undefined) return muted('null');
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  return text.length > CELL_LENGTH_MAX ? `${text.slice(0, CELL_LENGTH_MAX)}…` : text;
}

/** @param {Column[]} columns @param {Row[]} rows */
export const columnsOf = (columns, rows) => columns.map(({ name, zone }) => ({
  title: zone ? `${name} (${zone})` : name,
  class: typeof rows[0]?.[name] === 'number' ? 'code number' : 'code',
  cell: (/** @type {Row} */ row) => cell(row[name]),
}));

/** @param {Result} result */
function resultTable({ columns, rows, total, push }) {
  const change = { title: 'Change', cell: (/** @type {Row} */ row) => (row.$deleted ? badge('deleted', 'warn') : badge('row', 'plain')) };
  return h('div', { class: 'results' }, [
    table('Results', push ? [...rows].reverse() : rows, [...(rows.some((row) => row.$deleted) ? [change] : []), ...columnsOf(columns, rows)]),
    muted(count(total, 'row') + (total > ROWS_MAX ? `, the ${push ? 'newest' : 'first'} ${ROWS_MAX} shown` : '')),
  ]);
}

export function useResults() {
  const output = shallowRef({ parts: /** @type {(Result | string)[]} */ ([]), omitted: 0, open: /** @type {Result | null} */ (null) });
  let renderTimer = 0;

  /** @param {Result | string} part */
  function add(part) {
    if (output.value.parts.push(part) > PARTS_MAX) {
      output.value.parts.shift();
      output.value.omitted++;
    }
  }

  /** @param {SqlLine} line */
  function takeLine(line) {
    if (line.columns) add((output.value.open = { columns: line.columns, rows: [], total: 0, push: Boolean(line.push) }));
    const note = line.message ?? line.warning;
    if (note) add(note);
    const row = line.row ?? (line.deleted && { ...line.deleted, $deleted: true });
    const { open } = output.value;
    if (!row || !open) return;
    open.total++;
    if (open.rows.push(row) > ROWS_MAX) open.rows.splice(open.push ? 0 : -1, 1);
  }

  return {
    clear: () => (output.value = { parts: [], omitted: 0, open: null }),
    isPush: () => Boolean(output.value.open?.push),
    /** @param {SqlLine[]} lines */
    take(lines) {
      lines.forEach(takeLine);
      // A fast query must not render the tables for every chunk.
      renderTimer ||= setTimeout(() => {
        renderTimer = 0;
        triggerRef(output);
      }, RENDER_MS);
    },
    /** Null while there is nothing. */
    render() {
      const { parts, omitted, open } = output.value;
      // The warnings of a long query must not displace its rows.
      const shown = open && !parts.includes(open) ? [open, ...parts] : parts;
      return shown.length
        ? [omitted > 0 && notice(`Only the last ${PARTS_MAX} results and messages are shown.`, 'warn'), shown.map((part) => (typeof part === 'string' ? notice(part, 'plain') : resultTable(part)))]
        : null;
    },
  };
}
