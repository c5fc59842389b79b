import { watch } from '../lib/vue.js';
import { request } from '../common/api.js';
import { atLeast, count, number } from '../common/format.js';
import { filterBox, noMatch } from '../common/list.js';
import { parameter, setParameters } from '../common/route.js';
import { usePoll } from '../common/state.js';
import { badge, card, empty, heading, link, loaded, pager, table } from '../common/ui.js';

/** @import {GroupPage} from '../common/model.js' */

const TYPING_MS = 200;

/** @param {string} state */
export const groupBadge = (state) => badge(state, state === 'stable' ? 'good' : state === 'empty' ? 'plain' : 'warn');

export function groupsScreen() {
  const query = () => ({ filter: parameter('filter'), page: parameter('page') });
  const page = usePoll((signal) => /** @type {Promise<GroupPage>} */ (request('groups', { query: query(), signal })), 5_000);
  watch(query, (_now, _before, onCleanup) => {
    const timer = setTimeout(page.refresh, TYPING_MS);
    onCleanup(() => clearTimeout(timer));
  });
  /** @param {GroupPage} found */
  const list = ({ groups, total, pageSize }) => {
    if (!total) {
      return noMatch('group') || empty('No consumer groups yet', 'A group appears when a consumer joins it, as with `lograft consume TOPIC --group NAME`.');
    }
    return [
      table('Groups', groups, [
        { title: 'Name', class: 'wrap', cell: (group) => link(group.name, 'group', { name: group.name }) },
        { title: 'State', cell: (group) => groupBadge(group.state) },
        { title: 'Protocol', cell: (group) => group.type },
        { title: 'Members', class: 'number', cell: (group) => number(group.members) },
        { title: 'Lag', class: 'number', cell: (group) => atLeast(group.lagAtLeast, group.lag !== null) },
      ]),
      pager(Number(parameter('page')), pageSize, total, (next) => setParameters({ page: next })),
    ];
  };
  return () => [
    heading('Consumer groups', page.current ? count(page.current.total, 'group') : 'Groups'),
    card('All groups', loaded(page, list), [filterBox('Filter groups')]),
  ];
}
