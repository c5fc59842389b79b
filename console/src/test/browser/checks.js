import AxeBuilder from '@axe-core/playwright';
import { expect, test as base } from '@playwright/test';

/** Fails a test whose page throws, opens an alert, violates the CSP or asks another host. */
export const test = base.extend({
  page: async ({ page }, use) => {
    const faults = [];
    page.on('pageerror', (error) => faults.push(error.stack));
    page.on('dialog', (dialog) => faults.push(`dialog: ${dialog.message()}`));
    page.on('console', (message) => message.type() === 'error' && !/^Failed to load resource/.test(message.text()) && faults.push(message.text()));
    page.on('request', (request) => !/^(https?:\/\/127\.0\.0\.1:|about:)/.test(request.url()) && faults.push(request.url()));
    await use(page);
    expect(faults).toEqual([]);
  },
});

/** Checked after a file's last test, because a failed test restarts the cluster. */
const seriousViolations = [];

/** Runs axe on the page as it is, and leaves a screenshot in target/screenshots. */
export async function review(page, name) {
  await page.screenshot({ path: `target/screenshots/${name}.png` });
  const { violations } = await new AxeBuilder({ page }).setLegacyMode().analyze();
  const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
  seriousViolations.push(...serious.map(({ id, nodes }) => `${name}: ${id}: ${nodes[0].html} ${nodes[0].failureSummary}`));
}

/** Starts the cluster before a file's tests, and removes it after them. */
export function withCluster(cluster, ...flags) {
  test.beforeAll(async () => {
    test.setTimeout(420_000);
    await cluster.up(...flags);
  });
  test.afterAll(async () => {
    await cluster.wipe();
    expect(seriousViolations.splice(0)).toEqual([]);
  });
}

export const times = (length, make) => Array.from({ length }, (_, index) => make(index));
export const choose = (scope, label, option) => scope.getByLabel(label, { exact: true }).selectOption(option);
export const click = (scope, name) => scope.getByRole('button', { name, exact: true }).click();
export const fill = (scope, label, text) => scope.getByLabel(label, { exact: true }).fill(text);
export const rows = (scope, name) => scope.getByRole('table', { name, exact: true }).locator('tbody tr');
