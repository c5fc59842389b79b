import { defineConfig } from '@playwright/test';
import { BROWSER } from './src/test/browser/cluster.js';

// These nodes run for minutes: C2 would cost more CPU time than it saves.
process.env.LOGRAFT_JVM_OPTS ??= '-XX:TieredStopAtLevel=1 -XX:ThreadPriorityPolicy=0';

export default defineConfig({
  testDir: 'src/test/browser',
  outputDir: 'target/browser',
  projects: [{ name: 'quick', testIgnore: 'slow/**' }, { name: 'slow', testMatch: 'slow/*.spec.js' }],
  workers: 1,
  reporter: 'list',
  forbidOnly: true,
  timeout: 180_000,
  expect: { timeout: 60_000 },
  use: { launchOptions: BROWSER, viewport: { width: 1360, height: 860 }, timezoneId: 'Asia/Tokyo', ignoreHTTPSErrors: true, actionTimeout: 60_000 },
});
