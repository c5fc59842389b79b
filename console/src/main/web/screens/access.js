import { h, reactive } from '../lib/vue.js';
import { call, request } from '../common/api.js';
import { confirmChange, openDialog } from '../common/dialog.js';
import { input, select } from '../common/form.js';
import { constant, count, word } from '../common/format.js';
import { filterBox, matchesFilter, noMatch, usePagedTable } from '../common/list.js';
import { parameter } from '../common/route.js';
import { part, session, usePoll } from '../common/state.js';
import { badge, button, card, dangerButton, empty, heading, loaded, notice, tabs } from '../common/ui.js';

/** @import {Acl, Overview, User} from '../common/model.js' */

const OPERATIONS = ['read', 'write', 'describe', 'create', 'delete', 'alter', 'describe-configs', 'alter-configs', 'all'];

/** @param {AbortSignal} [signal] @returns {Promise<{users: User[]}>} */
const listUsers = (signal) => call('SecurityService/ListUsers', {}, signal);

/** @param {AbortSignal} [signal] @returns {Promise<{acls: Acl[], enforced: boolean}>} */
const listAcls = (signal) => call('SecurityService/ListAcls', {}, signal);

/** @param {Acl} acl */
const operation = (acl) => word(acl.operation, 'ACL_OPERATION_');

/** @param {Acl} acl */
const permission = (acl) => word(acl.permission, 'ACL_PERMISSION_');

/** @param {Acl} acl */
const sentence = (acl) => `${permission(acl)} ${acl.principal} to ${operation(acl)} ${resource(acl)}`;

/** @param {string} name */
async function inheritedAcls(name) {
  const own = (await listAcls()).acls.filter((acl) => acl.principal === `User:${name}`);
  return [own.length > 0 && `This name already has ${count(own.length, 'ACL')}, which the new user gets: ${own.slice(0, 5).map(sentence).join('; ')}${own.length > 5 ? '; …' : '.'}`];
}

/** @param {Acl} acl */
async function unknownNames({ principal, resourceType, resourceName, patternType }) {
  const user = principal.replace('User:', '');
  const [{ users: known }, { topics }] = await Promise.all([listUsers(), /** @type {Promise<Overview>} */ (request('overview'))]);
  const matches = (/** @type {string} */ name) => (patternType.endsWith('PREFIXED') ? name.startsWith(resourceName) : name === resourceName);
  return [
    user !== '*' && !known.some(({ name }) => name === user) && `No user ${user} has a password. Check the name, unless it logs in with a certificate or a token.`,
    resourceType.endsWith('TOPIC') && resourceName !== '*' && !topics.some(({ name }) => matches(name))
      && `No topic that you can see matches ${resourceName}. Check the name, unless the topic is yet to be created.`,
  ];
}

/** @param {string | null} existing @param {() => void} onChanged */
function setPassword(existing, onChanged) {
  const values = reactive({ name: existing ?? '', password: '' });
  openDialog({
    title: existing ? `Change the password of ${existing}` : 'Create a user',
    content: () => [
      !existing && input('Name', values, 'name', { required: true }),
      input('Password', values, 'password', { required: true, type: 'password', autocomplete: 'new-password' }),
    ],
    action: () => (existing ? 'Change password' : 'Create'),
    danger: () => existing !== null && "The old password stops working, and the user's connections and sessions end.",
    doubts: existing ? undefined : () => inheritedAcls(values.name),
    async submit() {
      await call('SecurityService/AlterUser', { ...values, mustBeNew: !existing, mustExist: Boolean(existing) });
      onChanged();
      return `Saved the user ${values.name}`;
    },
  });
}

function users() {
  const found = usePoll(listUsers, 10_000);
  const pagedTable = usePagedTable();
  const remove = (/** @type {string} */ name) => confirmChange({
    title: 'Delete the user?',
    text: `${name === session.value?.user ? 'This is your own login. ' : ''}Its password is deleted, and its connections and sessions end. Its ACLs stay, and apply to any later user of this name.`,
    action: 'Delete',
    name,
    async submit() {
      await call('SecurityService/AlterUser', { name, delete: true });
      found.refresh();
      return `Deleted the user ${name}`;
    },
  });
  /** @param {User[]} all */
  const list = (all) => (all.length
    ? pagedTable('Users', all, [
        { title: 'Name', class: 'wrap', cell: (user) => h('strong', user.name) },
        { title: 'Mechanisms', cell: (user) => user.credentials.map((each) => `SCRAM-${word(each.mechanism, 'SCRAM_MECHANISM_').toUpperCase()}`).join(', ') },
        {
          title: 'Actions',
          class: 'controls',
          cell: ({ name }) => [
            button('Change password', () => setPassword(name, found.refresh), { 'aria-label': `Change password of ${name}` }),
            dangerButton('Delete', () => remove(name), { 'aria-label': `Delete ${name}` }),
          ],
        },
      ])
    : noMatch('user') || empty('No users', 'Only users with a password are listed, not those with a certificate or a token.'));
  return () => card('Users', loaded(found, (data) => list(data.users.filter((user) => matchesFilter(user.name)))), [
    filterBox('Filter users'),
    button('Create user', () => setPassword(null, found.refresh), { class: 'primary' }),
  ]);
}

