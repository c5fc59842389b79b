// Numbers, times and bytes as text.
const WHOLE = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });
const COMPACT = new Intl.NumberFormat('en-US', { notation: 'compact', maximumFractionDigits: 1 });
const HEX_ROW = 16;
const NAMES_MAX = 10;

/** @param {number | null} value */
export const number = (value) => (value === null ? 'unknown' : WHOLE.format(value));

/** A sum of which some parts may be unknown. @param {number} known @param {boolean} complete @param {(value: number) => string} [format] */
export const atLeast = (known, complete, format = number) => (complete ? format(known) : known ? `at least ${format(known)}` : 'unknown');

/** @param {number} value */
export const compact = (value) => COMPACT.format(value);

/** @param {number} value @param {string} noun */
export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;

/** The first few, and how many more there are. @param {string[]} names */
export const some = (names) => names.slice(0, NAMES_MAX).join(', ') + (names.length > NAMES_MAX ? ` and ${number(names.length - NAMES_MAX)} more` : '');

/** @param {number} value */
export function size(value) {
  const power = Math.max(0, Math.min(4, Math.floor(Math.log2(value) / 10)));
  return `${Number((value / 1024 ** power).toFixed(power ? 1 : 0))} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

/** In UTC, as on the command line. @param {number} ms */
export function time(ms) {
  return Number.isNaN(new Date(ms).getTime()) ? String(ms) : new Date(ms).toISOString().replace('T', ' ').replace('Z', ' UTC');
}

/** @param {number} ms */
export const timeOfDay = (ms) => `${new Date(ms).toISOString().slice(11, 19)} UTC`;

/** For example "read" for ACL_OPERATION_READ. @param {string} constant @param {string} prefix */
export const word = (constant, prefix) => constant.replace(prefix, '').toLowerCase().replaceAll('_', '-');

/** The reverse of `word`. @param {string} prefix @param {string} name */
export const constant = (prefix, name) => prefix + name.toUpperCase().replaceAll('-', '_');

/** @param {string} text */
export const toBase64 = (text) => btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''));

/** @param {Uint8Array} bytes */
const hex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ');

/** @param {Uint8Array} bytes */
function hexDump(bytes) {
  const rows = [];
  for (let at = 0; at < bytes.length; at += HEX_ROW) {
    const row = bytes.subarray(at, at + HEX_ROW);
    const letters = Array.from(row, (byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
    rows.push(`${at.toString(16).padStart(4, '0')}  ${hex(row).padEnd(3 * HEX_ROW)} ${letters}`);
  }
  return rows.join('\n');
}

/** Indents valid JSON without reading its values, so that long numbers and repeated keys stay as they are. @param {string} json */
export function indent(json) {
  let depth = 0;
  const line = () => `\n${'  '.repeat(Math.min(depth, 40))}`;
  return json.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === '{' || token === '[') {
      depth++;
      return token + line();
    }
    if (token === '}' || token === ']') {
      depth--;
      return line() + token;
    }
    if (token === ',') return token + line();
    return token === ':' ? ': ' : token.trim();
  });
}

/** @param {Uint8Array} bytes @param {boolean} truncated @returns {string | null} null unless the bytes are printable UTF-8 */
function asText(bytes, truncated) {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes, { stream: truncated });
    return /[^\P{Cc}\t\r\n]/u.test(text) ? null : text;
  } catch {
    return null;
  }
}

/** @param {string} base64 */
const fromBase64 = (base64) => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));

/** The start of a key or value, for one line. @param {string} base64 */
export function preview(base64) {
  const bytes = fromBase64(base64.slice(0, 400));
  return asText(bytes, base64.length > 400) ?? hex(bytes);
}

/** A key or value in full. @param {string} base64 @param {boolean} truncated */
export function formatted(base64, truncated) {
  const bytes = fromBase64(base64);
  const text = asText(bytes, truncated);
  if (text === null) return { kind: 'binary', text: hexDump(bytes) };
  try {
    JSON.parse(text);
    return { kind: 'JSON', text: indent(text) };
  } catch {
    return { kind: 'text', text };
  }
}
