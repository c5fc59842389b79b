import { generateKeyPairSync, sign } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { choose, click, fill, review, rows, test, withCluster } from './checks.js';
import { Cluster, FIRST_PORT } from './cluster.js';

const PASSWORD = 'pässword: 1';
const ISSUER = 'https://issuer.example';
const issuerKeys = generateKeyPairSync('rsa', { modulusLength: 2_048 });
const cluster = new Cluster(FIRST_PORT + 100);

withCluster(cluster, '--secure');

test.beforeAll(async () => {
  const keys = join(cluster.home, 'jwks.json');
  writeFileSync(keys, JSON.stringify({ keys: [{ ...issuerKeys.publicKey.export({ format: 'jwk' }), kid: 'one', use: 'sig', alg: 'RS256' }] }));
  await cluster.restartWith(`oauth.jwks.url=${pathToFileURL(keys)}`, `oauth.issuer=${ISSUER}`, 'oauth.audience=lograft');
  await cluster.run(['user', 'create', 'ops', '--password-stdin'], `${PASSWORD}\n`);
  await cluster.run(['acl', 'grant', '--user', 'ops', '--cluster', '--topic', '*', '--operation', 'all']);
});

const as = (user) => ({ Authorization: `Basic ${Buffer.from(`${user}:${PASSWORD}`).toString('base64')}` });

function token(user, audience) {
  const encode = (part) => Buffer.from(JSON.stringify(part)).toString('base64url');
  const now = Math.floor(Date.now() / 1_000);
  const signed = `${encode({ alg: 'RS256', kid: 'one' })}.${encode({ sub: user, iss: ISSUER, aud: audience, iat: now, exp: now + 3_600 })}`;
  return `${signed}.${sign('sha256', Buffer.from(signed), issuerKeys.privateKey).toString('base64url')}`;
}

async function logIn(page, user, password = PASSWORD) {
  await fill(page, 'User', user);
  await fill(page, 'Password', password);
  await page.keyboard.press('Enter');
}

// First in its file, so that the console starts long after the node's other ports.
test('a failed login on the client port does not lock the console', async ({ page }) => {
  const wrong = join(cluster.home, 'wrong.properties');
  writeFileSync(wrong, readFileSync(cluster.file('admin.properties'), 'utf8').replace(readFileSync(cluster.file('admin.password'), 'utf8'), 'wrong'));
  await expect(cluster.run(['topic', 'list', '--bootstrap-server', `127.0.0.1:${cluster.basePort}`, '--command-config', wrong])).rejects.toThrow('wrong user name or password');
  await page.goto(cluster.url);
  await logIn(page, 'ops');
  await expect(page.getByText('Logged in as ops')).toBeVisible();
});

test('a token logs in, unless it is for another audience', async ({ page }) => {
  await page.goto(cluster.url);
  await choose(page, 'Log in with', 'OAuth token');
  await fill(page, 'Token', token('ops', 'other'));
  await click(page, 'Log in');
  await expect(page.getByRole('alert')).toContainText(/aud/);
  await fill(page, 'Token', token('ops', 'lograft'));
  await click(page, 'Log in');
  await expect(page.getByText('Logged in as ops')).toBeVisible();
  await expect(page.getByRole('region', { name: 'Health' })).toBeVisible();
});

