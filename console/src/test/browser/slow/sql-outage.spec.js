import { expect } from '@playwright/test';
import { click, review, rows, test, times, withCluster } from '../checks.js';
import { Cluster, FIRST_PORT } from '../cluster.js';

const cluster = new Cluster(FIRST_PORT);

withCluster(cluster, '--with', 'sql');

test('a query names the partition without a leader, and is not green while its node is frozen', async ({ page, request }) => {
  const results = page.getByRole('region', { name: 'Results' });
  await cluster.createTopic('solo', 3, {}, 1);
  await cluster.publish('solo', times(3, (partition) => ({ value: '{"n": 1}', partition })));
  const { partitions } = await (await request.get(`${cluster.url}api/v1/topic?name=solo`)).json();
  await page.goto(`${cluster.url}#/sql?sql=${encodeURIComponent('SELECT * FROM solo EMIT CHANGES')}`);
  await click(page, 'Run');
  await expect(results.locator('.badge.good')).toHaveText('live');
  await expect(rows(page, 'Running queries').getByRole('cell')).toHaveText([/./, 'PUSH', 'RUNNING', '', 'not counted', 'not counted', 'not counted', '', /solo/, 'Terminate']);
  await cluster.kill(3);
  await expect(results).toContainText(`These partitions have no leader: solo-${partitions.find(({ leader }) => leader === 3).partition}.`);
  await expect(results.locator('.badge')).toHaveText('may be waiting');
  await review(page, 'sql-offline');
  await cluster.whileFrozen(1, () => expect(results.locator('.badge')).toHaveText('state unknown'));
});
