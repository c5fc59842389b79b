// Form fields that are bound to a property of a reactive object.
import { h } from '../lib/vue.js';

/** @import {VNodeChild} from '../lib/vue.js' */
/** @typedef {Record<string, string>} Values */

/** @param {string} tag @param {string} label @param {Values} values @param {string} name @param {object} attributes @param {VNodeChild[]} [options] */
function field(tag, label, values, name, attributes, options) {
  const onInput = (/** @type {Event} */ event) => (values[name] = /** @type {HTMLInputElement} */ (event.target).value);
  return h('label', { class: 'field', key: label }, [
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

/** The browser's own number field would change what it cannot hold. @param {string} label @param {Values} values @param {string} name */
export const numberInput = (label, values, name, attributes = {}) => input(label, values, name, { inputmode: 'numeric', ...attributes });

/** @param {Values} values */
export const timeInput = (values) => input('Time (UTC)', values, 'time', { type: 'datetime-local', step: 1, required: true });

/** Its value is 'true' or empty. @param {string} label @param {Values} values @param {string} name */
export function checkbox(label, values, name) {
  const onInput = (/** @type {Event} */ event) => (values[name] = /** @type {HTMLInputElement} */ (event.target).checked ? 'true' : '');
  return h('label', { class: 'check', key: name }, [h('input', { type: 'checkbox', checked: Boolean(values[name]), onInput }), label]);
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
