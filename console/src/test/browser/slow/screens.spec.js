// What needs only one node.
import { expect } from '@playwright/test';
import { choose, click, fill, review, rows, test, times, withCluster } from '../checks.js';
import { Cluster, FIRST_PORT } from '../cluster.js';

const cluster = new Cluster(FIRST_PORT);
const column = (page, index) => rows(page, 'Messages').locator(`td:nth-child(${index})`);
const offsets = (page) => column(page, 3);
const values = (page) => column(page, 5);

withCluster(cluster, '--nodes', '1', '--tiered');

// Compaction runs beside the first tests.
test.beforeAll(async () => {
  await cluster.createTopic('compacted', 1, { 'cleanup.policy': 'compact', 'max.compaction.lag.ms': '1000' });
  await cluster.publish('compacted', times(20_000, (index) => ({ key: `k${index % 221}`, value: `v${index}` })));
});

test('pages hold every record once, in both directions, and the address holds the open record', async ({ page }) => {
  await cluster.createTopic('paged', 3);
  await cluster.publish('paged', times(250, (index) => ({ value: `v${index}`, partition: index % 3, timestampMs: Date.now() - ((index * 37) % 101) * 1_000 })));
  for (const from of ['earliest', 'newest']) {
    await page.goto(`${cluster.url}#/topic?name=paged&from=${from}`);
    const seen = [];
    for (const length of [100, 100, 50]) {
      await expect(values(page)).toHaveCount(length);
      seen.push(...(await values(page).allTextContents()));
      if (length === 100) await click(page, 'Next page');
    }
    expect(seen.toSorted()).toEqual(times(250, (index) => `v${index}`).sort());
    await expect(page.getByRole('button', { name: 'Next page' })).toBeDisabled();
  }
  await click(page, 'Previous page');
  await expect(values(page)).toHaveCount(100);
  const value = await values(page).first().textContent();
  await rows(page, 'Messages').first().getByRole('button').click();
  await page.reload();
  await expect(page.locator('pre.text')).toHaveText(value);
  await review(page, 'messages-paged');

  await page.goto(`${cluster.url}#/topic?name=paged&from=offset&at=7`);
  await expect(values(page).first()).toHaveText('v21');
  expect((await values(page).allTextContents()).slice(0, 3)).toEqual(['v21', 'v22', 'v23']);
});

test('a search ignores case and JSON spacing, says where it stopped, and continues', async ({ page }) => {
  await cluster.createTopic('haystack', 1);
  await cluster.run(['produce', 'haystack'], `${'hay\n'.repeat(150_000)}{"City" : "Zürich"}\n`);
  await page.goto(`${cluster.url}#/topic?name=haystack&from=earliest&filter=${encodeURIComponent('"city":"ZÜRICH"')}`);
  await expect(page.getByText(/The search stopped after 100,000 records, with [\d,]+ offsets to go/)).toBeVisible();
  await expect(page.getByText('No match so far')).toBeVisible();
  await review(page, 'search-stopped');
  await click(page, 'Continue the search');
  await expect(offsets(page)).toHaveText(['150000']);
  await page.goto(`${cluster.url}#/topic?name=haystack&from=offset&at=149000&filter=needle`);
  await expect(page.getByText('No record matches')).toBeVisible();
});

test('a search selects by key prefix and header, and pages through several topics', async ({ page }) => {
  const nowMs = Date.now();
  for (const [place, topic] of ['left', 'right'].entries()) {
    await cluster.createTopic(topic, 1);
    const lines = times(240, (index) => JSON.stringify({
      key: `${index % 2 ? 'us' : 'eu'}-${index}`, value: `${topic}${index}`, timestamp: nowMs + 2 * index + place, headers: [{ key: 'type', value: index % 4 ? 'other' : 'paid' }],
    }));
    await cluster.run(['produce', topic, '--format', 'json-each-row'], `${lines.join('\n')}\n`);
  }
  const both = (first, count) => times(count, (index) => 4 * (first + index)).flatMap((index) => [`left${index}`, `right${index}`]);
  await page.goto(`${cluster.url}#/topic?name=left&from=earliest`);
  await fill(page, 'Key prefix', 'eu-');
  await fill(page, 'Header', 'type=paid');
  await fill(page, 'Also in', 'right');
  await click(page, 'Search');
  await expect(column(page, 6)).toHaveText(both(0, 50));
  await click(page, 'Next page');
  await expect(column(page, 6)).toHaveText(both(50, 10));
  await rows(page, 'Messages').last().getByRole('button').click();
  await page.reload();
  await expect(page.locator('pre.text').nth(1)).toHaveText('right236');
  await review(page, 'messages-selected');
  await fill(page, 'Key prefix', 'us-');
  await click(page, 'Search');
  await expect(page.getByText('No record matches')).toBeVisible();
});

