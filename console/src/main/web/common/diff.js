// Compares two texts by line.

/** Above this, the lines between the first and the last difference are shown as replaced. */
const COMPARISONS_MAX = 4_000_000;

/** @typedef {{sign: ' ' | '-' | '+', text: string}} Line */

/** @param {string} older @param {string} newer @returns {Line[]} */
export function diff(older, newer) {
  const [left, right] = [older.split('\n'), newer.split('\n')];
  const shorter = Math.min(left.length, right.length);
  let head = 0;
  let tail = 0;
  while (head < shorter && left[head] === right[head]) head++;
  while (head + tail < shorter && left.at(-1 - tail) === right.at(-1 - tail)) tail++;
  return [
    ...marked(' ', left.slice(0, head)),
    ...changes(left.slice(head, left.length - tail), right.slice(head, right.length - tail)),
    ...marked(' ', left.slice(left.length - tail)),
  ];
}

/** @param {Line['sign']} sign @param {string[]} texts @returns {Line[]} */
const marked = (sign, texts) => texts.map((text) => ({ sign, text }));

/** Keeps a longest common subsequence. @param {string[]} left @param {string[]} right @returns {Line[]} */
function changes(left, right) {
  if (left.length * right.length > COMPARISONS_MAX) return [...marked('-', left), ...marked('+', right)];
  const width = right.length + 1;
  const lengths = new Uint16Array((left.length + 1) * width);
  const common = (/** @type {number} */ i, /** @type {number} */ j) => lengths[i * width + j] ?? 0;
  for (let i = left.length - 1; i >= 0; i--) {
    for (let j = right.length - 1; j >= 0; j--) {
      lengths[i * width + j] = left[i] === right[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1));
    }
  }
  /** @type {Line[]} */
  const lines = [];
  for (let i = 0, j = 0; i < left.length || j < right.length; ) {
    const sign = left[i] === right[j] ? ' ' : i < left.length && (j === right.length || common(i + 1, j) >= common(i, j + 1)) ? '-' : '+';
    lines.push({ sign, text: (sign === '+' ? right[j] : left[i]) ?? '' });
    if (sign !== '+') i++;
    if (sign !== '-') j++;
  }
  return lines;
}
