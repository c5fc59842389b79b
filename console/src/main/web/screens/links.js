// The cluster links, and the topics of one.
import { h, reactive } from '../lib/vue.js';
import { call } from '../common/api.js';
import { confirmChange, openDialog } from '../common/dialog.js';
import { input, pairs, textarea } from '../common/form.js';
import { count, number, word } from '../common/format.js';
import { filterBox, matchesFilter, usePagedTable } from '../common/list.js';
import { href, parameter } from '../common/route.js';
import { usePoll, useTask } from '../common/state.js';
import { badge, button, card, empty, heading, link, loaded, notice, problem, withCode } from '../common/ui.js';

/** @typedef {{name: string, state: string, lagRecords: string, lagMs: string, problem: string}} Mirror */
/** @typedef {{link: {name: string, bootstrapServers: string, paused: boolean}, topics: Mirror[], problems: string[]}} Status */

const REFRESH_MS = 2_000;

/** @param {string} name @param {AbortSignal} signal */
const describe = async (name, signal) => /** @type {{links: Status[]}} */ (await call('LinkService/DescribeLinks', { name }, signal)).links;

/** @param {Mirror} topic */
const isPromoted = (topic) => topic.state === 'MIRROR_STATE_PROMOTED';

/** @param {Status} status */
function health({ link: { paused }, topics, problems }) {
  if (paused) return badge('paused', 'warn');
  return problems.length || topics.some((topic) => topic.problem) ? badge('has problems', 'bad') : badge('running', 'good');
}

/** @param {() => void} refresh */
function create(refresh) {
  const values = reactive({ name: '', from: '', topics: '', config: '' });
  openDialog({
    title: 'Create a link',
    content: () => [
      input('Name', values, 'name', { required: true, maxlength: 100 }),
      input('Brokers of the source', values, 'from', { required: true, placeholder: 'kafka1:9092,kafka2:9092' }),
      input('Topics, as a pattern', values, 'topics', { placeholder: '.*' }),
      textarea('Client properties, one per line', values, 'config', { placeholder: 'security.protocol=SASL_SSL' }),
      h('p', withCode('For key stores, keytabs, ACLs and schemas, use `lograft link create`.')),
    ],
    action: () => 'Create',
    async submit() {
      const name = values.name.trim();
      await call('LinkService/CreateLink', { link: { name, bootstrapServers: values.from, topics: values.topics.trim() }, sourceConfig: Object.fromEntries(pairs(values.config)) });
      refresh();
      return `Created link ${name}.`;
    },
  });
}

export function linksScreen() {
  const links = usePoll((signal) => describe('', signal), REFRESH_MS);
  const paged = usePagedTable();
  /** @param {Status[]} all */
  function list(all) {
    if (!all.length) return empty('No links yet', 'A link mirrors topics from Kafka or another Lograft cluster, with the same offsets.');
    return paged('Links', all, [
      { title: 'Link', class: 'wrap', cell: ({ link: { name } }) => link(name, 'link', { name }) },
      { title: 'Source', class: 'wrap', cell: (status) => status.link.bootstrapServers },
      { title: 'State', cell: health },
      { title: 'Mirrored', class: 'number', cell: ({ topics }) => number(topics.filter((topic) => !isPromoted(topic)).length) },
      { title: 'Promoted', class: 'number', cell: ({ topics }) => number(topics.filter(isPromoted).length) },
      { title: 'Lag', class: 'number', cell: ({ topics }) => number(topics.reduce((sum, topic) => sum + Number(topic.lagRecords), 0)) },
    ]);
  }
  return () => [
    heading('Links', links.data ? count(links.data.length, 'link') : 'Cluster links', [button('Create link', () => create(links.refresh), { class: 'primary' })]),
    card('All links', loaded(links, list)),
  ];
}

export function linkScreen() {
  const name = parameter('name');
  const state = usePoll((signal) => describe(name, signal), REFRESH_MS);
  const paged = usePagedTable();
  const task = useTask();

  /** @param {boolean} paused */
  const pause = (paused) => task.run(async (signal) => {
    await call('LinkService/AlterLink', { name, paused }, signal);
    state.refresh();
  });

  /** @param {Mirror} topic @param {boolean} force */
  const promote = (topic, force) => confirmChange({
    title: `Promote ${topic.name}`,
    text: force
      ? `Only for a lost source. At least ${count(Number(topic.lagRecords), 'offset')} will be missing, and open transactions are aborted.`
      : 'The topic becomes writable here and is no longer copied. Stop its producers and consumers at the source first.',
    action: force ? 'Promote by force' : 'Promote',
    name: force ? topic.name : undefined,
    async submit() {
      await call('LinkService/PromoteLink', { name, topics: topic.name.replaceAll('.', '\\.'), force });
      state.refresh();
      return `Promoted ${topic.name}.`;
    },
  });

  const remove = () => confirmChange({
    title: `Delete link ${name}`,
    text: 'Its credentials are deleted, and promoted topics stay. Topics that it still mirrors must be promoted first.',
    action: 'Delete',
    async submit() {
      await call('LinkService/DeleteLink', { name });
      location.hash = href('links');
      return `Deleted link ${name}.`;
    },
  });

  /** @param {Status} status */
  const content = (status) => [
    heading(name, [`From ${status.link.bootstrapServers} `, health(status)], [
      !status.link.paused && button('Pause', () => pause(true)),
      (status.link.paused || status.topics.some((topic) => topic.state === 'MIRROR_STATE_STOPPED')) && button('Resume', () => pause(false)),
      button('Delete', remove),
    ]),
    problem(task.error),
    status.problems.map((text) => notice(text, 'bad')),
    card('Topics', paged('Topics', status.topics.filter((topic) => matchesFilter(topic.name)), [
      { title: 'Topic', class: 'wrap', cell: (topic) => link(topic.name, 'topic', { name: topic.name }) },
      { title: 'State', cell: (topic) => word(topic.state, 'MIRROR_STATE_') },
      { title: 'Lag', class: 'number', cell: (topic) => number(Number(topic.lagRecords)) },
      { title: 'Lag in seconds', class: 'number', cell: (topic) => number(Number(topic.lagMs) / 1_000) },
      { title: 'Problem', class: 'wrap', cell: (topic) => withCode(topic.problem) },
      { title: 'Actions', cell: (topic) => !isPromoted(topic) && h('div', { class: 'actions' }, [button('Promote', () => promote(topic, false)), button('Force', () => promote(topic, true))]) },
    ]), [filterBox('Filter topics')]),
  ];
  return () => loaded(state, (found) => found.map(content));
}