test('headers are produced as typed', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await cluster.createTopic('tagged', 1);
  await page.goto(`${cluster.url}#/topic?name=tagged`);
  await click(page, 'Produce record');
  await fill(dialog, 'Headers, one per line', '#tag=red\nsp=  padded  ');
  await click(dialog, 'Produce');
  await rows(page, 'Messages').getByRole('button').click();
  await expect(page.getByRole('heading', { name: /^Header/ })).toHaveText(['Header #tag text', 'Header sp text']);
  expect(await page.locator('pre.text').allTextContents()).toEqual(['red', '  padded  ']);
});

test('a record is produced once and under a condition, and is then found by its key', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const produce = async (value, id) => {
    await click(page, 'Produce record');
    await fill(dialog, 'Key', 'alice');
    await fill(dialog, 'Value', value);
    await fill(dialog, 'Message ID', id);
    await fill(dialog, 'Expected last offset', '-1');
    await click(dialog, 'Produce');
  };
  await cluster.createTopic('accounts', 1, { 'key.index.enable': 'true' });
  await page.goto(`${cluster.url}#/topic?name=accounts`);
  await produce('<b>opened</b>', 'first');
  await expect(page.getByText('Produced to partition 0 at offset 0', { exact: true })).toBeVisible();
  await produce('<b>opened</b>', 'first');
  await expect(page.getByText('Already produced to partition 0 at offset 0')).toBeVisible();
  await produce('opened again', 'second');
  await expect(dialog.getByText("the key's last record is at offset 0")).toBeVisible();
  await click(dialog, 'Cancel');

  await page.getByRole('link', { name: 'Lookup' }).click();
  await fill(page, 'Key', 'alice');
  await click(page, 'Look up');
  await expect(rows(page, 'Records of the key')).toHaveText([/<b>opened<\/b>/]);
  await review(page, 'lookup');
  await fill(page, 'Key', 'bob');
  await click(page, 'Look up');
  await expect(page.getByText('The key has no committed record')).toBeVisible();
});

test('eight tabs tail a topic, and a ninth still works', async ({ page, context }) => {
  test.slow();
  await cluster.createTopic('live', 1);
  const tabs = await Promise.all(times(8, () => context.newPage()));
  for (const tab of tabs) {
    await tab.goto(`${cluster.url}#/topic?name=live&from=tail`);
    await expect(tab.getByText('Waiting for new records')).toBeVisible();
  }
  await page.goto(`${cluster.url}#/topic?name=live`);
  await click(page, 'Produce record');
  await fill(page.getByRole('dialog'), 'Value', 'for all');
  await click(page.getByRole('dialog'), 'Produce');
  for (const tab of tabs) await expect(values(tab)).toHaveText(['for all']);
});

test('a tail is not live while its node is frozen', async ({ page }) => {
  const live = page.getByText('live', { exact: true });
  await cluster.createTopic('frozen', 1);
  await page.goto(`${cluster.url}#/topic?name=frozen&from=tail`);
  await expect(live).toBeVisible();
  await cluster.whileFrozen(1, async () => {
    await expect(page.getByText(/Out of date: this is the state of \d\d:\d\d:\d\d UTC, \d+ s ago/)).toBeVisible();
    await expect(page.getByText('Waiting for the node to respond')).toBeVisible();
    await expect(live).toHaveCount(0);
  });
  await expect(live).toBeVisible();
  await expect(page.getByText('Out of date')).toHaveCount(0);
});

