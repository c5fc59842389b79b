import { expect } from '@playwright/test';
import { review, rows, test, times, withCluster } from '../checks.js';
import { Cluster, FIRST_PORT } from '../cluster.js';

const cluster = new Cluster(FIRST_PORT);
const health = (page) => page.getByRole('region', { name: 'Health' });

withCluster(cluster);

// Every node has the only replica of one partition.
test.beforeAll(async () => {
  await cluster.createTopic('solo', 3, {}, 1);
  await cluster.publish('solo', times(30, (index) => ({ value: `v${index}`, partition: index % 3 })));
  await cluster.post('group/offsets', { group: 'readers', offsets: times(3, (partition) => ({ topic: 'solo', partition })) });
});

test.beforeEach(() => cluster.up());

test('a partition without a leader is unknown in searches, counts, sizes and lags', async ({ page, request }) => {
  const { partitions } = await (await request.get(`${cluster.url}api/v1/topic?name=solo`)).json();
  const { partition } = partitions.find(({ leader }) => leader === 3);
  await page.goto(`${cluster.url}#/topic?name=solo&tab=storage`);
  await expect(page.getByText('at most 30 records')).toBeVisible();
  await expect(page.getByRole('definition')).toHaveText([/^[\d.]+ \w*B$/, 'not tiered']);
  await cluster.kill(3);
  await expect(rows(page, 'Storage').nth(partition)).toContainText(/unknown.*offline/);
  await expect(page.getByRole('definition').first()).toHaveText(/^at least [\d.]+ \w*B$/);
  await expect(page.getByText('an unknown number of records')).toBeVisible();
  await review(page, 'storage-offline');

  await page.goto(`${cluster.url}#/topic?name=solo&partition=${partition}`);
  await expect(page.getByText(`partition ${partition} could not be read: there is no leader`)).toBeVisible();
  await expect(page.getByText('Some records could not be read')).toBeVisible();
  await page.goto(`${cluster.url}#/groups`);
  await expect(rows(page, 'Groups')).toContainText(['at least 20']);
  await page.getByRole('link', { name: 'readers' }).click();
  await expect(page.getByText('lag of at least 20 records').first()).toBeVisible();
});

test("a killed node's overview withdraws its verdict, and leads to another node", async ({ page }) => {
  await page.goto(cluster.url);
  await expect(health(page)).toContainText(/The cluster is \w+/);
  await cluster.kill(1);
  await expect(health(page)).toContainText("The cluster's health is unknown");
  await expect(page.getByText(/Out of date: this is the state of \d\d:\d\d:\d\d UTC, \d+ s ago/)).toBeVisible();
  await expect(page.getByRole('definition').first()).toHaveText('unknown');
  await expect(rows(page, 'Brokers').filter({ hasText: 'in service' })).toHaveCount(0);
  await expect(health(page)).toContainText(`Node 3 at 127.0.0.1:${FIRST_PORT + 20}`);
  await review(page, 'overview-dead-node');
  await page.getByRole('link', { name: `Try port ${FIRST_PORT + 13} (a guess)` }).click();
  await expect(page.getByText(/^Node 2 · version/)).toBeVisible();
});

test("affected partitions name the users' topics before internal ones", async ({ page }) => {
  await cluster.createTopic('zebras', 1, {}, 3);
  await page.goto(cluster.url);
  await cluster.kill(3);
  await expect(health(page).getByRole('listitem').filter({ hasText: 'replicas that are missing or behind' })).toContainText('(zebras-0, __consumer_offsets-');
});

test('the last of three nodes calls no broker in service', async ({ page }) => {
  await page.goto(cluster.url);
  await cluster.kill(2, 3);
  await expect(health(page)).toContainText('The cluster is critical');
  await expect(rows(page, 'Brokers').getByRole('cell', { name: 'unknown' })).toHaveCount(6);
  await expect(page.getByRole('definition').first()).toHaveText('unknown');
  await expect(page.getByRole('img', { name: 'Partitions on broker 2: leaders unknown' })).toBeVisible();
  await review(page, 'overview-no-quorum');
});
