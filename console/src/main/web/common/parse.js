// Reads what the user has typed. Each function throws an error that names the value and says what to write.
import { ApiError } from './api.js';

const INT_MAX = 2n ** 31n - 1n;
export const OFFSET_MAX = 10n ** 18n - 1n;

/** @param {string} message */
export const invalid = (message) => new ApiError(message, '');

/** Returns the digits, or undefined for an empty field. @param {string} label @param {string} text @param {number} min */
export function whole(label, text, min, max = INT_MAX) {
  const digits = text.trim();
  if (digits && !(/^\d+$/.test(digits) && BigInt(digits) >= min && BigInt(digits) <= max)) {
    throw invalid(`${label} is ${digits}. Give a whole number from ${min} to ${max.toLocaleString('en-US')}.`);
  }
  return digits ? String(BigInt(digits)) : undefined;
}

/** The value of a `datetime-local` field, read as UTC, in ms since 1970. @param {string} text */
export function utcTime(text) {
  const ms = Date.parse(`${text}Z`);
  if (!(ms >= 0)) throw invalid(`The time is ${text.replace('T', ' ')}. Give one in the years 1970 to 9999.`);
  return ms;
}

/** @param {string} text */
export function json(text) {
  try {
    return JSON.parse(text);
  } catch (failure) {
    throw invalid(`The text is not JSON (${/** @type {Error} */ (failure).message}). Correct it.`);
  }
}

/** @param {string} line @param {number} index @returns {[string, string]} */
function pair(line, index) {
  const at = line.indexOf('=');
  if (at < 1) throw invalid(`Line ${index + 1} has no name and equals sign. Write NAME=VALUE.`);
  return [line.slice(0, at), line.slice(at + 1)];
}

/** One NAME=VALUE per line, exactly as typed. @param {string} text */
export const headers = (text) => text.split('\n').flatMap((line, index) => (line ? [pair(line, index)] : []));

/** One NAME=VALUE per line, with # for comments. A value continues after a backslash, and to the end of its PEM blocks. @param {string} text */
export function settings(text) {
  /** @type {[string, string][]} */
  const found = [];
  let continues = false;
  let inPem = false;
  text.split('\n').map((line) => line.trim()).forEach((line, index) => {
    const last = found.at(-1);
    const content = line.replace(/\\$/, '');
    if (last && (continues || inPem || line.startsWith('-----BEGIN '))) {
      last[1] += (inPem || line.startsWith('-----BEGIN ') ? '\n' : '') + content;
    } else if (!line || line.startsWith('#')) {
      return;
    } else {
      const [name, value] = pair(content, index);
      if (found.some(([other]) => other === name.trim())) throw invalid(`Line ${index + 1} sets ${name.trim()} again. Remove one of the two.`);
      found.push([name.trim(), value]);
    }
    continues = content !== line;
    if (/-----(BEGIN|END) /.test(line)) inPem = line.lastIndexOf('-----BEGIN ') > line.lastIndexOf('-----END ');
  });
  if (inPem) throw invalid(`${found.at(-1)?.[0]} has no line that begins with -----END. Paste the whole PEM text.`);
  return Object.fromEntries(found.map(([name, value]) => [name, (/^\s*-----BEGIN /.test(value) ? value.replaceAll('\\n', '\n') : value).trim()]));
}
