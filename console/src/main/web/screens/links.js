// The cluster links, and the topics of one.
import { h, reactive } from '../lib/vue.js';
import { call } from '../common/api.js';
import { confirmChange, openDialog } from '../common/dialog.js';
import { checkbox } from '../common/form.js';
import { atLeast, count, number, size, some, word } from '../common/format.js';
import { filterBox, matchesFilter, noMatch, usePagedTable } from '../common/list.js';
import { href, parameter } from '../common/route.js';
import { usePoll, useTask } from '../common/state.js';
import { badge, button, card, dangerButton, empty, heading, link, loaded, notice, problem, tiles, withCode, withLabels } from '../common/ui.js';
import { createLink, editLink, FLAGS, resumeLink } from './link-settings.js';

/** @import {LinkStatus, Mirror} from '../common/model.js' */

const REFRESH_MS = 2_000;

/** @param {string} name @param {AbortSignal} signal */
const describe = async (name, signal) => /** @type {{links: LinkStatus[]}} */ (await call('LinkService/DescribeLinks', { name, withPartitions: true }, signal)).links;

/** @param {Mirror} topic */
const isPromoted = (topic) => topic.state === 'MIRROR_STATE_PROMOTED';

/** @param {LinkStatus} status @param {Mirror} topic */
const knowsLag = (status, topic) => isPromoted(topic)
  || !(status.link.paused || topic.partitions.some((each) => each.lagUnknown || Number(each.sourceEndOffset) < 0));

/** @param {LinkStatus} status @param {Mirror[]} topics */
const lag = (status, topics) => atLeast(topics.reduce((sum, topic) => sum + Number(topic.lagRecords), 0), topics.every((topic) => knowsLag(status, topic)));

/** @param {LinkStatus} status */
function health(status) {
  const { link: { paused }, topics, problems } = status;
  if (paused) return badge('paused', 'warn');
  if (problems.length || topics.some((topic) => topic.problem)) return badge('has problems', 'bad');
  if (topics.every(isPromoted)) return badge('copies nothing', 'warn');
  return topics.every((topic) => knowsLag(status, topic)) ? badge('running', 'good') : badge('lag unknown', 'warn');
}

/** @param {LinkStatus} status */
const pattern = (status) => status.link.topics || 'all topics';

