// The frame around the screens: navigation, login and keyboard shortcuts.
import { createApp, h, watch, watchEffect } from './lib/vue.js';
import { logOut, needsLogin, request } from './common/api.js';
import { closeDialog, overlays } from './common/dialog.js';
import { href, parameter, route } from './common/route.js';
import { part, usePoll } from './common/state.js';
import { theme, toggleTheme } from './common/theme.js';
import { button, empty, problem } from './common/ui.js';
import { accessScreen } from './screens/access.js';
import { connectorsScreen } from './screens/connectors.js';
import { groupScreen } from './screens/group.js';
import { groupsScreen } from './screens/groups.js';
import { linkScreen, linksScreen } from './screens/links.js';
import { loginScreen } from './screens/login.js';
import { overviewScreen } from './screens/overview.js';
import { schemasScreen, subjectScreen } from './screens/schemas.js';
import { sqlScreen } from './screens/sql.js';
import { topicScreen } from './screens/topic.js';
import { topicsScreen } from './screens/topics.js';

/** @import {Session} from './common/model.js' */
/** @import {Setup} from './common/state.js' */

const SECTIONS = ['Overview', 'Topics', 'Groups', 'Schemas', 'SQL', 'Connectors', 'Links', 'Access'];

/** @type {Map<string, [string, Setup]>} */
const SCREENS = new Map([
  ['overview', ['Overview', overviewScreen]],
  ['topics', ['Topics', topicsScreen]],
  ['topic', ['Topics', topicScreen]],
  ['groups', ['Groups', groupsScreen]],
  ['group', ['Groups', groupScreen]],
  ['schemas', ['Schemas', schemasScreen]],
  ['subject', ['Schemas', subjectScreen]],
  ['sql', ['SQL', sqlScreen]],
  ['connectors', ['Connectors', connectorsScreen]],
  ['links', ['Links', linksScreen]],
  ['link', ['Links', linkScreen]],
  ['access', ['Access', accessScreen]],
]);

/** @type {[string, Setup]} */
const NOT_FOUND = ['Not found', () => () => [h('h1', 'Not found'), empty('There is no such page', 'Choose one from the menu.')]];

const screen = () => SCREENS.get(route.value.screen) ?? NOT_FOUND;
const screenKey = () => `${route.value.screen}/${parameter('name')}`;
const focusMain = () => document.querySelector('main')?.focus();

function frame() {
  const session = usePoll((signal) => /** @type {Promise<Session>} */ (request('session', { signal })), 10_000);
  const content = () => (session.error && !session.data ? problem(session.error) : part(screenKey(), screen()[1]));
  return () => h('div', { class: 'frame' }, [
    button('Skip to content', focusMain, { class: 'skip' }),
    h('header', [
      h('a', { class: 'brand', href: href('overview') }, [h('img', { src: 'console/logo.svg', alt: '' }), 'Lograft']),
      h('nav', { 'aria-label': 'Main' }, SECTIONS.map((name) =>
        h('a', { href: href(name.toLowerCase()), 'aria-current': name === screen()[0] ? 'page' : undefined }, name))),
      h('div', { class: 'account' }, [
        session.data && h('p', `Node ${session.data.node} · version ${session.data.version}`),
        session.data?.secure && h('p', ['Logged in as ', h('strong', session.data.user)]),
        h('div', { class: 'actions' }, [
          button(theme.value === 'dark' ? 'Light theme' : 'Dark theme', toggleTheme),
          session.data?.secure && button('Log out', logOut),
        ]),
      ]),
    ]),
    h('main', { tabindex: -1 }, [content()]),
    overlays(),
  ]);
}

watchEffect(() => (document.title = [parameter('name'), screen()[0], 'Lograft'].filter(Boolean).join(' · ')));
watch([screenKey, needsLogin], () => {
  closeDialog();
  focusMain();
  scrollTo(0, 0);
});
addEventListener('keydown', (event) => {
  const search = document.querySelector('input[type=search]');
  const typing = event.target instanceof Element && event.target.matches('input, textarea, select');
  if (event.key === '/' && !typing && search instanceof HTMLElement) {
    event.preventDefault();
    search.focus();
  }
});

createApp({ render: () => (needsLogin.value ? part('login', loginScreen) : part('frame', frame)) }).mount('#app');
