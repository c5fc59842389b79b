import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { choose, click, fill, review, rows, test, times, withCluster } from '../checks.js';
import { Cluster, FIRST_PORT } from '../cluster.js';

const cluster = new Cluster(FIRST_PORT);

withCluster(cluster, '--nodes', '1', '--with', 'sql,connect');

async function type(page, sql) {
  await page.locator('.CodeMirror').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(sql);
}

test('every statement shows its result, and only a real deletion asks first', async ({ page }) => {
  await page.goto(`${cluster.url}#/sql`);
  await type(page, "SELECT 1 AS a; -- drop\nSELECT 2 AS b FROM (VALUES ('x')) AS t (origin) WHERE origin <> 'delete';");
  await click(page, 'Run');
  await expect(rows(page, 'Results')).toHaveText(['1', '2']);
  await review(page, 'sql-results');
  await type(page, 'DROP STREAM IF EXISTS gone DELETE TOPIC;');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('dialog')).toContainText('deletes the topic of gone with all its records. The name of that topic could not be determined. This cannot be undone.');
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Run' })).toBeDisabled();
});

test("a statement that deletes a topic is named, and needs the topic's name", async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await cluster.createTopic('payments', 1);
  await page.goto(`${cluster.url}#/sql`);
  await type(page, "CREATE STREAM s1 (n INT) WITH (kafka_topic = 'payments', value_format = 'JSON'); SHOW STREAMS;");
  await click(page, 'Run');
  await expect(rows(page, 'Results')).toContainText(['payments']);
  await type(page, "SELECT 'drop stream x delete topic' AS a;\ndrop stream /* ; */ `S1` delete topic;");
  await click(page, 'Run');
  await expect(dialog.getByRole('status')).toHaveText(
    '“drop stream /* ; */ `S1` delete topic” deletes the topic payments. All records of payments are deleted, also those in tiered storage. This cannot be undone.');
  await expect(dialog.getByRole('button', { name: 'Run' })).toBeDisabled();
  await fill(dialog, 'Type payments to confirm', 'payments');
  await click(dialog, 'Run');
  await expect(page.getByText(/dropped stream s1 and topic payments/i)).toBeVisible();
});

test('the draft and the settings outlast leaving and reloading', async ({ page }) => {
  const settings = page.getByRole('region', { name: 'Settings in force' });
  await page.goto(`${cluster.url}#/sql?sql=SHOW+STREAMS`);
  await type(page, "SET 'auto.offset.reset'='earliest';");
  await click(page, 'Run');
  await expect(settings).toContainText("SET 'auto.offset.reset' = 'earliest'");
  await type(page, 'SHOW PROPERTIES;');
  await page.getByRole('link', { name: 'Topics' }).click();
  await page.getByRole('link', { name: 'SQL', exact: true }).click();
  await page.reload();
  await expect(page.locator('.CodeMirror-line')).toHaveText(['SHOW PROPERTIES;']);
  await expect(settings).toContainText('earliest');
  await click(page, 'Run');
  await expect(rows(page, 'Results').filter({ hasText: 'auto.offset.reset' })).toContainText('earliest');
  await click(page, 'Restore the defaults');
  await click(page, 'Run');
  await expect(rows(page, 'Results').filter({ hasText: 'auto.offset.reset' })).toContainText('latest');
});

test('open queries leave the browser connections for its other tabs', async ({ page, context }) => {
  await cluster.createTopic('ticks', 1);
  await cluster.publish('ticks', [{ value: '{"n": 1}' }]);
  const url = `${cluster.url}#/sql?sql=${encodeURIComponent('SELECT * FROM ticks EMIT CHANGES')}`;
  for (const tab of await Promise.all(times(4, () => context.newPage()))) {
    await tab.goto(url);
    await click(tab, 'Run');
    await expect(tab.getByRole('button', { name: 'Stop', exact: true })).toBeVisible();
  }
  await page.goto(url);
  await click(page, 'Run');
  await expect(page.getByRole('alert')).toContainText('This browser already runs 4 queries');
  await page.getByRole('link', { name: 'Topics' }).click();
  await expect(page.getByRole('link', { name: 'ticks' })).toBeVisible();
});

test('a connector is created from pasted settings, and its settings and offsets are changed', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const offsets = page.getByRole('region', { name: 'Offsets' });
  const [first, second] = ['first.txt', 'second.txt'].map((name) => join(cluster.home, name));
  [first, second].forEach((file) => writeFileSync(file, ''));
  await cluster.createTopic('lines', 1);
  await cluster.publish('lines', [{ value: 'a' }, { value: 'b' }]);
  await page.goto(`${cluster.url}#/connectors`);
  await click(page, 'Create connector');
  await choose(dialog, 'Class', 'FileStreamSourceConnector');
  await expect(rows(dialog, 'Settings of the class').filter({ hasText: /^batch\.size/ })).toBeVisible();
  await fill(dialog, 'Settings, one per line or as JSON', [
    'name=export', 'connector.class=org.apache.kafka.connect.file.FileStreamSinkConnector', 'topics=lines', `file=${first}`,
    'value.converter=org.apache.kafka.connect.storage.StringConverter', 'db.password=hunter2',
  ].join('\n'));
  await expect(dialog).toContainText('Settings of FileStreamSinkConnector');
  await review(page, 'connector-pasted');
  await click(dialog, 'Validate and create');
  await expect(dialog).toContainText('The class does not declare db.password. Check');
  await click(dialog, 'Validate and create anyway');
  await expect.poll(() => readFileSync(first, 'utf8')).toBe('a\nb\n');

  await page.getByRole('link', { name: 'export' }).click();
  await expect(rows(page, 'Settings').filter({ hasText: 'db.password' })).toContainText('********');
  await click(page, 'Stop');
  await expect(offsets).toContainText('"kafka_offset": 2');
  await review(page, 'connector');
  await click(page, 'Edit settings');
  const text = dialog.getByLabel('Settings, one per line or as JSON');
  const shown = await text.inputValue();
  await text.fill(shown.replace('********', '********x'));
  await click(dialog, 'Validate and save');
  await expect(dialog).toContainText('The value of db.password contains a masked secret');
  await text.fill(shown.replace('first.txt', 'second.txt'));
  await click(dialog, 'Validate and save');
  await expect(rows(page, 'Settings').filter({ hasText: /^file/ })).toContainText('second.txt');
  const stored = await (await fetch(`http://127.0.0.1:${FIRST_PORT + 4}/connectors/export/config`)).json();
  expect(stored['db.password']).toBe('hunter2');

  await click(page, 'Change offsets');
  await click(dialog, 'Change offsets');
  await expect(page.getByText('Nothing was changed')).toBeVisible();
  await click(page, 'Change offsets');
  await fill(dialog, 'Offsets', (await dialog.getByLabel('Offsets').inputValue()).replace('"kafka_offset": 2', '"kafka_offset": 1'));
  await click(dialog, 'Change offsets');
  await click(page, 'Resume');
  await expect.poll(() => readFileSync(second, 'utf8')).toBe('b\n');
  await click(page, 'Stop');
  await click(page, 'Reset offsets');
  await fill(dialog, 'Type export to confirm', 'export');
  await click(dialog, 'Reset offsets');
  await expect(offsets).toContainText('No offsets');
  await click(page, 'Resume');
  await expect.poll(() => readFileSync(second, 'utf8')).toBe('b\na\nb\n');
});
