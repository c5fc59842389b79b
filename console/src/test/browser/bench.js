// How fast pages load with 10,000 partitions, and whether a fast tail keeps memory flat. Usage: npm run bench [pages] [tail]
import { execFileSync } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import { chromium } from '@playwright/test';
import { BROWSER, Cluster } from './cluster.js';

const LOADS = 5;
const TAIL_SAMPLES = 6;
const SAMPLE_MS = 15_000;
const PAGES = { overview: 'canvas[role=img]', topics: 'tbody a', 'topic?name=t-500&tab=partitions': 'tbody td', groups: '.empty' };

async function post(cluster, method, body) {
  const response = await fetch(`${cluster.url}api/v1/${method}`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(await response.text());
}

/** Each load has an empty cache, and ends when the page's data has been painted. */
async function pages(cluster, browser) {
  const names = Array.from({ length: 1_000 }, (_, index) => `t-${index}`);
  await Promise.all(Array.from({ length: 8 }, async () => {
    for (let name = names.pop(); name; name = names.pop()) await post(cluster, 'AdminService/CreateTopic', { name, partitions: 10 });
  }));
  await setTimeout(SAMPLE_MS);
  for (const [link, ready] of Object.entries(PAGES)) {
    const times = [];
    for (let load = 0; load < LOADS; load++) {
      const page = await browser.newPage({ locale: 'en-US' });
      await page.goto(`${cluster.url}#/${link}`, { waitUntil: 'commit' });
      await page.waitForFunction((selector) => document.querySelector(selector), ready);
      times.push(Math.round(await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => done(performance.now()))))));
      await page.close();
    }
    console.log(`${link}: median ${times.toSorted((a, b) => a - b)[Math.floor(LOADS / 2)]} ms; in order ${times.join(', ')}`);
  }
}

/** Live heaps, after a collection. */
async function tail(cluster, browser) {
  await post(cluster, 'AdminService/CreateTopic', { name: 'fast', partitions: 6 });
  const { pid } = (await cluster.json('status')).nodes[0];
  const load = cluster.start(['perf', 'produce', 'fast', '--throughput', '50000', '--record-size', '100', '--num-records', '100000000']);
  try {
    const page = await browser.newPage({ locale: 'en-US' });
    const devtools = await page.context().newCDPSession(page);
    await page.goto(`${cluster.url}#/topic?name=fast&from=tail`);
    const startMs = Date.now();
    for (let sample = 0; sample < TAIL_SAMPLES; sample++) {
      await setTimeout(SAMPLE_MS);
      await devtools.send('HeapProfiler.collectGarbage');
      const { usedSize } = await devtools.send('Runtime.getHeapUsage');
      const nodeBytes = /Total +\d+ +(\d+)/.exec(execFileSync('jcmd', [String(pid), 'GC.class_histogram'], { encoding: 'utf8', maxBuffer: 1 << 24 }))[1];
      const mib = (bytes) => `${(bytes / 2 ** 20).toFixed(1)} MiB`;
      console.log(`${Math.round((Date.now() - startMs) / 1_000)} s: browser ${mib(usedSize)}, node ${mib(nodeBytes)}; ${await page.getByText('records read').textContent()}`);
    }
    await page.close();
  } finally {
    load.kill();
  }
}

const wanted = process.argv.length > 2 ? process.argv.slice(2) : ['tail', 'pages'];
const cluster = new Cluster(28_800);
const browser = await chromium.launch(BROWSER);
try {
  await cluster.up();
  for (const name of wanted) await { pages, tail }[name](cluster, browser);
} finally {
  await browser.close();
  await cluster.wipe();
}
