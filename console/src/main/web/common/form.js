// Form fields that are bound to a property of a reactive object.
import { h } from '../lib/vue.js';
import { ApiError } from './api.js';

/** @import {VNodeChild} from '../lib/vue.js' */
/** @typedef {Record<string, string>} Values */

/** @param {string} tag @param {string} label @param {Values} values @param {string} name @param {object} attributes @param {VNodeChild[]} [options] */
function field(tag, label, values, name, attributes, options) {
  const onInput = (/** @type {Event} */ event) => (values[name] = /** @type {HTMLInputElement} */ (event.target).value);
  return h('label', { class: 'field', key: name }, [
    h('span', label),
    h(tag, { value: values[name], onInput, 'aria-label': label, spellcheck: false, ...attributes }, options),
  ]);
}

/** @param {string} label @param {Values} values @param {string} name */
export const input = (label, values, name, attributes = {}) => field('input', label, values, name, { autocomplete: 'off', ...attributes });

/** @param {string} label @param {Values} values @param {string} name */
export const textarea = (label, values, name, attributes = {}) => field('textarea', label, values, name, { rows: 4, ...attributes });

/** @param {string} label @param {Values} values @param {string} name @param {(string | [string, string])[]} choices values, or values with their labels */
export function select(label, values, name, choices) {
  return field('select', label, values, name, {}, choices.map((choice) => {
    const [value, text] = typeof choice === 'string' ? [choice, choice] : choice;
    return h('option', { value }, text);
  }));
}

/** @param {() => unknown} onSubmit @param {VNodeChild[]} content */
export function form(onSubmit, content, attributes = {}) {
  return h('form', {
    ...attributes,
    onSubmit(/** @type {Event} */ event) {
      event.preventDefault();
      onSubmit();
    },
  }, content);
}

/** Reads one NAME=VALUE per line. @param {string} text @returns {[string, string][]} */
export function pairs(text) {
  return text.split('\n').flatMap((line, index) => {
    const at = line.indexOf('=');
    if (!line.trim() || line.trim().startsWith('#')) return [];
    if (at < 1) throw new ApiError(`Line ${index + 1} has no name and equals sign. Write NAME=VALUE.`, '');
    return [/** @type {[string, string]} */ ([line.slice(0, at).trim(), line.slice(at + 1).trim()])];
  });
}