test('a client certificate logs in without a form', async ({ browser }) => {
  const file = cluster.file('clients/admin.pem');
  const context = await browser.newContext({ clientCertificates: [{ origin: new URL(cluster.url).origin, certPath: file, keyPath: file }] });
  const page = await context.newPage();
  await page.goto(`${cluster.url}#/access`);
  await expect(page.getByText('Logged in as admin')).toBeVisible();
  await expect(rows(page, 'Users').filter({ hasText: 'ops' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Log out' })).toHaveCount(0);
  await context.close();
});

test('an administrator adds a user, who sees only the granted topic and is logged out when deleted', async ({ page, request }) => {
  const get = (user, path) => request.get(`${cluster.url}api/v1/${path}`, { headers: user ? as(user) : {} });
  const post = (user, path, data) => request.post(`${cluster.url}api/v1/${path}`, { headers: as(user), data });
  for (const name of ['orders', 'salaries']) {
    await expect(await post('ops', 'AdminService/CreateTopic', { name, partitions: 3 })).toBeOK();
    await expect(await post('ops', 'MessagingService/Publish', { topic: name, records: [{ value: btoa(`in ${name}`) }] })).toBeOK();
  }
  expect((await get(null, 'overview')).status()).toBe(401);

  const dialog = page.getByRole('dialog');
  await page.goto(`${cluster.url}#/access`);
  await logIn(page, 'ops', 'wrong');
  await expect(page.getByRole('alert')).toContainText('wrong user name or password');
  await review(page, 'login');
  await logIn(page, 'ops');
  await click(page, 'Create user');
  await fill(dialog, 'Name', 'alice');
  await fill(dialog, 'Password', PASSWORD);
  await click(dialog, 'Create');
  await expect(rows(page, 'Users').filter({ hasText: 'alice' })).toBeVisible();
  await review(page, 'users');
  await page.getByRole('link', { name: 'ACLs' }).click();
  await click(page, 'Add ACL');
  await fill(dialog, 'User', 'alice');
  await fill(dialog, 'Resource name', 'orders');
  await click(dialog, 'Add');
  await expect(rows(page, 'ACLs').filter({ hasText: 'User:alice' })).toContainText('topic orders');
  await review(page, 'acls');
  for (const [screen, service] of [['SQL', 'sql'], ['Connectors', 'connect']]) {
    await page.getByRole('link', { name: screen }).click();
    await expect(page.getByText(`lograft up --with ${service}`)).toBeVisible();
  }
  await review(page, 'connectors-not-running');

  const session = await page.evaluate(() => sessionStorage.getItem('lograft.session'));
  await click(page, 'Log out');
  await logIn(page, 'alice');
  expect((await request.get(`${cluster.url}api/v1/session`, { headers: { Authorization: session } })).status()).toBe(401);
  await page.getByRole('link', { name: 'Access' }).click();
  await expect(page.getByText('You do not have access to this')).toBeVisible();
  await page.getByRole('link', { name: 'Topics' }).click();
  await expect(rows(page, 'Topics')).toContainText(['orders']);
  await expect(rows(page, 'Topics')).toHaveCount(1);
  await page.getByRole('link', { name: 'orders' }).click();
  await expect(rows(page, 'Messages')).toContainText(['in orders']);
  for (const path of ['records?topic=salaries', 'topic?name=salaries', 'traffic', 'group?name=payroll']) {
    expect((await get('alice', path)).status(), path).toBe(403);
  }
  expect((await post('alice', 'AdminService/DeleteTopic', { name: 'orders' })).status()).toBe(403);
  expect((await post('alice', 'group/offsets', { group: 'payroll', offsets: [{ topic: 'orders' }] })).status()).toBe(403);
  expect(await (await post('alice', 'MessagingService/Publish', { topic: 'orders', records: [{}] })).text()).toContain('NOT_ALLOWED');

  await expect(await post('ops', 'SecurityService/AlterUser', { name: 'alice', delete: true })).toBeOK();
  await expect(page.getByRole('button', { name: 'Log in' })).toBeVisible();
  await expect(page.getByRole('status')).toContainText(/alice.* was deleted/);
  await review(page, 'login-ended');
});

test('an ACL for unknown names and a user who inherits it get a remark, and ACLs are found by their operation', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await page.goto(`${cluster.url}#/access?tab=acls`);
  await logIn(page, 'ops');
  await click(page, 'Add ACL');
  await fill(dialog, 'User', 'bob');
  await choose(dialog, 'Operation', 'write');
  await fill(dialog, 'Resource name', 'ordres');
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('status')).toContainText(['No user bob has a password', 'No topic that you can see matches ordres']);
  await review(page, 'acl-doubts');
  await click(dialog, 'Add anyway');
  await expect(dialog).toBeHidden();
  await page.getByLabel('Filter ACLs').fill('write');
  await expect(rows(page, 'ACLs')).toHaveText([/User:bob.*write/]);
  await page.getByLabel('Filter ACLs').fill('write nobody');
  await expect(page.getByText('No ACL matches')).toBeVisible();

  await page.getByRole('link', { name: 'Users' }).click();
  await click(page, 'Create user');
  await fill(dialog, 'Name', 'bob');
  await fill(dialog, 'Password', PASSWORD);
  await click(dialog, 'Create');
  await expect(dialog.getByRole('status')).toContainText('allow User:bob to write topic ordres');
  await click(dialog, 'Create anyway');
  await expect(rows(page, 'Users').filter({ hasText: 'bob' })).toBeVisible();
});

test("a redrive needs the user's own right to write", async ({ request }) => {
  const post = (user, path, data = {}) => request.post(`${cluster.url}api/v1/${path}`, { headers: as(user), data });
  const allow = (operation, type, resourceName) => ({
    principal: 'User:carol', host: '*', resourceType: `ACL_RESOURCE_TYPE_${type}`, resourceName,
    patternType: 'ACL_PATTERN_TYPE_LITERAL', operation: `ACL_OPERATION_${operation}`, permission: 'ACL_PERMISSION_ALLOW',
  });
  const headers = Object.entries({ group: 'mailer', topic: 'jobs', partition: '0', offset: '0' }).map(([name, value]) => ({ name: `__dlq.errors.${name}`, value: btoa(value) }));
  await expect(await post('ops', 'AdminService/CreateTopic', { name: 'jobs', partitions: 1 })).toBeOK();
  await cluster.run(['queue', 'config', 'mailer', '--dead-letter-topic', 'dead-jobs']);
  await expect(await post('ops', 'MessagingService/Publish', { topic: 'jobs', records: [{ value: btoa('job') }] })).toBeOK();
  await cluster.run(['consume', 'jobs', '--queue', 'mailer', '--max-messages', '1']);
  await expect(await post('ops', 'MessagingService/Publish', { topic: 'dead-jobs', records: [{ value: btoa('job'), headers }] })).toBeOK();
  await expect(await post('ops', 'SecurityService/AlterUser', { name: 'carol', password: PASSWORD })).toBeOK();
  await expect(await post('ops', 'SecurityService/CreateAcls', { acls: [allow('ALL', 'GROUP', '*'), allow('READ', 'TOPIC', '*'), allow('DESCRIBE_CONFIGS', 'TOPIC', '*')] })).toBeOK();

  expect(await (await post('carol', 'queue/redrive?name=mailer&dry-run=true')).json()).toMatchObject({ returned: 1 });
  expect((await post('carol', 'queue/redrive?name=mailer')).status()).toBe(403);
  await expect(await post('ops', 'SecurityService/CreateAcls', { acls: [allow('WRITE', 'TOPIC', 'jobs')] })).toBeOK();
  await expect.poll(async () => (await post('carol', 'queue/redrive?name=mailer')).json()).toMatchObject({ returned: 1 });
});

// Last in its file, because it deletes ops.
test('the last administrator cannot delete itself', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const remove = async (name) => {
    await click(page, `Delete ${name}`);
    await fill(dialog, `Type ${name} to confirm`, name);
    await click(dialog, 'Delete');
  };
  await page.goto(`${cluster.url}#/access`);
  await logIn(page, 'admin', readFileSync(cluster.file('admin.password'), 'utf8'));
  await remove('ops');
  await expect(page.getByText('Deleted the user ops')).toBeVisible();
  await remove('admin');
  await expect(dialog.getByRole('alert')).toContainText('create another administrator first');
  await expect(dialog).toContainText('This is your own login');
  await page.reload();
  await expect(rows(page, 'Users').filter({ hasText: 'admin' })).toBeVisible();
});