test('a tail continues at the start of a topic that was created again, and a search does not', async ({ page, context }) => {
  await cluster.createTopic('reborn', 1);
  await cluster.publish('reborn', times(101, () => ({ value: 'old' })));
  const search = await context.newPage();
  await search.goto(`${cluster.url}#/topic?name=reborn&from=earliest`);
  await expect(values(search)).toHaveCount(100);
  await page.goto(`${cluster.url}#/topic?name=reborn&from=tail`);
  await expect(page.getByText('live', { exact: true })).toBeVisible();
  await cluster.publish('reborn', [{ value: 'last' }]);
  await expect(values(page)).toHaveText(['last']);
  // Neither screen may happen to see the moment without a topic, which would restart it.
  await context.route(/api\/v1\/topic\?/, (route) => route.abort());
  await cluster.post('AdminService/DeleteTopic', { name: 'reborn' });
  await cluster.createTopic('reborn', 1);
  await cluster.publish('reborn', times(3, (index) => ({ value: `new${index}` })));
  await expect(values(page)).toHaveText(['new2', 'new1', 'new0']);
  await expect(page.getByText('The topic was deleted and created again')).toBeVisible();
  await click(search, 'Next page');
  await expect(search.getByRole('alert')).toContainText('was deleted and created again since the previous page');
});

test('a search says that it does not decode records', async ({ page }) => {
  const text = JSON.stringify({ type: 'record', name: 'Id', fields: [{ name: 'id', type: 'int' }] });
  await cluster.createTopic('encoded', 1);
  await cluster.post('SchemaService/RegisterSchema', { subject: 'encoded-value', schema: { type: 'SCHEMA_TYPE_AVRO', text } });
  await cluster.run(['produce', 'encoded', '--schema', 'encoded-value'], '{"id":424242}\n');
  await cluster.publish('encoded', [{ value: 'plain text' }]);
  await page.goto(`${cluster.url}#/topic?name=encoded&filter=424242`);
  await expect(page.getByText('No match in the stored bytes')).toBeVisible();
  await expect(page.getByText('1 record without a match may be encoded with a schema')).toBeVisible();
  await fill(page, 'Contains', '');
  await click(page, 'Search');
  await expect(values(page)).toHaveText(['plain text', '{"id":424242}']);
  await expect(page.getByText('may be encoded')).toHaveCount(0);
});

test('an empty search tells open and aborted transactions from an empty topic', async ({ page }) => {
  await cluster.createTopic('undecided', 1);
  await cluster.example('OpenTransaction', 'console/src/test/browser/slow');
  await page.goto(`${cluster.url}#/topic?name=undecided&from=tail`);
  await expect(page.getByText('1 offset held back by an open transaction')).toBeVisible();
  await page.goto(`${cluster.url}#/topic?name=undecided&filter=needle`);
  await expect(page.getByText('Some records are held back')).toBeVisible();
  await cluster.post('TransactionService/AbortTransaction', { transactionalId: 'undecided' });
  await fill(page, 'Contains', '');
  await expect(async () => {
    await click(page, 'Search');
    await expect(page.getByText('No committed records')).toBeVisible({ timeout: 2_000 });
  }).toPass();
  await choose(page, 'Transactions', 'Also uncommitted');
  await click(page, 'Search');
  await expect(offsets(page)).toHaveText(['0']);
});

test('a redrive counts the dead letters that came after its preview', async ({ page, request }) => {
  const dialog = page.getByRole('dialog');
  await cluster.run(['queue', 'config', 'example-workers', '--dead-letter-topic', 'dead-jobs']);
  await cluster.example('WorkInQueue');
  await page.goto(`${cluster.url}#/group?name=example-workers`);
  await page.getByRole('link', { name: 'Dead letters' }).click();
  await expect(async () => {
    await click(page, 'Search');
    await expect(rows(page, 'Messages')).toHaveCount(1, { timeout: 2_000 });
  }).toPass();
  await click(page, 'Redrive');
  await click(dialog, 'Preview');
  await expect(dialog).toContainText('This appends 1 dead letter');
  const lines = (await (await request.get(`${cluster.url}api/v1/records?topic=dead-jobs`)).text()).trim().split('\n');
  const { headers } = lines.map((line) => JSON.parse(line)).find((line) => line.record).record;
  await cluster.publish('dead-jobs', times(3, () => ({ value: 'broken', headers })));
  await click(dialog, 'Redrive');
  await expect(page.getByText('Dead letters that still waited after it: 3.')).toBeVisible();
  await click(page, 'Redrive');
  await click(dialog, 'Preview');
  await click(dialog, 'Redrive');
  await expect(page.getByText('The last redrive returned 3 dead letters')).toBeVisible();
  await expect(page.getByText('It left no dead letter waiting')).toBeVisible();
});

