// An S3-compatible store on loopback, with one bucket. compat/install provides the program.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../cluster.js';

const WEED = join(ROOT, 'compat/target/programs/seaweedfs/bin/weed');
export const LOGIN = { AWS_ACCESS_KEY_ID: 'lograft', AWS_SECRET_ACCESS_KEY: 'test-only-secret', AWS_EC2_METADATA_DISABLED: 'true' };

export class Seaweed {
  constructor(port) {
    this.port = port;
    this.nodeOptions = ['remote.storage.url=s3://backups/console', `remote.storage.endpoint=http://127.0.0.1:${port}`, 'remote.storage.region=us-east-1'];
  }

  async start() {
    this.directory = mkdtempSync(join(tmpdir(), 'lograft-weed-'));
    const ports = ['s3', 'master', 'volume', 'filer'].flatMap((service, index) => [`-${service}.port=${this.port + 2 * index}`, `-${service}.port.grpc=${this.port + 2 * index + 1}`]);
    this.server = spawn(WEED, [
      'server', '-dir=.', '-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-s3', '-s3.port.iceberg=0', '-master.telemetry=false',
      '-master.volumeSizeLimitMB=64', '-volume.max=32', '-volume.minFreeSpace=0', ...ports,
    ], { cwd: this.directory, env: { ...process.env, ...LOGIN }, stdio: ['ignore', 'ignore', 'pipe'] });
    this.exited = once(this.server, 'close');
    await new Promise((resolve, reject) => {
      let output = '';
      this.server.stderr.on('data', (text) => (output = (output + text).slice(-100_000)).includes('Start Seaweed S3 API Server') && resolve());
      this.exited.then(() => reject(new Error(output)), (failure) => reject(new Error(`${failure.message}; run compat/install`)));
    });
    execFileSync(WEED, ['shell', `-master=127.0.0.1:${this.port + 2}.${this.port + 3}`], { input: 's3.bucket.create -name backups\n', timeout: 60_000, stdio: 'pipe' });
  }

  async remove() {
    this.server.kill('SIGKILL');
    await this.exited;
    rmSync(this.directory, { recursive: true });
  }
}
