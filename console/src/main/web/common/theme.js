// Light or dark: as the system says, until the user chooses.
import { ref, watchEffect } from '../lib/vue.js';

const KEY = 'lograft.theme';

export const theme = ref(localStorage.getItem(KEY) ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'));
watchEffect(() => (document.documentElement.dataset.theme = theme.value), { flush: 'sync' });

export function toggleTheme() {
  theme.value = theme.value === 'dark' ? 'light' : 'dark';
  localStorage.setItem(KEY, theme.value);
}

/** A colour of the style sheet, for a canvas. @param {string} name */
export const color = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`);
