import { h, onMounted, shallowRef } from '../lib/vue.js';

/** @param {string} text @param {(text: string) => void} onChange @param {() => void} run */
export function sqlEditor(text, onChange, run) {
  const element = shallowRef(/** @type {HTMLElement | null} */ (null));
  onMounted(async () => {
    await import('../lib/codemirror.js');
    await import('../lib/codemirror-sql.js');
    if (!element.value) return;
    const editor = window.CodeMirror(element.value, {
      value: text,
      mode: 'text/x-sql',
      lineNumbers: true,
      lineWrapping: true,
      viewportMargin: Infinity,
      screenReaderLabel: 'SQL statements',
      // Tab leaves the editor, for those who use only a keyboard.
      extraKeys: { 'Ctrl-Enter': run, 'Cmd-Enter': run, Tab: false, 'Shift-Tab': false },
    });
    editor.on('change', () => onChange(editor.getValue()));
  });
  return () => h('div', { class: 'editor', ref: element });
}
