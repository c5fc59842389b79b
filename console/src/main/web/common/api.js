// Requests to the node's JSON API.
import { ref } from '../lib/vue.js';

const SESSION_KEY = 'lograft.session';
const HELD_CONNECTIONS_MAX = 4;

/** @typedef {Record<string, string | number | undefined>} Query */
/** @typedef {{method?: string, query?: Query, body?: unknown, text?: string, signal?: AbortSignal, authorization?: string}} Options */

/** Set when the node asks for a login. */
export const needsLogin = ref(false);

/** Why the session has ended, unless the user has logged out. */
export const loginReason = ref('');

/** False for a user who is known by a certificate. */
export const hasSession = () => sessionStorage.getItem(SESSION_KEY) !== null;

export class ApiError extends Error {
  /** @param {string} message @param {string} code without the prefix ERROR_CODE_ */
  constructor(message, code) {
    super(message);
    this.code = code;
  }
}

/** @param {unknown} failure */
export function asApiError(failure) {
  if (failure instanceof ApiError) return failure;
  console.error(failure);
  return new ApiError(`The page failed: ${failure}`, '');
}

/** @returns {never} */
function noAnswer() {
  throw new ApiError('This node is not responding. Check that it is running, or open the console of another node.', 'NO_NODE');
}

/** @param {Query} query */
export function queryString(query) {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== '');
  return given.length ? `?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}` : '';
}

/**
 * Reads the errors of the node, the SQL server and Connect.
 * @param {{error?: {code?: string, message?: string, line?: number, column?: number}, message?: string}} body
 * @param {number} status
 */
function problem(body, status) {
  const code = body.error?.code?.replace('ERROR_CODE_', '') ?? (status === 403 ? 'NOT_ALLOWED' : '');
  if (code === 'UNAUTHENTICATED' && !needsLogin.value) {
    loginReason.value = (hasSession() && body.error?.message) || '';
    sessionStorage.removeItem(SESSION_KEY);
    needsLogin.value = true;
  }
  const place = body.error?.line ? `Line ${body.error.line}, column ${body.error.column}: ` : '';
  return new ApiError(place + (body.error?.message ?? body.message ?? `HTTP status ${status}`), code);
}

/** @param {string} path @param {Options} options */
async function send(path, { method = 'GET', query = {}, body, text: exact, signal, authorization }) {
  const login = authorization ?? sessionStorage.getItem(SESSION_KEY);
  const response = await fetch(`api/v1/${path}${queryString(query)}`, {
    method,
    signal,
    headers: { 'Content-Type': 'application/json', ...(login ? { Authorization: login } : {}) },
    body: body === undefined ? exact : JSON.stringify(body),
  }).catch(noAnswer);
  if (!response.ok) {
    const text = await response.text().catch(noAnswer);
    // The SQL server may send heartbeats and warnings first.
    const last = text.trim().split('\n').pop() ?? '';
    throw problem(/^\{.*\}$/.test(last) ? JSON.parse(last) : {}, response.status);
  }
  return response;
}

/** For JSON whose numbers must keep their digits. @param {string} path @param {Options} [options] */
export const requestText = async (path, options = {}) => (await send(path, options)).text().catch(noAnswer);

/** @template T @param {string} path @param {Options} [options] @returns {Promise<T>} */
export async function request(path, options = {}) {
  return JSON.parse((await requestText(path, options)) || '{}');
}

/** Calls a gRPC method. @template T @param {string} method @param {object} body @param {AbortSignal} [signal] @returns {Promise<T>} */
export function call(method, body, signal) {
  return request(method, { method: 'POST', body, signal });
}

/**
 * Keeps the digits of numbers that a double cannot hold.
 * @param {string} _key @param {unknown} value @param {{source?: string}} [context]
 */
function exactNumbers(_key, value, context) {
  return typeof value === 'number' && context?.source && context.source.length > 15 ? context.source : value;
}

/**
 * Reads one JSON object per line until the line `done`, and passes on each chunk's lines together.
 * @template {object} T @param {string} path @param {Options} options @param {(lines: T[]) => void} onLines
 */
export async function stream(path, options, onLines) {
  const reader = (await send(path, options)).body?.pipeThrough(new TextDecoderStream()).getReader();
  const read = () => reader?.read().catch(noAnswer);
  let rest = '';
  let complete = false;
  for (let chunk = await read(); chunk && !chunk.done; chunk = await read()) {
    const texts = (rest + chunk.value).split('\n');
    rest = texts.pop() ?? '';
    const lines = texts.filter(Boolean).map((text) => JSON.parse(text, exactNumbers));
    onLines(lines.filter((line) => !line.error));
    const failed = lines.find((line) => line.error);
    if (failed) throw problem(failed, 200);
    complete ||= lines.some((line) => line.done);
  }
  if (!complete) throw new ApiError('The response ended early. Try again.', '');
}

/**
 * Runs a request that may stay open. A browser has six connections to a node for all its tabs, and some must stay free.
 * Only pages on loopback or with TLS can count them.
 * @param {() => Promise<void>} work
 */
export async function holdConnection(work) {
  if (!navigator.locks) return work();
  for (let slot = 0; slot < HELD_CONNECTIONS_MAX; slot++) {
    if (await navigator.locks.request(`connection ${slot}`, { ifAvailable: true }, async (lock) => lock && (await work(), true))) return;
  }
  throw new ApiError(`This browser already runs ${HELD_CONNECTIONS_MAX} queries on this node. Stop one, or open the console of another node.`, '');
}

/** @param {string} authorization a Basic or Bearer header */
export async function logIn(authorization) {
  /** @type {{authorization: string}} */
  const session = await request('session', { method: 'POST', authorization });
  sessionStorage.setItem(SESSION_KEY, session.authorization);
  needsLogin.value = false;
}

export async function logOut() {
  // A node that does not answer forgets the session by itself.
  await request('session', { method: 'DELETE' }).catch(() => {});
  // With the drafts, which may hold passwords.
  sessionStorage.clear();
  loginReason.value = '';
  needsLogin.value = true;
}
