import { h, ref, shallowRef, watch } from '../lib/vue.js';
import { holdConnection, request, stream } from '../common/api.js';
import { confirmChange } from '../common/dialog.js';
import { some } from '../common/format.js';
import { parameter, setParameters } from '../common/route.js';
import { part, session, usePoll, useTask } from '../common/state.js';
import { badge, button, card, dangerButton, empty, heading, loaded, loading, muted, notice, problem, table } from '../common/ui.js';
import { sqlEditor } from './sql-editor.js';
import { columnsOf, useResults } from './sql-results.js';
import { topicLoss } from './topic-deletion.js';
import { isConfirmed, isInternal } from './topics.js';

/** @import {Overview, Row, SqlLine, SqlSession} from '../common/model.js' */
/** @typedef {{text: string, link: string, settings: SqlSession | null}} Draft `link` is the parameter that the text began as */

const QUOTED = /'[^']*'|`[^`]*`|"[^"]*"|--.*|\/\*[^]*?\*\//g;
const DESTRUCTIVE = /\b(drop|terminate|delete|truncate(?!\s*\()|overwrite|or\s+replace)\b/gi;
const DELETES_TOPIC = /\bdrop\s+(?:stream|table)\b(?:\s+if\s+exists\b)?([^;]+)\bdelete\s+[^;\s]+/dgi;
const LOOKUP_LIMIT_MS = 10_000;

/** @type {Record<string, string>} */
const EFFECTS = {
  DROP: 'DROP removes an object.',
  TERMINATE: 'TERMINATE stops a query, which cannot be resumed.',
  DELETE: 'DELETE deletes records.',
  TRUNCATE: 'TRUNCATE deletes all rows.',
  OVERWRITE: 'OVERWRITE replaces the existing rows.',
  OR: 'OR REPLACE replaces an object and its query.',
};

/** Blanks out quotes and comments, and keeps the positions of the rest. @param {string} sql */
const bare = (sql) => sql.replace(QUOTED, (found) => (/^[-/]/.test(found) ? ' ' : '?').repeat(found.length));

/** Of the statements that delete no topic. @param {string} sql */
const dangers = (sql) => [...new Set(bare(sql).replace(DELETES_TOPIC, '').match(DESTRUCTIVE)?.map((found) => EFFECTS[found.toUpperCase().split(/\s/)[0]]))];

/** What this tab's user has typed and set. It may hold passwords, so it ends with the tab or at a logout. */
function useDraft() {
  const key = `lograft.sql.${session.value?.user}`;
  /** @type {Draft} */
  const stored = JSON.parse(sessionStorage.getItem(key) ?? 'null') ?? { text: 'SHOW TOPICS;', link: '', settings: null };
  const draft = shallowRef(stored);
  /** @param {Partial<Draft>} changes */
  function change(changes) {
    draft.value = { ...draft.value, ...changes };
    try {
      sessionStorage.setItem(key, JSON.stringify(draft.value));
    } catch {
      // It is too large to keep, and an older one must not return in its place.
      sessionStorage.removeItem(key);
    }
  }
  return { draft, change };
}

/** @param {SqlSession | null} settings */
const inForce = (settings) => [
  ...Object.entries(settings?.properties ?? {}).map(([name, value]) => `SET '${name}' = '${value}'`),
  ...Object.entries(settings?.variables ?? {}).map(([name, value]) => `DEFINE ${name} = '${value}'`),
  ...(settings?.setup ?? []),
];

/** The result of a short statement. @param {string} sql @param {AbortSignal} [signal] */
async function rowsOf(sql, signal) {
  /** @type {Row[]} */
  const rows = [];
  await stream('sql', { method: 'POST', body: { sql }, signal }, (/** @type {SqlLine[]} */ lines) => rows.push(...lines.flatMap((line) => (line.row ? [line.row] : []))));
  return rows;
}

/** For each statement that deletes a topic, what it loses and the name to type. Never fails. @param {string} sql */
async function topicDeletions(sql) {
  const found = [...bare(sql).matchAll(DELETES_TOPIC)];
  const declared = found.length ? await rowsOf('SHOW STREAMS; SHOW TABLES;', AbortSignal.timeout(LOOKUP_LIMIT_MS)).catch(() => []) : [];
  return Promise.all(found.map(async ({ index, indices = [] }) => {
    const statement = `“${sql.slice(...indices[0])}”`;
    const name = sql.slice(...indices[1]).replace(QUOTED, (quoted) => (/^[-/]/.test(quoted) ? '' : quoted.slice(1, -1))).trim();
    // An earlier statement may give the name to another topic.
    const topic = !/\bcreate\b/i.test(bare(sql).slice(0, index))
      && declared.find((row) => row.kind !== 'TOPIC' && String(row.name).toUpperCase() === name.toUpperCase())?.topic;
    return typeof topic === 'string'
      ? { name: topic, text: `${statement} deletes the topic ${topic}. ${await topicLoss(topic)}` }
      : { name, text: `${statement} deletes the topic of ${name} with all its records. The name of that topic could not be determined.` };
  }));
}

/** The SQL server waits for a leader without saying so. @param {Overview | null} cluster */
function blocker(cluster) {
  if (!cluster) return false;
  const offline = [...cluster.topics].sort((a, b) => Number(isInternal(a.name)) - Number(isInternal(b.name)))
    .flatMap(({ name, partitions }) => partitions.flatMap(({ leader }, index) => (leader < 0 ? [`${name}-${index}`] : [])));
  if (!isConfirmed(cluster)) return 'The cluster has no controller, so a query may be waiting for a partition without a leader. The overview has the cause.';
  return offline.length > 0 && `These partitions have no leader: ${some(offline)}. A query that needs one of them waits until it has one. The overview has the cause.`;
}

/** Only persistent queries have counters. @param {Row} row */
function withoutNulls(row) {
  const uncounted = row.type === 'PERSISTENT' ? 'unknown' : 'not counted';
  return Object.fromEntries(Object.entries(row).map(([name, value]) => [name, value ?? (/^(sink|error)$/.test(name) ? '' : uncounted)]));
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
  return table('Running queries', rows.map(withoutNulls), [
    ...columnsOf(Object.keys(rows[0]).map((name) => ({ name })), rows).map((column) => (/^(statement|error)$/.test(column.title) ? { ...column, class: 'code wrap' } : column)),
    { title: 'Actions', class: 'controls', cell: (row) => dangerButton('Terminate', () => terminate(String(Object.values(row)[0]))) },
  ]);
}

export function sqlScreen() {
  const { draft, change } = useDraft();
  const links = ref(0);
  // A link only fills the editor: it must not run anything.
  watch(() => parameter('sql'), (link) => {
    if (link && link !== draft.value.link) {
      change({ text: link, link });
      links.value++;
    }
  }, { immediate: true });
  const results = useResults();
  const task = useTask();
  const stopped = ref(false);
  const queries = usePoll((signal) => rowsOf('SHOW QUERIES', signal), 5_000);
  const cluster = usePoll((signal) => /** @type {Promise<Overview>} */ (request('overview', { signal })), 5_000);
  const blocked = () => (task.busy || Boolean(queries.data?.length)) && blocker(cluster.current);
  const asking = useTask();

  /** @param {SqlLine[]} lines */
  function take(lines) {
    results.take(lines);
    lines.forEach((line) => line.session && change({ settings: line.session }));
  }

  /** Ends when the running statement has given up its connection. */
  let running = Promise.resolve();

  /** @param {string} sql */
  function start(sql) {
    results.clear();
    stopped.value = false;
    const previous = running;
    running = task.run(async (signal) => {
      await previous;
      await holdConnection(() => stream('sql', { method: 'POST', body: { sql, session: draft.value.settings }, signal }, take));
    }).then(queries.refresh);
  }

  function stop() {
    task.cancel();
    stopped.value = true;
  }

  const run = () => asking.run(async (signal) => {
    const sql = draft.value.text;
    // Statements that create something may hold passwords, which must stay out of the browser's history.
    const link = /\b(create|set|define)\b/i.test(sql) ? '' : sql;
    change({ link });
    setParameters({ sql: link });
    const deletions = await topicDeletions(sql);
    const effects = [...deletions.map(({ text }) => text), ...dangers(sql)];
    if (signal.aborted) return;
    if (!effects.length) return start(sql);
    confirmChange({
      title: 'Run these statements?',
      text: effects.join(' '),
      name: deletions.length ? [...new Set(deletions.map(({ name }) => name))].join(', ') : undefined,
      action: 'Run',
      async submit() {
        start(sql);
        return 'Started the statements';
      },
    });
  });

  /** The list of queries comes over the same node and SQL server, so it shows whether they still respond. */
  function progress() {
    if (queries.staleMs || (!queries.data && queries.error)) return badge('state unknown', 'warn');
    return blocked() ? badge('may be waiting', 'warn') : badge(results.isPush() ? 'live' : 'running', 'good');
  }

  function nothing() {
    if (task.busy) return loading('Running');
    return !task.error && !stopped.value && empty('No results yet', 'Write a statement, such as `SELECT * FROM orders LIMIT 10`, and run it.');
  }

  function blockerNotice() {
    const text = blocked();
    return text && notice(text, 'warn');
  }

  function settings() {
    const statements = inForce(draft.value.settings);
    return card('Settings in force', statements.length ? h('pre', { tabindex: 0 }, statements.join('\n')) : muted("The server's defaults, which SHOW PROPERTIES lists."), [
      statements.length > 0 && button('Restore the defaults', () => change({ settings: null })),
    ]);
  }

  const workspace = () => [
    card('Editor', part(`editor ${links.value}`, () => sqlEditor(draft.value.text, (text) => change({ text }), run)), [
      muted('Ctrl+Enter runs'),
      task.busy && button('Stop', stop),
      button('Run', run, { class: 'primary' }),
    ]),
    card('Results', [problem(task.error ?? asking.error), blockerNotice(), results.render() ?? nothing()], [
      task.busy && progress(),
      stopped.value && badge('stopped before the end', 'warn'),
    ]),
    settings(),
    card('Running queries', loaded(queries, (rows) => queryList(rows, queries.refresh))),
  ];
  return () => [
    heading('SQL', 'Queries over topics'),
    queries.error?.code === 'UNREACHABLE' && !queries.data ? empty('The SQL server is not running', queries.error.message) : workspace(),
  ];
}