test('the deletion of a topic names what depends on it', async ({ page }) => {
  const compacted = { 'cleanup.policy': 'compact' };
  await cluster.createTopic('order-status', 1, compacted);
  await cluster.post('group/offsets', { group: 'etl', offsets: [{ topic: 'order-status' }] });
  await cluster.createTopic('etl-offset', 1, compacted);
  await cluster.createTopic('connect-configs', 1, compacted);
  await cluster.createTopic('failed', 1, { 'errors.deadletterqueue.group.enable': 'true' });
  const expectDialog = async (name, text) => {
    await page.goto(`${cluster.url}#/topic?name=${name}&tab=partitions`);
    await expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
    await click(page, 'Delete topic');
    await expect(page.getByRole('dialog')).toContainText(`All records of ${name} are deleted, also those in tiered storage. ${text}`);
  };
  await expectDialog('order-status', 'This cannot be undone.');
  await expectDialog('etl-offset', 'It looks like the offset storage topic of Kafka Connect.');
  await expectDialog('connect-configs', 'It looks like the config storage topic of Kafka Connect.');
  await expectDialog('failed', 'It is a dead-letter topic');
  await page.route(/DescribeConfig/, (route) => route.abort());
  await expectDialog('etl-offset', 'Whether queues or Kafka Connect depend on it could not be checked.');
});

test('a reset says where it cannot go to the given offset or time', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await cluster.createTopic('short', 2);
  await cluster.publish('short', times(7, (index) => ({ value: 'v', partition: index < 5 ? 0 : 1 })));
  await cluster.post('group/offsets', { group: 'short', offsets: times(2, (partition) => ({ topic: 'short', partition })) });
  await page.goto(`${cluster.url}#/group?name=short`);
  await click(page, 'Reset offsets');
  for (const [target, label, value, warnings] of [
    ['An offset', 'Offset', '2', []],
    ['An offset', 'Offset', '5', ['In 1 partition, offset 5 is beyond the end. The new offset there is the end of the log.']],
    ['A time', 'Time (UTC)', '2000-01-01T00:00', []],
    ['A time', 'Time (UTC)', '2999-01-01T00:00', ['In 2 partitions, no record is at or after this time. The new offset there is the end of the log.']],
  ]) {
    await choose(dialog, 'Reset to', target);
    await fill(dialog, label, value);
    await click(dialog, 'Preview');
    await expect(rows(dialog, 'Preview')).toHaveCount(2);
    await expect(dialog.locator('.notice.warn')).toHaveText(warnings);
  }
});

test('Escape closes a dialog only until its draft is edited', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await page.goto(`${cluster.url}#/schemas`);
  await click(page, 'Register schema');
  await page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);
  await click(page, 'Register schema');
  await fill(dialog, 'Schema', '"int"');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(dialog).toContainText('Your edits are not saved');
  await expect(dialog.getByLabel('Schema', { exact: true })).toHaveValue('"int"');
  await click(dialog, 'Cancel');
  await expect(dialog).toHaveCount(0);
});

test('times are in UTC, a diagnosis follows its group, and neither Enter nor a double click applies a reset', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const diagnosis = page.getByRole('region', { name: 'Why it lags' });
  await cluster.createTopic('hours', 1, { 'retention.ms': '-1' });
  await cluster.publish('hours', times(24, (hour) => ({ value: `h${hour}`, timestampMs: Date.UTC(2024, 0, 2, hour) })));
  await page.goto(`${cluster.url}#/topic?name=hours`);
  await choose(page, 'Start', 'From time');
  await fill(page, 'Time (UTC)', '1960-01-01T00:00');
  await click(page, 'Search');
  await expect(page.getByRole('alert')).toHaveText('The time is 1960-01-01 00:00. Give one in the years 1970 to 9999.');
  await fill(page, 'Time (UTC)', '2024-01-02T22:00');
  await click(page, 'Search');
  await expect(column(page, 1)).toHaveText(['2024-01-02 22:00:00.000 UTC', '2024-01-02 23:00:00.000 UTC']);

  const commit = (offset) => cluster.post('group/offsets', { group: 'clock', offsets: [{ topic: 'hours', offset }] });
  await commit(4);
  await page.goto(`${cluster.url}#/group?name=clock`);
  await expect(diagnosis).toContainText(/As observed at \d\d:\d\d:\d\d UTC.*no-members/);
  await commit(24);
  await expect(diagnosis).toContainText('The group keeps up');

  const applied = [];
  page.on('request', (request) => request.url().endsWith('group/offsets') && applied.push(request));
  await click(page, 'Reset offsets');
  for (const pressPreview of [() => dialog.getByLabel('Time (UTC)').press('Enter'), () => dialog.getByRole('button', { name: 'Preview' }).press('Enter')]) {
    await choose(dialog, 'Reset to', 'A time');
    await fill(dialog, 'Time (UTC)', '2024-01-02T20:00');
    await pressPreview();
    await expect(dialog).toContainText('will have 4 records to read');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    await dialog.getByRole('button', { name: 'Apply reset' }).dispatchEvent('click', { detail: 2 });
    await expect(dialog).toContainText('This cannot be undone');
    await choose(dialog, 'Reset to', 'The latest offset');
  }
  await choose(dialog, 'Reset to', 'A time');
  await click(dialog, 'Preview');
  await click(dialog, 'Apply reset');
  await expect(page.getByText('lag of 4 records').first()).toBeVisible();
  expect(applied).toHaveLength(1);
});

