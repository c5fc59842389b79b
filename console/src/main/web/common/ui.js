// The building blocks of the pages. Strings become text nodes, never markup.
import { h } from '../lib/vue.js';
import { number, timeOfDay } from './format.js';
import { href } from './route.js';

/** @import {VNodeChild} from '../lib/vue.js' */
/** @import {ApiError, Query} from './api.js' */
/** @import {Poll} from './state.js' */
/** @typedef {'good' | 'warn' | 'bad' | 'plain'} Tone */

/** @param {string} label @param {string} screen @param {Query} [query] */
export const link = (label, screen, query) => h('a', { href: href(screen, query) }, label);

/** @param {string} label @param {Tone} tone */
export const badge = (label, tone) => h('span', { class: ['badge', tone] }, label);

/** @param {string} text */
export const muted = (text) => h('span', { class: 'muted' }, text);

/** @param {string} label @param {() => unknown} onClick @param {Record<string, unknown>} [attributes] */
export const button = (label, onClick, attributes) => h('button', { type: 'button', onClick: () => onClick(), ...attributes }, label);

/** Opens the dialog of a change that cannot be undone. @param {string} label @param {() => unknown} onClick @param {Record<string, unknown>} [attributes] */
export const dangerButton = (label, onClick, attributes) => button(label, onClick, { class: 'destructive', ...attributes });

/** Replaces the flags that a message of the server advises by the screen's labels. Whole commands stay. @param {string} text @param {Record<string, string>} flags */
export const withLabels = (text, flags) => text.replace(/`[^`]*`|(?:\b(add|give) )?(?<![\w'"-])--([a-z-]+)/g, (all, verb, flag) =>
  (Object.hasOwn(flags, flag) ? `${verb === 'add' ? 'choose ' : verb ? `${verb} ` : ''}“${flags[flag]}”` : all));

/** Shows `commands` in a message of the server as code. @param {string} text */
export const withCode = (text) => text.split(/`([^`]+)`/).map((piece, index) => (index % 2 ? h('code', piece) : piece));

/** @param {string} title @param {VNodeChild} subtitle @param {VNodeChild[]} [actions] */
export function heading(title, subtitle, actions = []) {
  return h('div', { class: 'heading' }, [
    h('div', [h('h1', title), h('p', { class: 'muted' }, [subtitle])]),
    h('div', { class: 'actions' }, actions),
  ]);
}

/** @param {string} title @param {VNodeChild} content @param {VNodeChild[]} [actions] */
export function card(title, content, actions = []) {
  return h('section', { class: 'card', 'aria-label': title }, [
    h('div', { class: 'card-head' }, [h('h2', title), h('div', { class: 'actions' }, actions)]),
    content,
  ]);
}

/** @param {[string, VNodeChild][]} figures */
export const tiles = (figures) => h('dl', { class: 'tiles' }, figures.map(([name, value]) => h('div', [h('dt', name), h('dd', [value])])));

/** @param {string} title @param {string} advice */
export const empty = (title, advice) => h('div', { class: 'empty' }, [h('strong', title), h('p', withCode(advice))]);

/** @param {string} [text] */
export const loading = (text = 'Loading') => h('div', { class: 'loading', role: 'status' }, [h('span', { class: 'spinner' }), `${text}…`]);

/** @param {ApiError | null} error @param {Record<string, string>} [flags] */
export const problem = (error, flags = {}) => error && h('div', { class: 'notice bad', role: 'alert' }, withCode(withLabels(error.message, flags)));

/** @param {string} text @param {Tone} tone */
export const notice = (text, tone) => h('div', { class: ['notice', tone], role: 'status' }, withCode(text));

/** @param {number} atMs @param {number} ageMs */
export const outOfDate = (atMs, ageMs) => h('div', { class: 'notice warn' }, `Out of date: this is the state of ${timeOfDay(atMs)}, ${number(ageMs / 1_000)} s ago.`);

/** The loading, error, stale and loaded states of a request. @template T @param {Poll<T>} poll @param {(data: T) => VNodeChild} render */
export function loaded(poll, render) {
  if (poll.error?.code === 'NOT_ALLOWED') return [null, empty('You do not have access to this', poll.error.message)];
  return [
    problem(poll.error),
    poll.staleMs > 0 && outOfDate(poll.loadedAtMs, poll.staleMs),
    poll.data === null ? !poll.error && loading() : h('div', { class: ['loaded', { stale: poll.staleMs > 0 }] }, [render(poll.data)]),
  ];
}

/** @template T @typedef {{title: string, cell: (row: T) => VNodeChild, class?: string}} Column */

/** @template T @param {string} label @param {T[]} rows @param {Column<T>[]} columns @param {(row: T) => string} [key] */
export function table(label, rows, columns, key) {
  return h('div', { class: 'scroll', tabindex: 0, role: 'group', 'aria-label': `${label} table` }, [
    h('table', { 'aria-label': label }, [
      h('thead', [h('tr', columns.map((column) => h('th', { scope: 'col', class: column.class }, column.title)))]),
      h('tbody', rows.map((row) => h('tr', { key: key?.(row) }, columns.map((column) => h('td', { class: column.class }, [column.cell(row)]))))),
    ]),
  ]);
}

/** @param {number} page from 0 @param {number} pageSize @param {number} total @param {(page: number) => void} turn */
export function pager(page, pageSize, total, turn) {
  return (total > pageSize || page > 0) && h('div', { class: 'pager' }, [
    muted(`${number(Math.min(total, page * pageSize + 1))}–${number(Math.min(total, (page + 1) * pageSize))} of ${number(total)}`),
    button('Previous', () => turn(page - 1), { disabled: page === 0 }),
    button('Next', () => turn(page + 1), { disabled: (page + 1) * pageSize >= total }),
  ]);
}

/** @param {string} screen @param {Query} query @param {string[]} names @param {string} current */
export function tabs(screen, query, names, current) {
  return h('nav', { class: 'tabs', 'aria-label': 'Sections' }, names.map((name) =>
    h('a', { href: href(screen, { ...query, tab: name.toLowerCase() }), 'aria-current': name.toLowerCase() === current ? 'page' : undefined }, name)));
}
