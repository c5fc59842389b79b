// The modal dialog, of which at most one is open, and the message that follows a change.
import { h, onMounted, reactive, ref, shallowRef, watch } from '../lib/vue.js';
import { form, input } from './form.js';
import { part, useTask } from './state.js';
import { button, notice, problem } from './ui.js';

/** @import {VNodeChild} from '../lib/vue.js' */
/**
 * @typedef {object} Dialog
 * @property {string} title
 * @property {() => VNodeChild} content
 * @property {() => string} action the label of the main button
 * @property {() => Promise<string | null>} submit returns the message for a finished change, or null to stay open
 * @property {() => string | false} [danger] what the main button would do now that cannot be undone
 * @property {string} [name] must be typed while there is a danger
 * @property {() => Promise<(string | false)[]>} [doubts] signs of a mistake, which the user sees before the change is made
 * @property {Record<string, string>} [flags] the labels of the fields that stand for the command line's flags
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
 * @param {{title: string, text: string, action: string, submit: () => Promise<string>, name?: string, flags?: Record<string, string>}} question
 */
export function confirmChange({ text, action, ...rest }) {
  openDialog({ ...rest, content: () => null, danger: () => text, action: () => action });
}

/** @param {Dialog} dialog */
function modal(dialog) {
  const element = shallowRef(/** @type {HTMLDialogElement | null} */ (null));
  const typed = reactive({ name: '' });
  const doubts = shallowRef(/** @type {string[]} */ ([]));
  const draft = reactive({ edited: false, escaped: false });
  const task = useTask();
  const danger = () => dialog.danger?.();
  const needsCare = () => Boolean(danger()) || doubts.value.length > 0;
  onMounted(() => element.value?.showModal());
  // The focus must not pass to a button that the user has not chosen.
  watch(needsCare, () => !element.value?.contains(document.activeElement) && element.value?.querySelector('h2')?.focus(), { flush: 'post' });

  const submit = () => task.run(async () => {
    if (dialog.doubts && !doubts.value.length) {
      doubts.value = (await dialog.doubts()).filter((doubt) => doubt !== false);
      if (doubts.value.length) return;
    }
    const outcome = await dialog.submit();
    if (outcome !== null) {
      element.value?.close();
      message.value = outcome;
      clearTimeout(messageTimer);
      messageTimer = setTimeout(() => (message.value = ''), MESSAGE_MS);
    }
  });

  /** It is not the form's default button, so Enter in a field does not press it. Nor does the second half of a double click. */
  const carefulButton = () => h('button', {
    key: 'careful',
    type: 'button',
    class: danger() ? 'danger' : 'primary',
    disabled: task.busy || Boolean(danger() && dialog.name !== undefined && typed.name !== dialog.name),
    onClick: (/** @type {MouseEvent} */ event) => event.detail < 2 && element.value?.querySelector('form')?.reportValidity() && submit(),
  }, dialog.action() + (doubts.value.length ? ' anyway' : ''));

  /** Closing would hide a change in progress, or lose a draft. Without `closedby`, a browser lets a second Escape through. */
  const heldOpen = () => (task.busy || draft.edited) && {
    closedby: 'none',
    onCancel: (/** @type {Event} */ event) => event.preventDefault(),
    onKeydown: (/** @type {KeyboardEvent} */ event) => void (draft.escaped ||= event.key === 'Escape' && !task.busy),
  };

  /** Only a dialog with a text area holds enough work to protect. */
  function onInput() {
    doubts.value = [];
    Object.assign(draft, { edited: Boolean(element.value?.querySelector('textarea')), escaped: false });
  }

  return () => h('dialog', { ref: element, onClose: closeDialog, ...heldOpen(), 'aria-label': dialog.title }, [
    form(() => !needsCare() && submit(), [
      h('h2', { tabindex: -1 }, dialog.title),
      dialog.content(),
      doubts.value.map((doubt) => notice(doubt, 'warn')),
      danger() && h('div', { class: 'notice bad', role: 'status' }, [`${danger()} `, h('strong', 'This cannot be undone.')]),
      danger() && dialog.name !== undefined && input(`Type ${dialog.name} to confirm`, typed, 'name'),
      problem(task.error, dialog.flags),
      draft.escaped && notice('Your edits are not saved. To discard them, choose Cancel.', 'warn'),
      h('div', { class: 'actions' }, [
        button('Cancel', () => element.value?.close(), { key: 'cancel', disabled: task.busy }),
        needsCare() ? carefulButton() : h('button', { key: 'plain', class: 'primary', disabled: task.busy }, dialog.action()),
      ]),
    ], { onInput }),
  ]);
}

export function overlays() {
  const dialog = current.value;
  return [
    dialog && part(dialog.title, () => modal(dialog)),
    h('div', { class: 'toast', role: 'status' }, [message.value && h('span', message.value)]),
  ];
}
