import { h, ref, shallowRef, triggerRef, watch } from '../lib/vue.js';
import { stream } from '../common/api.js';
import { confirmChange } from '../common/dialog.js';
import { count } from '../common/format.js';
import { parameter, setParameters } from '../common/route.js';
import { part, usePoll, useTask } from '../common/state.js';
import { badge, button, card, empty, heading, loaded, loading, muted, notice, problem, table } from '../common/ui.js';
import { sqlEditor } from './sql-editor.js';

/** @import {Row, SqlLine} from '../common/model.js' */

const ROWS_MAX = 500;
const RENDER_MS = 250;
const NOTES_MAX = 20;
const CELL_LENGTH_MAX = 2_000;
const DESTRUCTIVE = /\b(drop|terminate|delete|truncate|overwrite|or\s+replace)\b/i;

/** @param {unknown} value */
function cell(value) {
  if (value === null || value === undefined) return muted('null');
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  return text.length > CELL_LENGTH_MAX ? `${text.slice(0, CELL_LENGTH_MAX)}…` : text;
}

/** @param {string[]} names @param {Row[]} rows */
const columnsOf = (names, rows) => names.map((name) => ({
  title: name,
  class: typeof rows[0]?.[name] === 'number' ? 'code number' : 'code',
  cell: (/** @type {Row} */ row) => cell(row[name]),
}));

/** The result of a short statement. @param {string} sql @param {AbortSignal} [signal] */
async function rowsOf(sql, signal) {
  /** @type {Row[]} */
  const rows = [];
  await stream('sql', { method: 'POST', body: { sql }, signal }, (/** @type {SqlLine[]} */ lines) => rows.push(...lines.flatMap((line) => (line.row ? [line.row] : []))));
  return rows;
}

/** @param {Row[]} rows @param {() => void} onChanged */
function queryList(rows, onChanged) {
  if (!rows.length) return empty('No queries are running', 'A query runs until it is terminated if it has `EMIT CHANGES`, or is part of `CREATE STREAM ... AS SELECT`.');
  const terminate = (/** @type {string} */ id) => confirmChange({
    title: 'Terminate the query?',
    text: `${id} stops, and cannot be resumed.`,
    action: 'Terminate',
    async submit() {
      await rowsOf(`TERMINATE \`${id.replaceAll('`', '``')}\``);
      onChanged();
      return `Terminated ${id}`;
    },
  });
  return table('Running queries', rows, [
    ...columnsOf(Object.keys(rows[0]), rows).map((column) => (/^(statement|error)$/.test(column.title) ? { ...column, class: 'code wrap' } : column)),
    { title: 'Actions', class: 'number', cell: (row) => button('Terminate', () => terminate(String(Object.values(row)[0]))) },
  ]);
}

export function sqlScreen() {
  // A link only fills the editor: it must not run anything.
  let text = parameter('sql') || 'SHOW TOPICS;';
  const links = ref(0);
  watch(() => parameter('sql'), (linked) => {
    if (linked && linked !== text) {
      text = linked;
      links.value++;
    }
  });
  /** @type {unknown} */
  let session = null;
  const result = { columns: /** @type {string[]} */ ([]), rows: /** @type {Row[]} */ ([]), notes: /** @type {string[]} */ ([]), total: 0, push: false };
  // A fast query must not render the table for every chunk.
  const rendered = shallowRef(result);
  let renderTimer = 0;
  function render() {
    renderTimer = 0;
    triggerRef(rendered);
  }
  const task = useTask();
  const queries = usePoll((signal) => rowsOf('SHOW QUERIES', signal), 5_000);

  /** @param {SqlLine[]} lines */
  function take(lines) {
    let rows = [...result.rows];
    for (const line of lines) {
      if (line.columns) {
        rows = [];
        Object.assign(result, { columns: line.columns.map((column) => column.name), total: 0, push: Boolean(line.push) });
      }
      const row = line.row ?? (line.deleted && { ...line.deleted, $deleted: true });
      if (row) {
        result.total++;
        if (result.push || rows.length < ROWS_MAX) rows.push(row);
      }
      const note = line.message ?? line.warning;
      if (note) result.notes = [...result.notes, note].slice(-NOTES_MAX);
      session = line.session ?? session;
    }
    result.rows = rows.slice(-ROWS_MAX);
    if (lines.length) renderTimer ||= setTimeout(render, RENDER_MS);
  }

  /** @param {string} sql */
  function start(sql) {
    Object.assign(result, { columns: [], rows: [], notes: [], total: 0, push: false });
    render();
    void task.run((signal) => stream('sql', { method: 'POST', body: { sql, session }, signal }, take)).then(queries.refresh);
  }

  function run() {
    const sql = text;
    // Statements that create something may hold passwords, which must stay out of the browser's history.
    setParameters({ sql: /\b(create|set)\b/i.test(sql) ? '' : sql });
    const risky = DESTRUCTIVE.exec(sql);
    if (!risky) return start(sql);
    confirmChange({
      title: 'Run these statements?',
      text: `They contain ${risky[0].toUpperCase()}, which may delete data or stop a query.`,
      action: 'Run',
      async submit() {
        start(sql);
        return 'Started the statements';
      },
    });
  }

  function results() {
    if (rendered.value.columns.length) {
      const change = { title: 'Change', cell: (/** @type {Row} */ row) => (row.$deleted ? badge('deleted', 'warn') : badge('row', 'plain')) };
      const columns = [...(result.rows.some((row) => row.$deleted) ? [change] : []), ...columnsOf(result.columns, result.rows)];
      return h('div', { class: 'results' }, [table('Results', result.push ? [...result.rows].reverse() : result.rows, columns)]);
    }
    if (task.busy) return loading('Running');
    return !task.error && !result.notes.length && empty('No results yet', 'Write a statement, such as `SELECT * FROM orders LIMIT 10`, and run it.');
  }

  const shown = () => (result.total > ROWS_MAX ? `, the ${result.push ? 'newest' : 'first'} ${ROWS_MAX} shown` : '');
  const workspace = () => [
    card('Editor', part(`editor ${links.value}`, () => sqlEditor(text, (changed) => (text = changed), run)), [
      muted('Ctrl+Enter runs'),
      task.busy && button('Stop', task.cancel),
      button('Run', run, { class: 'primary' }),
    ]),
    card('Results', [problem(task.error), result.notes.map((note) => notice(note, 'plain')), results()], [
      result.columns.length > 0 && muted(count(result.total, 'row') + shown()),
      task.busy && badge(result.push ? 'live' : 'running', 'good'),
    ]),
    card('Running queries', loaded(queries, (rows) => queryList(rows, queries.refresh))),
  ];
  return () => [
    heading('SQL', 'Queries over topics'),
    queries.error?.code === 'UNREACHABLE' && !queries.data ? empty('The SQL server is not running', queries.error.message) : workspace(),
  ];
}
