// The frame around the screens: navigation, login and keyboard shortcuts.
import { createApp, h, watch, watchEffect } from './lib/vue.js';
import { hasSession, logOut, needsLogin, request } from './common/api.js';
import { closeDialog, overlays } from './common/dialog.js';
import { href, parameter, route } from './common/route.js';
import { part, session, usePoll } from './common/state.js';
import { theme, toggleTheme } from './common/theme.js';
import { button, empty, loaded } from './common/ui.js';
import { accessScreen } from './screens/access.js';
import { connectorScreen } from './screens/connector.js';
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
  ['connector', ['Connectors', connectorScreen]],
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
  session.value = null;
  const login = usePoll(async (signal) => (session.value = await request('session', { signal })), 10_000);
  const content = () => (session.value ? part(screenKey(), screen()[1]) : loaded(login, () => null));
  return () => h('div', { class: 'frame' }, [
    button('Skip to content', focusMain, { class: 'skip' }),
    h('header', [
      h('a', { class: 'brand', href: href('overview') }, [h('img', { src: 'console/logo.svg', alt: '' }), 'Lograft']),
      h('nav', { 'aria-label': 'Main' }, SECTIONS.map((name) =>
        h('a', { href: href(name.toLowerCase()), 'aria-current': name === screen()[0] ? 'page' : undefined }, name))),
      h('div', { class: 'account' }, [
        session.value && h('p', `Node ${session.value.node} · version ${session.value.version}`),
        session.value?.secure && h('p', ['Logged in as ', h('strong', session.value.user)]),
        h('div', { class: 'actions' }, [
          button(theme.value === 'dark' ? 'Light theme' : 'Dark theme', toggleTheme),
          session.value?.secure && hasSession() && button('Log out', logOut),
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
