import { expect } from '@playwright/test';
import { click, fill, review, rows, seriousViolations, test } from './checks.js';
import { Cluster } from './cluster.js';

const PASSWORD = 'pässword: 1';
let cluster;

test.beforeAll(async () => {
  cluster = new Cluster(10_700);
  await cluster.up('--secure');
  await cluster.run(['user', 'create', 'ops', '--password-stdin'], `${PASSWORD}\n`);
  await cluster.run(['acl', 'grant', '--user', 'ops', '--cluster', '--topic', '*', '--operation', 'all']);
});

test.afterAll(async () => {
  await cluster.wipe();
  expect(seriousViolations.splice(0)).toEqual([]);
});

async function logIn(page, user, password = PASSWORD) {
  await fill(page, 'User', user);
  await fill(page, 'Password', password);
  await page.keyboard.press('Enter');
}

test('an administrator adds a user, who sees only the granted topic and is logged out when deleted', async ({ page, request }) => {
  const as = (user) => ({ Authorization: `Basic ${Buffer.from(`${user}:${PASSWORD}`).toString('base64')}` });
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
});