/** @param {() => void} onAdded */
function addAcl(onAdded) {
  const values = reactive({ permission: 'allow', user: '', operation: 'read', type: 'topic', name: '', pattern: 'literal', host: '*' });
  const named = () => values.type !== 'cluster';
  const acl = () => ({
    principal: `User:${values.user.trim().replace(/^User:/, '')}`,
    host: values.host.trim(),
    resourceType: constant('ACL_RESOURCE_TYPE_', values.type),
    resourceName: named() ? values.name.trim() : 'kafka-cluster',
    patternType: constant('ACL_PATTERN_TYPE_', named() ? values.pattern : 'literal'),
    operation: constant('ACL_OPERATION_', values.operation),
    permission: constant('ACL_PERMISSION_', values.permission),
  });
  openDialog({
    title: 'Add an ACL',
    content: () => h('div', { class: 'columns' }, [
      input('User', values, 'user', { required: true, placeholder: '* for all' }),
      input('From host', values, 'host', { required: true }),
      select('Permission', values, 'permission', ['allow', 'deny']),
      select('Operation', values, 'operation', OPERATIONS),
      select('Resource', values, 'type', ['topic', 'group', 'transactional-id', 'cluster']),
      named() && select('Match', values, 'pattern', ['literal', 'prefixed']),
      named() && input('Resource name', values, 'name', { required: true, placeholder: '* for all' }),
    ]),
    action: () => 'Add',
    doubts: () => unknownNames(acl()),
    async submit() {
      await call('SecurityService/CreateAcls', { acls: [acl()] });
      onAdded();
      return 'Added the ACL';
    },
  });
}

/** @param {Acl} acl */
function resource(acl) {
  const type = word(acl.resourceType, 'ACL_RESOURCE_TYPE_');
  return type === 'cluster' ? type : `${type} ${acl.patternType.endsWith('PREFIXED') ? 'prefix ' : ''}${acl.resourceName}`;
}

function acls() {
  const found = usePoll(listAcls, 10_000);
  const pagedTable = usePagedTable();
  const remove = (/** @type {Acl} */ acl) => confirmChange({
    title: 'Remove the ACL?',
    text: `It says: ${sentence(acl)}. Its removal applies at once, also to open connections.`,
    action: 'Remove',
    async submit() {
      await call('SecurityService/DeleteAcls', { filters: [acl] });
      found.refresh();
      return 'Removed the ACL';
    },
  });
  /** @param {Acl[]} all */
  const list = (all) => (all.length
    ? pagedTable('ACLs', all, [
        { title: 'Principal', class: 'wrap', cell: (acl) => h('strong', acl.principal) },
        { title: 'Permission', cell: (acl) => badge(permission(acl), permission(acl) === 'allow' ? 'good' : 'bad') },
        { title: 'Operation', cell: operation },
        { title: 'Resource', class: 'wrap', cell: resource },
        { title: 'Host', cell: (acl) => acl.host },
        { title: 'Actions', class: 'controls', cell: (acl) => dangerButton('Remove', () => remove(acl)) },
      ])
    : noMatch('ACL') || empty('No ACLs', 'Where ACLs are enforced, only super users have access without one.'));
  return () => card('ACLs', loaded(found, (data) => [
    !data.enforced && notice('This cluster does not enforce ACLs. `lograft up --secure` starts one that does.', 'warn'),
    list(data.acls.filter((acl) => matchesFilter(`${acl.principal} ${permission(acl)} ${operation(acl)} ${resource(acl)} ${acl.host}`))),
  ]), [filterBox('Filter ACLs'), button('Add ACL', () => addAcl(found.refresh), { class: 'primary' })]);
}

export function accessScreen() {
  const tab = () => (parameter('tab') === 'acls' ? 'acls' : 'users');
  return () => [
    heading('Access', 'Who may log in, and what they may do'),
    tabs('access', {}, ['Users', 'ACLs'], tab()),
    part(tab(), tab() === 'acls' ? acls : users),
  ];
}
