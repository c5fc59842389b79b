import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from '@playwright/test';
import { click, fill, review, rows, test, withCluster } from './checks.js';
import { Cluster, FIRST_PORT, ROOT } from './cluster.js';

const HTML = '<img src=x onerror=alert(1)><script>alert(2)</script>';
const cluster = new Cluster(FIRST_PORT);

withCluster(cluster, '--with', 'sql,connect', '--tiered');

test.beforeAll(async () => {
  await cluster.run(['topic', 'create', 'flights', '--partitions', '12', '--config', 'remote.storage.enable=true']);
  await cluster.run(['produce', 'flights'], readFileSync(join(ROOT, 'testdata/flights.jsonl')));
});

test('a topic is created, written, tailed, configured and deleted, and HTML stays text', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await page.goto(`${cluster.url}#/topics`);
  await click(page, 'Create topic');
  await fill(dialog, 'Name', 'no spaces');
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('alert')).toContainText('no spaces');
  await review(page, 'topic-create');
  await fill(dialog, 'Name', 'orders');
  await fill(dialog, 'Partitions', '3');
  await click(dialog, 'Create');
  await expect(page.getByText('No records')).toBeVisible();

  await page.getByLabel('Start', { exact: true }).selectOption('Live tail');
  await click(page, 'Start tail');
  await expect(page.getByText('Waiting for new records')).toBeVisible();
  await click(page, 'Produce record');
  await fill(dialog, 'Key', HTML);
  await fill(dialog, 'Value', `{"id":12345678901234567890,"note":"${HTML}"}`);
  await click(dialog, 'Produce');
  await expect(rows(page, 'Messages')).toContainText([HTML]);
  await cluster.run(['produce', 'orders'], Buffer.from([0xde, 0xad, 0xbe, 0xef, 0x0a]));
  await expect(rows(page, 'Messages')).toContainText(['de ad be ef', HTML]);
  await rows(page, 'Messages').last().getByRole('button').click();
  await expect(page.locator('pre.JSON')).toHaveText(`{\n  "id": 12345678901234567890,\n  "note": "${HTML}"\n}`);
  await expect(page.locator('main img, main script')).toHaveCount(0);
  await review(page, 'tail');

  await page.getByRole('link', { name: 'Settings' }).click();
  await click(page, 'Edit retention.ms');
  await fill(dialog, 'Value', '3600000');
  await fill(dialog, 'Type orders to confirm', 'orders');
  await click(dialog, 'Save');
  await expect(rows(page, 'Settings').filter({ hasText: /^retention\.ms/ })).toContainText('3600000');
  await review(page, 'settings');

  await click(page, 'Delete topic');
  await expect(dialog.getByRole('button', { name: 'Delete' })).toBeDisabled();
  await fill(dialog, 'Type orders to confirm', 'orders');
  await click(dialog, 'Delete');
  await expect(page.getByRole('link', { name: 'flights' })).toBeVisible();
  await expect(page.getByRole('link', { name: 'orders' })).toHaveCount(0);
  await review(page, 'topics');
});

test('records are decoded, and two versions of their schema are compared', async ({ page }) => {
  const fields = [{ name: 'note', type: 'string', doc: HTML }];
  const register = async () => {
    const file = join(cluster.home, 'note.avsc');
    writeFileSync(file, JSON.stringify({ type: 'record', name: 'Note', fields }));
    await cluster.run(['schema', 'register', 'notes-value', file]);
  };
  await cluster.run(['topic', 'create', 'notes', '--partitions', '1']);
  await register();
  await cluster.run(['produce', 'notes', '--schema', 'notes-value'], `{"note":"${HTML}"}\n`);
  await cluster.run(['produce', 'notes'], Buffer.from([0, 0, 0, 0, 99, 1, 0x0a]));
  fields.push({ name: 'stars', type: 'int', default: 0 });
  await register();

  await page.goto(`${cluster.url}#/topic?name=notes&from=earliest`);
  await expect(rows(page, 'Messages')).toContainText([`{"note":"${HTML}"}`, '00 00 00 00 63 01']);
  await rows(page, 'Messages').last().getByRole('button').click();
  await expect(page.getByText(/^Not decoded: .*99/)).toBeVisible();
  await rows(page, 'Messages').first().getByRole('button').click();
  await expect(page.locator('pre.JSON')).toHaveText(`{\n  "note": "${HTML}"\n}`);
  await review(page, 'decoded');

  await page.getByRole('link', { name: 'Schemas' }).click();
  await page.getByRole('link', { name: 'notes-value' }).click();
  await page.getByRole('link', { name: 'Compare with 2' }).click();
  await expect(page.locator('ins')).toContainText(['"stars"', '"int"', '"default": 0']);
  await expect(page.locator('del, main img, main script')).toHaveCount(0);
  await review(page, 'schema-diff');
});

