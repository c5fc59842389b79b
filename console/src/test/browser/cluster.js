// A local cluster from the built distribution, with a home directory of its own.
import { execFile, spawn } from 'node:child_process';
import { appendFileSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

export const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));

/** The tests use the 300 ports from here. */
export const FIRST_PORT = Number(process.env.CONSOLE_TEST_PORT ?? 10_600);

export const BROWSER = {
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--disable-background-networking', '--disable-component-update', '--no-proxy-server'],
};

function launcher() {
  const target = join(ROOT, 'deploy/target');
  return readdirSync(target).map((name) => join(target, name, 'bin/lograft')).find(existsSync);
}

export class Cluster {
  #home;

  constructor(basePort, env = {}) {
    this.basePort = basePort;
    this.env = env;
  }

  get home() {
    return (this.#home ??= mkdtempSync(join(tmpdir(), 'lograft-console-')));
  }

  run(args, input = '') {
    return new Promise((resolve, reject) => {
      const done = (error, stdout, stderr) => (error ? reject(error) : resolve({ stdout, stderr }));
      execFile(launcher(), args, { env: { ...process.env, ...this.env, HOME: this.home } }, done).stdin.on('error', () => {}).end(input);
    });
  }

  /** Runs a command until its process is killed. */
  start(args) {
    return spawn(launcher(), args, { env: { ...process.env, ...this.env, HOME: this.home }, stdio: 'ignore' });
  }

  async json(...args) {
    return JSON.parse((await this.run([...args, '--output', 'json'])).stdout);
  }

  /** Also learns the console's address, as a user would. */
  async up(...flags) {
    const { stderr } = await this.run(['up', '--base-port', String(this.basePort), ...flags]);
    this.url = /web console: (\S+)/.exec(stderr)[1];
  }

  /** Gives further options to the node whose console the tests open. */
  async restartWith(...options) {
    await this.run(['down']);
    appendFileSync(this.file('node-1/node.properties'), `\n${options.join('\n')}\n`);
    await this.up();
  }

  /** Calls the console's API of a cluster without logins. */
  async post(path, body) {
    const response = await fetch(`${this.url}api/v1/${path}`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.json();
  }

  createTopic(name, partitions, configs = {}, replicationFactor = 0) {
    return this.post('AdminService/CreateTopic', { name, partitions, configs, replicationFactor });
  }

  /** Each record has a text as its `value`, and perhaps a `key`, a `partition` and a `timestampMs`. */
  async publish(topic, records) {
    for (let at = 0; at < records.length; at += 5_000) {
      const encoded = records.slice(at, at + 5_000).map((record) => ({ ...record, key: record.key && btoa(record.key), value: Buffer.from(record.value).toString('base64') }));
      const refused = (await this.post('MessagingService/Publish', { topic, records: encoded })).statuses.find((status) => status.error);
      if (refused) throw new Error(refused.error.message);
    }
  }

  /** Runs one of the Java examples, or another program of one file, against this cluster. */
  example(name, directory = 'examples/java') {
    const classPath = join(launcher(), '../../lib/*');
    return promisify(execFile)('java', ['-XX:TieredStopAtLevel=1', '-cp', classPath, join(ROOT, directory, `${name}.java`), `127.0.0.1:${this.basePort}`]);
  }

  async kill(...ids) {
    const { nodes } = await this.json('status');
    ids.forEach((id) => process.kill(nodes[id - 1].pid, 'SIGKILL'));
  }

  /** Runs the checks while the node is stopped, with its connections open. */
  async whileFrozen(id, checks) {
    const { pid } = (await this.json('status')).nodes[id - 1];
    process.kill(pid, 'SIGSTOP');
    try {
      await checks();
    } finally {
      process.kill(pid, 'SIGCONT');
    }
  }

  /** The file with this name below the cluster's directory. */
  file(name) {
    return join(this.home, readdirSync(this.home, { recursive: true }).find((path) => path.endsWith(`/${name}`)));
  }

  async wipe() {
    await this.run(['down', '--wipe']);
    rmSync(this.home, { recursive: true });
  }
}
