// A local three-node cluster from the built distribution, with a home directory of its own.
import { execFile, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));

export const BROWSER = {
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--disable-background-networking', '--disable-component-update', '--no-proxy-server'],
};

function launcher() {
  const target = join(ROOT, 'deploy/target');
  return readdirSync(target).map((name) => join(target, name, 'bin/lograft')).find(existsSync);
}

export class Cluster {
  home = mkdtempSync(join(tmpdir(), 'lograft-console-'));

  constructor(basePort) {
    this.basePort = basePort;
  }

  run(args, input = '') {
    return new Promise((resolve, reject) => {
      const done = (error, stdout, stderr) => (error ? reject(error) : resolve({ stdout, stderr }));
      execFile(launcher(), args, { env: { ...process.env, HOME: this.home } }, done).stdin.on('error', () => {}).end(input);
    });
  }

  /** Runs a command until its process is killed. */
  start(args) {
    return spawn(launcher(), args, { env: { ...process.env, HOME: this.home }, stdio: 'ignore' });
  }

  async json(...args) {
    return JSON.parse((await this.run([...args, '--output', 'json'])).stdout);
  }

  /** Also learns the console's address, as a user would. */
  async up(...flags) {
    const { stderr } = await this.run(['up', '--base-port', String(this.basePort), ...flags]);
    this.url = /web console: (\S+)/.exec(stderr)[1];
  }

  async wipe() {
    await this.run(['down', '--wipe']);
    rmSync(this.home, { recursive: true });
  }
}