test('a link holds a search', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto(`${cluster.url}#/topic?name=flights&from=earliest&filter=SFO`);
  await expect(rows(page, 'Messages')).toHaveCount(100);
  await expect(rows(page, 'Messages').filter({ hasText: 'SFO' })).toHaveCount(100);
  await rows(page, 'Messages').first().getByRole('button').click();
  await review(page, 'messages-dark');
  await page.getByRole('link', { name: 'Partitions' }).click();
  await expect(rows(page, 'Partitions')).toHaveCount(12);
  await review(page, 'partitions-dark');
  await page.getByRole('link', { name: 'Storage' }).click();
  await expect(rows(page, 'Storage').filter({ hasText: /\d s/ })).toHaveCount(12);
  await review(page, 'storage-dark');
});

test('a group is reset after a preview, and its lag is explained as on the command line', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await cluster.run(['consume', 'flights', '--group', `radar/${HTML}`, '--exit-at-end', '--format', '%o\\n']);
  await page.goto(`${cluster.url}#/groups`);
  await expect(page.getByRole('link', { name: `radar/${HTML}` })).toBeVisible();
  await review(page, 'groups');
  await page.getByRole('link', { name: `radar/${HTML}` }).click();
  await expect(page.getByText('The group keeps up')).toBeVisible();
  await click(page, 'Reset offsets');
  await click(dialog, 'Preview');
  await expect(dialog).toContainText('will have 20,000 records to read');
  await review(page, 'group-reset');
  expect((await cluster.json('group', 'diagnose', `radar/${HTML}`)).causes).toEqual([]);
  await click(dialog, 'Apply reset');
  await expect(page.getByText('no-members')).toBeVisible();
  const { causes } = await cluster.json('group', 'diagnose', `radar/${HTML}`);
  expect(causes).toEqual([{ cause: 'no-members', evidence: expect.stringContaining('20,000 records') }]);
  await expect(page.getByRole('region', { name: 'Why it lags' })).toContainText(causes[0].evidence);
  await review(page, 'group');
});

test('a queue shows its waiting, in-flight and dead records', async ({ page }) => {
  await cluster.run(['topic', 'create', 'jobs', '--partitions', '1']);
  await cluster.run(['produce', 'jobs'], 'a\nb\nc\n');
  await cluster.run(['consume', 'jobs', '--queue', 'mailer', '--max-messages', '1']);
  await page.goto(`${cluster.url}#/groups`);
  await page.getByRole('link', { name: 'mailer' }).click();
  await expect(rows(page, 'Partitions').getByRole('cell')).toHaveText(['jobs', '0', '1', '2', '0', '0', '0', '0', '0']);
  await review(page, 'queue');
});

test('dead letters are inspected and redriven once, and a reset says that it repeats accepted records', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await cluster.run(['queue', 'config', 'example-workers', '--dead-letter-topic', 'dead-jobs']);
  await cluster.example('WorkInQueue');
  await page.goto(`${cluster.url}#/group?name=example-workers`);
  await expect(page.getByRole('columnheader', { name: /^(Dead-lettered|Discarded)$/ })).toHaveCount(2);
  await expect(rows(page, 'Partitions').getByRole('cell')).toHaveText(['example-jobs', '0', '3', '0', '0', '0', '0', '1', '0']);
  await click(page, 'Reset offsets');
  await click(dialog, 'Preview');
  await expect(dialog).toContainText('even those that workers have accepted');
  await click(dialog, 'Cancel');

  await page.getByRole('link', { name: 'Dead letters' }).click();
  await expect(rows(page, 'Messages')).toHaveText([/example-workers.*example-jobs-0 at 1.*broken/]);
  await review(page, 'dead-letters');
  await click(page, 'Redrive');
  await click(dialog, 'Preview');
  await expect(dialog).toContainText('This appends 1 dead letter');
  await review(page, 'redrive');
  let hold;
  const held = new Promise((resolve) => (hold = resolve));
  await page.route(/queue\/redrive/, (route) => hold(route), { times: 1 });
  await click(dialog, 'Redrive');
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeDisabled();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await (await held).abort();
  await expect(dialog).toContainText('This node is not responding');
  await click(dialog, 'Preview');
  await click(dialog, 'Redrive');
  await expect(page.getByText('The last redrive returned 1 dead letter')).toBeVisible();
  await click(page, 'Redrive');
  await click(dialog, 'Preview');
  await expect(dialog).toContainText('No dead letter waits');
  await page.goto(`${cluster.url}#/topic?name=example-jobs&from=earliest`);
  await expect(rows(page, 'Messages')).toContainText(['easy', 'broken', 'flaky', 'broken']);
});

