import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { click, fill, review, rows, test, withCluster } from '../checks.js';
import { Cluster, FIRST_PORT } from '../cluster.js';

const cluster = new Cluster(FIRST_PORT);
const source = new Cluster(FIRST_PORT + 100);
const PROPERTIES = 'Client properties, one per line';

withCluster(cluster, '--nodes', '1');
withCluster(source, '--nodes', '1', '--secure');

test("a link takes a pasted CA, its pattern is edited, and its errors name the screen's fields", async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const ca = readFileSync(source.file('ca.pem'), 'utf8').trim();
  const login = 'security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\n'
    + `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="admin" password="${readFileSync(source.file('admin.password'), 'utf8')}";`;
  await source.run(['topic', 'create', 'orders']);
  await page.goto(`${cluster.url}#/links`);
  await click(page, 'Create link');
  await fill(dialog, 'Name', 'self');
  await fill(dialog, 'Brokers of the source', `127.0.0.1:${cluster.basePort}`);
  await click(dialog, 'Create');
  await expect(dialog.getByRole('alert')).toContainText("give the other cluster's address with “Brokers of the source”");
  await click(dialog, 'Cancel');

  const inProperties = (pem) => ['', `${login}\nssl.truststore.type=PEM\nssl.truststore.certificates=${pem}`];
  const pastes = { field: [ca, login], lines: inProperties(ca), escaped: inProperties(ca.replaceAll('\n', '\\n')), continued: inProperties(ca.replaceAll('\n', ' \\\n')) };
  for (const [name, [pem, properties]] of Object.entries(pastes)) {
    await click(page, 'Create link');
    await fill(dialog, 'Name', name);
    await fill(dialog, 'Brokers of the source', `127.0.0.1:${source.basePort}`);
    await fill(dialog, 'Topics, as a pattern', 'ordres');
    await fill(dialog, "The source's CA, as PEM", pem);
    await fill(dialog, PROPERTIES, properties);
    await click(dialog, 'Create');
    await expect(rows(page, 'Links').filter({ hasText: name })).toContainText(/ordres(copies nothing|has problems)/);
  }

  await page.getByRole('link', { name: 'field' }).click();
  await click(page, 'Edit');
  await fill(dialog, 'Topics, as a pattern', 'ord.*');
  await review(page, 'link-edit');
  await click(dialog, 'Save');
  await expect(page.getByRole('definition').first()).toHaveText('ord.*');
  await expect(rows(page, 'Topics').getByRole('cell').nth(2)).toHaveText('0');
  await click(page, 'Pause');
  await expect(rows(page, 'Topics').getByRole('cell')).toContainText(['orders', 'paused', 'unknown']);
  await click(page, 'Force');
  await expect(dialog).toContainText('It is unknown how far the copy is behind');
  await review(page, 'link-force');
  await click(dialog, 'Cancel');

  await click(page, 'Delete');
  await expect(dialog).toContainText('The link still mirrors orders.');
  await click(dialog, 'Delete');
  await expect(dialog.getByRole('alert')).toContainText('or delete them with “Also delete the mirrored topics”');
  await dialog.getByLabel('Also delete the mirrored topics').check();
  await expect(dialog).toContainText('This cluster also loses 1 mirrored topic with all records.');
  await expect(dialog.getByRole('button', { name: 'Delete' })).toBeDisabled();
  await fill(dialog, 'Type field to confirm', 'field');
  await click(dialog, 'Delete');
  await expect(page.getByText('Deleted link field')).toBeVisible();
  await page.goto(`${cluster.url}#/topic?name=orders`);
  await expect(page.getByText('This topic does not exist')).toBeVisible();
});
