// The modal dialog, of which at most one is open, and the message that follows a change.
import { h, onMounted, reactive, ref, shallowRef } from '../lib/vue.js';
import { form, input } from './form.js';
import { part, useTask } from './state.js';
import { button, problem } from './ui.js';

/** @import {VNodeChild} from '../lib/vue.js' */
/**
 * @typedef {object} Dialog
 * @property {string} title
 * @property {() => VNodeChild} content
 * @property {() => string} action the label of the main button
 * @property {() => Promise<string | null>} submit returns the message for a finished change, or null to stay open
 * @property {() => boolean} [dangerous]
 * @property {() => boolean} [blocked]
 */

const MESSAGE_MS = 5_000;
const current = shallowRef(/** @type {Dialog | null} */ (null));
const message = ref('');
let messageTimer = 0;

/** @param {Dialog} dialog */
export function openDialog(dialog) {
  current.value = dialog;
}

export function closeDialog() {
  current.value = null;
}

/**
 * Asks before a change that cannot be undone.
 * @param {{title: string, text: string, action: string, submit: () => Promise<string>, name?: string}} question `name` must be typed
 */
export function confirmChange({ title, text, action, submit, name }) {
  const values = reactive({ name: '' });
  openDialog({
    title,
    content: () => [h('p', text), name !== undefined && input(`Type ${name} to confirm`, values, 'name')],
    action: () => action,
    dangerous: () => true,
    blocked: () => name !== undefined && values.name !== name,
    submit,
  });
}

/** @param {Dialog} dialog */
function modal(dialog) {
  const element = shallowRef(/** @type {HTMLDialogElement | null} */ (null));
  const task = useTask();
  onMounted(() => element.value?.showModal());
  const submit = () => task.run(async () => {
    const outcome = await dialog.submit();
    if (outcome !== null) {
      element.value?.close();
      message.value = outcome;
      clearTimeout(messageTimer);
      messageTimer = setTimeout(() => (message.value = ''), MESSAGE_MS);
    }
  });
  return () => h('dialog', { ref: element, onClose: closeDialog, 'aria-label': dialog.title }, [
    form(submit, [
      h('h2', dialog.title),
      dialog.content(),
      problem(task.error),
      h('div', { class: 'actions' }, [
        button('Cancel', () => element.value?.close()),
        h('button', { class: dialog.dangerous?.() ? 'danger' : 'primary', disabled: task.busy || dialog.blocked?.() }, dialog.action()),
      ]),
    ]),
  ]);
}

export function overlays() {
  const dialog = current.value;
  return [
    dialog && part(dialog.title, () => modal(dialog)),
    h('div', { class: 'toast', role: 'status' }, [message.value && h('span', message.value)]),
  ];
}