test('a SQL result names the zone of its timestamps', async ({ page }) => {
  await page.goto(`${cluster.url}#/sql?sql=${encodeURIComponent('SELECT FROM_UNIXTIME(1000) AS moment, 1 AS n')}`);
  await click(page, 'Run');
  await expect(rows(page, 'Results')).toContainText(['1970-01-01T00:00:01']);
  await expect(page.getByRole('columnheader')).toContainText(['moment (UTC)', 'n']);
});

test('a query streams its rows, and is terminated from the list', async ({ page }) => {
  await page.goto(`${cluster.url}#/sql?sql=${encodeURIComponent('SELECT COUNT(*) AS n FROM flights')}`);
  await click(page, 'Run');
  await expect(rows(page, 'Results')).toHaveText(['20000']);
  await page.locator('.CodeMirror').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText("SET 'auto.offset.reset' = 'earliest';\nSELECT * FROM flights WHERE delay > 300 EMIT CHANGES;");
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('columnheader', { name: 'delay' })).toBeVisible();
  await expect(rows(page, 'Results').first()).toBeVisible();
  await expect(rows(page, 'Running queries')).toContainText(['EMIT CHANGES']);
  await review(page, 'sql');
  await page.getByRole('button', { name: 'Terminate' }).scrollIntoViewIfNeeded();
  await review(page, 'sql-queries');
  await click(page, 'Terminate');
  await click(page.getByRole('dialog'), 'Terminate');
  await expect(page.getByText('No queries are running')).toBeVisible();
});

test('a connector is validated, shows the root cause of its failure, and is restarted', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const file = join(cluster.home, 'missing', 'api.key=hunter2');
  await page.goto(`${cluster.url}#/connectors`);
  await click(page, 'Create connector');
  await fill(dialog, 'Name', 'export');
  await dialog.getByLabel('Class', { exact: true }).selectOption('FileStreamSinkConnector');
  await click(dialog, 'Validate and create');
  await expect(dialog).toContainText('topics.regex');
  await review(page, 'connector-create');
  await fill(dialog, 'Settings, one per line or as JSON', `topics=flights\nfile=${file}\nvalue.converter=org.apache.kafka.connect.storage.StringConverter`);
  await click(dialog, 'Validate and create');
  await expect(rows(page, 'Connectors')).toContainText([/failed.*NoSuchFileException.*api\.key=\*{8}/]);
  await review(page, 'connectors');
  mkdirSync(dirname(file));
  await click(page, 'Restart export');
  await click(dialog, 'Restart');
  await expect(rows(page, 'Connectors')).toContainText([/running1 of 1/]);
});

test('a link is created, paused, promoted and deleted', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const source = new Cluster(FIRST_PORT + 100);
  try {
    await source.up('--nodes', '1');
    await source.run(['topic', 'create', 'mirrored']);
    await page.goto(`${cluster.url}#/links`);
    await click(page, 'Create link');
    await fill(dialog, 'Name', 'old');
    await fill(dialog, 'Brokers of the source', `127.0.0.1:${source.basePort}`);
    await click(dialog, 'Create');
    await rows(page, 'Links').getByRole('link', { name: 'old' }).click();
    await expect(rows(page, 'Topics')).toContainText([/mirrored.*mirroring/]);
    await review(page, 'link');
    await click(page, 'Pause');
    await click(page, 'Resume');
    await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
    await click(page, 'Promote');
    await click(dialog, 'Promote');
    await expect(rows(page, 'Topics')).toContainText([/mirrored.*promoted/]);
    await click(page, 'Delete');
    await click(dialog, 'Delete');
    await expect(page.getByText('No links yet')).toBeVisible();
  } finally {
    await source.wipe();
  }
});

test('a killed node goes and returns', async ({ page }) => {
  const health = page.getByRole('region', { name: 'Health' });
  await page.setViewportSize({ width: 1360, height: 1240 });
  await page.goto(cluster.url);
  const load = cluster.start(['perf', 'produce', 'flights', '--throughput', '500', '--num-records', '1000000']);
  try {
    await expect(health).toContainText('The cluster is healthy');
    await expect(page.getByRole('region', { name: 'Records per second' })).toContainText(/Produced ([1-9]\d\d|[\d.]+K)/);
    await review(page, 'overview');
    await cluster.kill(3);
    await expect(health).toContainText('The cluster is degraded');
    await expect(page.getByRole('img', { name: 'Partitions on broker 3: 0 leaders' })).toBeVisible();
    await expect(rows(page, 'Brokers').last()).toContainText('out of service');
    await click(page, 'Dark theme');
    await review(page, 'overview-failover-dark');
    await cluster.up();
    await expect(health).toContainText('The cluster is healthy');
    await expect(rows(page, 'Brokers').last()).toContainText('in service');
  } finally {
    load.kill();
  }
});
