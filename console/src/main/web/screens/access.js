import { h, reactive } from '../lib/vue.js';
import { call } from '../common/api.js';
import { confirmChange, openDialog } from '../common/dialog.js';
import { input, select } from '../common/form.js';
import { word } from '../common/format.js';
import { filterBox, matchesFilter, usePagedTable } from '../common/list.js';
import { parameter } from '../common/route.js';
import { part, usePoll } from '../common/state.js';
import { badge, button, card, empty, heading, loaded, notice, tabs } from '../common/ui.js';

/** @import {Acl, User} from '../common/model.js' */

const OPERATIONS = ['read', 'write', 'describe', 'create', 'delete', 'alter', 'describe-configs', 'alter-configs', 'all'];

/** @param {string} prefix @param {string} name */
const constant = (prefix, name) => prefix + name.toUpperCase().replaceAll('-', '_');

/** @param {string | null} existing @param {() => void} onChanged */
function setPassword(existing, onChanged) {
  const values = reactive({ name: existing ?? '', password: '' });
  openDialog({
    title: existing ? `Change the password of ${existing}` : 'Create a user',
    content: () => [
      existing ? h('p', "The user's connections and sessions end.") : input('Name', values, 'name', { required: true }),
      input('Password', values, 'password', { required: true, type: 'password', autocomplete: 'new-password' }),
    ],
    action: () => (existing ? 'Change password' : 'Create'),
    dangerous: () => Boolean(existing),
    async submit() {
      await call('SecurityService/AlterUser', { ...values, mustBeNew: !existing, mustExist: Boolean(existing) });
      onChanged();
      return `Saved the user ${values.name}`;
    },
  });
}

function users() {
  const found = usePoll((signal) => /** @type {Promise<{users: User[]}>} */ (call('SecurityService/ListUsers', {}, signal)), 10_000);
  const pagedTable = usePagedTable();
  const remove = (/** @type {string} */ name) => confirmChange({
    title: 'Delete the user?',
    text: 'Its connections and sessions end. Its ACLs stay.',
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
          class: 'number',
          cell: ({ name }) => [
            button('Change password', () => setPassword(name, found.refresh), { 'aria-label': `Change password of ${name}` }),
            button('Delete', () => remove(name), { 'aria-label': `Delete ${name}` }),
          ],
        },
      ])
    : empty('No users', 'Only users with a password are listed, not those with a certificate or a token.'));
  return () => card('Users', loaded(found, (data) => list(data.users.filter((user) => matchesFilter(user.name)))), [
    filterBox('Filter users'),
    button('Create user', () => setPassword(null, found.refresh), { class: 'primary' }),
  ]);
}

/** @param {() => void} onAdded */
function addAcl(onAdded) {
  const values = reactive({ permission: 'allow', user: '', operation: 'read', type: 'topic', name: '', pattern: 'literal', host: '*' });
  const named = () => values.type !== 'cluster';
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
    async submit() {
      const acl = {
        principal: `User:${values.user.trim().replace(/^User:/, '')}`,
        host: values.host.trim(),
        resourceType: constant('ACL_RESOURCE_TYPE_', values.type),
        resourceName: named() ? values.name.trim() : 'kafka-cluster',
        patternType: constant('ACL_PATTERN_TYPE_', named() ? values.pattern : 'literal'),
        operation: constant('ACL_OPERATION_', values.operation),
        permission: constant('ACL_PERMISSION_', values.permission),
      };
      await call('SecurityService/CreateAcls', { acls: [acl] });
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
  const found = usePoll((signal) => /** @type {Promise<{acls: Acl[], enforced: boolean}>} */ (call('SecurityService/ListAcls', {}, signal)), 10_000);
  const pagedTable = usePagedTable();
  const operation = (/** @type {Acl} */ acl) => word(acl.operation, 'ACL_OPERATION_');
  const permission = (/** @type {Acl} */ acl) => word(acl.permission, 'ACL_PERMISSION_');
  const remove = (/** @type {Acl} */ acl) => confirmChange({
    title: 'Remove the ACL?',
    text: `It says: ${permission(acl)} ${acl.principal} to ${operation(acl)} ${resource(acl)}. The change applies at once.`,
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
        { title: 'Actions', class: 'number', cell: (acl) => button('Remove', () => remove(acl)) },
      ])
    : empty('No ACLs', 'Where ACLs are enforced, only super users have access without one.'));
  return () => card('ACLs', loaded(found, (data) => [
    !data.enforced && notice('This cluster does not enforce ACLs. `lograft up --secure` starts one that does.', 'warn'),
    list(data.acls.filter((acl) => matchesFilter(`${acl.principal} ${resource(acl)}`))),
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
