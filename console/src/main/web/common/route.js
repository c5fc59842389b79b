// The state that a link can name: #/SCREEN?PARAMETERS.
import { shallowRef } from '../lib/vue.js';
import { queryString } from './api.js';

/** @import {Query} from './api.js' */

function parse() {
  const [, screen = '', query = ''] = /^#\/([^?]*)\??(.*)$/.exec(location.hash) ?? [];
  return { screen: screen || 'overview', query: Object.fromEntries(new URLSearchParams(query)) };
}

export const route = shallowRef(parse());
addEventListener('hashchange', () => (route.value = parse()));

/** @param {string} screen @param {Query} [query] */
export function href(screen, query = {}) {
  return `#/${screen}${queryString(query)}`;
}

/** @param {string} name */
export function parameter(name) {
  return route.value.query[name] ?? '';
}

/** Changes parameters without adding to the history. @param {Query} changes */
export function setParameters(changes) {
  history.replaceState(null, '', href(route.value.screen, { ...route.value.query, ...changes }));
  route.value = parse();
}