test('the lag of a member that has committed nothing is unknown', async ({ page }) => {
  await cluster.createTopic('stuck', 1);
  await cluster.publish('stuck', [{ value: 'waits' }]);
  const consumer = cluster.start([
    'kafka', 'console-consumer', '--bootstrap-server', `127.0.0.1:${cluster.basePort}`, '--topic', 'stuck', '--group', 'hung', '--from-beginning', '--command-property', 'enable.auto.commit=false',
  ]);
  try {
    await page.goto(`${cluster.url}#/groups?filter=hung`);
    await expect(rows(page, 'Groups').getByRole('cell')).toHaveText(['hung', 'stable', /./, '1', 'unknown']);
    await page.getByRole('link', { name: 'hung' }).click();
    await expect(rows(page, 'Partitions').getByRole('cell')).toHaveText(['stuck', '0', 'none', '1', 'unknown', /./]);
    await expect(page.getByText('1 member · lag unknown')).toBeVisible();
  } finally {
    consumer.kill();
  }
});

test('a schema is checked and registered, and its compatibility level is changed', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const schema = (...names) => JSON.stringify({ type: 'record', name: 'Order', fields: names.map((name) => ({ name, type: 'int' })) });
  await page.goto(`${cluster.url}#/schemas`);
  await expect(page.getByText('default compatibility backward')).toBeVisible();
  await click(page, 'Register schema');
  await fill(dialog, 'Subject', 'orders-value');
  await fill(dialog, 'Schema', '{"type": "nothing"}');
  await click(dialog, 'Check');
  await expect(dialog.getByRole('status')).toContainText('the Avro schema is invalid');
  await fill(dialog, 'Schema', schema('id'));
  await click(dialog, 'Check');
  await expect(dialog).toContainText('The schema is valid');
  await click(dialog, 'Register');

  await click(page, 'Register version');
  await fill(dialog, 'Schema', schema('id', 'amount'));
  await click(dialog, 'Check');
  await expect(dialog.getByRole('status')).toContainText('amount');
  await review(page, 'schema-check');
  await click(dialog, 'Cancel');
  const setLevel = async (choice, shown) => {
    await click(page, 'Change compatibility');
    await choose(dialog, 'Level', choice);
    await click(dialog, 'Save');
    await expect(page.getByRole('definition').nth(1)).toHaveText(shown);
  };
  await setLevel('forward', 'forward');
  await click(page, 'Register version');
  await fill(dialog, 'Schema', schema('id', 'amount'));
  await click(dialog, 'Register');
  await expect(page.getByRole('region', { name: 'Version 2' })).toContainText('amount');
  await setLevel("The registry's default", 'backward');
});