export function linksScreen() {
  const links = usePoll((signal) => describe('', signal), REFRESH_MS);
  const paged = usePagedTable();
  /** @param {LinkStatus[]} all */
  function list(all) {
    if (!all.length) return empty('No links yet', 'A link mirrors topics from Kafka or another Lograft cluster, with the same offsets.');
    return paged('Links', all, [
      { title: 'Link', class: 'wrap', cell: ({ link: { name } }) => link(name, 'link', { name }) },
      { title: 'Source', class: 'wrap', cell: (status) => status.link.bootstrapServers },
      { title: 'Pattern', class: 'code wrap', cell: pattern },
      { title: 'State', cell: health },
      { title: 'Mirrored', class: 'number', cell: ({ topics }) => number(topics.filter((topic) => !isPromoted(topic)).length) },
      { title: 'Promoted', class: 'number', cell: ({ topics }) => number(topics.filter(isPromoted).length) },
      { title: 'Lag', class: 'number', cell: (status) => lag(status, status.topics) },
    ]);
  }
  return () => [
    heading('Links', links.current ? count(links.current.length, 'link') : 'Cluster links', [button('Create link', () => createLink(links.refresh), { class: 'primary' })]),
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

  /** @param {LinkStatus} status @param {Mirror} topic */
  const missing = (status, topic) => (knowsLag(status, topic)
    ? `The copy is ${count(Number(topic.lagRecords), 'offset')} behind`
    : `It is unknown how far the copy is behind${Number(topic.lagRecords) ? ` (at least ${count(Number(topic.lagRecords), 'offset')})` : ''}`);

  /** @param {LinkStatus} status @param {Mirror} topic @param {boolean} force */
  const promote = (status, topic, force) => confirmChange({
    title: `Promote ${topic.name}`,
    text: force
      ? `Only for a lost source. ${missing(status, topic)}. What it lacks is never copied, and open transactions are aborted.`
      : 'The topic becomes writable here and is no longer copied. Stop its producers and consumers at the source first.',
    action: force ? 'Promote by force' : 'Promote',
    name: force ? topic.name : undefined,
    flags: FLAGS,
    async submit() {
      await call('LinkService/PromoteLink', { name, topics: topic.name.replaceAll('.', '\\.'), force }).catch((failure) => {
        // Here, Force applies to one topic.
        throw Object.assign(failure, { message: failure.message.replace(/, which promotes every topic unless --topics names some/, '') });
      });
      state.refresh();
      return `Promoted ${topic.name}.`;
    },
  });

  function remove() {
    const values = reactive({ deletes: '' });
    const mirrored = () => state.data?.[0]?.topics.filter((topic) => !isPromoted(topic)).map((topic) => topic.name) ?? [];
    const deletesTopics = () => Boolean(values.deletes) && mirrored().length > 0;
    openDialog({
      title: `Delete link ${name}`,
      flags: FLAGS,
      content: () => mirrored().length > 0 && [
        h('p', `The link still mirrors ${some(mirrored())}. Promote the topics that you want to keep first.`),
        checkbox(FLAGS['delete-topics'], values, 'deletes'),
      ],
      action: () => 'Delete',
      danger: () => 'The link and its credentials are deleted, and promoted topics stay.'
        + (deletesTopics() ? ` This cluster also loses ${count(mirrored().length, 'mirrored topic')} with all records. The source is not changed.` : ''),
      get name() {
        return deletesTopics() ? name : undefined;
      },
      async submit() {
        await call('LinkService/DeleteLink', { name, deleteTopics: deletesTopics() });
        location.hash = href('links');
        return `Deleted link ${name}.`;
      },
    });
  }

  /** @param {LinkStatus} status @param {Mirror[]} topics */
  const list = (status, topics) => (topics.length
    ? paged('Topics', topics, [
        { title: 'Topic', class: 'wrap', cell: (topic) => link(topic.name, 'topic', { name: topic.name }) },
        { title: 'State', cell: (topic) => (status.link.paused && !isPromoted(topic) ? 'paused' : word(topic.state, 'MIRROR_STATE_')) },
        { title: 'Lag', class: 'number', cell: (topic) => lag(status, [topic]) },
        { title: 'Lag in seconds', class: 'number', cell: (topic) => atLeast(Math.floor(Number(topic.lagMs) / 1_000), knowsLag(status, topic)) },
        { title: 'Problem', class: 'wrap', cell: (topic) => withCode(withLabels(topic.problem, FLAGS)) },
        {
          title: 'Actions',
          class: 'controls',
          cell: (topic) => !isPromoted(topic) && [dangerButton('Promote', () => promote(status, topic, false)), dangerButton('Force', () => promote(status, topic, true))],
        },
      ])
    : noMatch('topic') || empty('No topic is mirrored', 'None of the source matches the pattern, or the link has not reached the source yet.'));

  /** @param {LinkStatus} status */
  const content = (status) => [
    heading(name, [`From ${status.link.bootstrapServers} `, health(status)], [
      button('Edit', () => editLink(status.link, state.refresh)),
      !status.link.paused && button('Pause', () => pause(true)),
      status.topics.some((topic) => topic.state === 'MIRROR_STATE_STOPPED')
        ? button('Resume', () => resumeLink(name, state.refresh))
        : status.link.paused && button('Resume', () => pause(false)),
      dangerButton('Delete', remove),
    ]),
    problem(task.error, FLAGS),
    status.problems.map((text) => notice(withLabels(text, FLAGS), 'bad')),
    tiles([['Pattern', pattern(status)], ['Rate per broker', Number(status.link.rateBytes) ? `${size(Number(status.link.rateBytes))}/s` : 'unlimited']]),
    card('Topics', list(status, status.topics.filter((topic) => matchesFilter(topic.name))), [filterBox('Filter topics')]),
  ];
  return () => loaded(state, (found) => found.map(content));
}
