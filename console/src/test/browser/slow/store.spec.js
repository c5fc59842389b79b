import { readdirSync } from 'node:fs';
import { expect } from '@playwright/test';
import { click, review, rows, test, times, withCluster } from '../checks.js';
import { Cluster, FIRST_PORT } from '../cluster.js';
import { LOGIN, Seaweed } from './seaweed.js';

const store = new Seaweed(FIRST_PORT + 200);
const cluster = new Cluster(FIRST_PORT, LOGIN);

test.beforeAll(() => store.start());
withCluster(cluster, '--nodes', '1');
test.afterAll(() => store.remove());

test('a search and a redrive say why they cannot read while the object store is unreachable, and the search works when it returns', async ({ page, request }) => {
  await cluster.restartWith(...store.nodeOptions, 'remote.upload.interval.ms=2000');
  // A node refuses tiered topics until it has checked the store.
  await expect(() => cluster.createTopic('history', 1, { 'remote.storage.enable': 'true', 'local.retention.ms': '1000', 'segment.ms': '1000', 'errors.deadletterqueue.group.enable': 'true' })).toPass();
  await cluster.publish('history', times(500, (index) => ({ value: `old ${index}` })));
  const firstSegments = () => readdirSync(cluster.home, { recursive: true }).filter((path) => /history.*\/0{20}\.log$/.test(path));
  expect(firstSegments()).toHaveLength(1);
  await expect(async () => {
    await cluster.publish('history', [{ value: 'new' }]);
    expect(firstSegments()).toEqual([]);
  }).toPass();

  await cluster.createTopic('jobs', 1);
  await cluster.publish('jobs', [{ value: 'a' }]);
  await cluster.run(['consume', 'jobs', '--queue', 'mailer', '--max-messages', '1']);
  await cluster.run(['queue', 'config', 'mailer', '--dead-letter-topic', 'history']);

  store.server.kill('SIGSTOP');
  try {
    await page.goto(`${cluster.url}#/topic?name=history&from=earliest`);
    await expect(page.getByText(/partition 0 could not be read: .*(tiered storage|object store)/)).toBeVisible();
    await expect(page.getByText('Some records could not be read')).toBeVisible();
    await review(page, 'store-outage');
    const redrive = await request.post(`${cluster.url}api/v1/queue/redrive?name=mailer&dry-run=true`, { data: {} });
    expect(await redrive.text()).toMatch(/"error".*topic history could not be read for/);
  } finally {
    store.server.kill('SIGCONT');
  }
  await expect(async () => {
    await click(page, 'Search');
    await expect(rows(page, 'Messages').first()).toContainText('old 0', { timeout: 15_000 });
  }).toPass();
});