test('only a setting that deletes records looks dangerous, and internal topics offer no changes', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await cluster.createTopic('tiered', 1, { 'remote.storage.enable': 'true', 'remote.log.delete.on.disable': 'true' });
  await page.goto(`${cluster.url}#/topic?name=tiered&tab=settings`);
  for (const [name, value] of [['local.retention.ms', '60000'], ['retention.ms', '-1']]) {
    await click(page, `Edit ${name}`);
    await fill(dialog, 'Value', value);
    await expect(dialog.getByRole('button', { name: 'Save' })).toHaveClass('primary');
    await page.keyboard.press('Enter');
    await expect(page.getByText(`Changed ${name}`)).toBeVisible();
  }
  for (const [name, value, loss] of [['retention.ms', '1h', 'older than 1h are deleted'], ['retention.bytes', '1MiB', 'above 1MiB are deleted']]) {
    await click(page, `Edit ${name}`);
    await fill(dialog, 'Value', value);
    await expect(dialog).toContainText(loss);
    await click(dialog, 'Cancel');
  }
  await click(page, 'Edit remote.storage.enable');
  await fill(dialog, 'Value', 'false');
  await expect(dialog).toContainText('The records that are only in tiered storage are deleted. This cannot be undone.');
  await expect(dialog.getByRole('button', { name: 'Save' })).toBeDisabled();
  await review(page, 'setting-danger');
  await fill(dialog, 'Type tiered to confirm', 'tiered');
  await click(dialog, 'Save');
  await expect(rows(page, 'Settings').filter({ hasText: /^remote\.storage\.enable/ }).getByRole('cell').nth(1)).toHaveText('false');

  await page.goto(`${cluster.url}#/topic?name=__consumer_offsets&tab=partitions`);
  await expect(page.getByText('This topic holds internal state')).toBeVisible();
  await expect(page.getByRole('button', { name: /Delete|Produce/ })).toHaveCount(0);
});

test('errors quote the input as typed', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await page.goto(`${cluster.url}#/topics`);
  await click(page, 'Create topic');
  await fill(dialog, 'Name', 'huge');
  await fill(dialog, 'Partitions', '99999999999999999999');
  await click(dialog, 'Create');
  await expect(dialog.getByRole('alert')).toHaveText('Partitions is 99999999999999999999. Give a whole number from 1 to 2,147,483,647.');
  await fill(dialog, 'Partitions', '1');
  await fill(dialog, 'Name', 'a:b');
  await click(dialog, 'Create');
  await expect(dialog.getByRole('alert')).toContainText('a:b');
  expect(await dialog.getByRole('alert').evaluate((alert) => getComputedStyle(alert, '::first-letter').textTransform)).toBe('none');
});

test("long names and a phone's width leave every button on the screen", async ({ page }) => {
  const name = 'n'.repeat(249);
  await cluster.createTopic(name, 1);
  await cluster.post('group/offsets', { group: name, offsets: [{ topic: name }] });
  await cluster.post('SecurityService/AlterUser', { name: name.slice(0, 100), password: 'long enough for any rule' });
  const outside = (scope) => scope.getByRole('button').evaluateAll((buttons) =>
    buttons.filter((each) => each.getBoundingClientRect().right > innerWidth || each.getBoundingClientRect().left < 0).map((each) => each.textContent));
  for (const width of [1_360, 360]) {
    await page.setViewportSize({ width, height: 740 });
    for (const [screen, last] of [['access', /^Delete/], [`group?name=${name}`, 'Reset offsets'], [`topic?name=${name}&tab=settings`, 'Edit retention.ms']]) {
      await page.goto(`${cluster.url}#/${screen}`);
      await expect(page.getByRole('button', { name: last })).toBeVisible();
      expect(await outside(page), `${screen} at ${width}`).toEqual([]);
    }
    await review(page, `long-name-${width}`);
    await click(page, 'Delete topic');
    await expect(page.getByRole('dialog')).toBeVisible();
    expect(await outside(page.getByRole('dialog'))).toEqual([]);
    await review(page, `long-name-dialog-${width}`);
  }
});

test('a compacted topic shows full pages from every start', async ({ page }) => {
  await page.goto(`${cluster.url}#/topic?name=compacted&from=earliest`);
  await expect(async () => {
    await click(page, 'Search');
    await expect(offsets(page).first()).toHaveText('19779', { timeout: 2_000 });
  }).toPass();
  await expect(offsets(page)).toHaveText(times(100, (index) => String(19_779 + index)));
  await page.goto(`${cluster.url}#/topic?name=compacted&from=offset&at=500`);
  await expect(page.getByLabel('Offset', { exact: true })).toHaveValue('500');
  await expect(offsets(page)).toHaveText(times(100, (index) => String(19_779 + index)));
});
