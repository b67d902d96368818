/** Runs a real SeaweedFS S3 server on loopback, which tests can kill and restart. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AwsClient } from 'aws4fetch';
import { archiveOutput } from '../daemon-logs.js';
import { findFreePortRange } from '../free-port.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { notYet, waitFor } from '../wait.js';
import { WEED } from './tools.js';

export const S3_KEYS = { accessKeyId: 'wardline', secretAccessKey: 'not-a-real-secret', region: 'us-east-1' };

/** The server takes a bucket from a host name under this one. A test resolves it to the loopback address. */
export const VIRTUAL_DOMAIN = 'oss-cn-test.aliyuncs.com';

const SERVERS = ['master', 'volume', 'filer', 's3'];

export class SeaweedFs {
  readonly endpoint: string;
  readonly #arguments: readonly string[];
  readonly #client = new AwsClient({ ...S3_KEYS, service: 's3', retries: 0 });
  #child: ChildProcess | undefined;

  private constructor(folder: string, firstPort: number) {
    const credentials = [{ accessKey: S3_KEYS.accessKeyId, secretKey: S3_KEYS.secretAccessKey }];
    const identities = [{ name: 'wardline', credentials, actions: ['Admin', 'Read', 'Write', 'List'] }];
    writeFileSync(join(folder, 's3.json'), JSON.stringify({ identities }));
    this.endpoint = `http://127.0.0.1:${String(firstPort + 2 * SERVERS.indexOf('s3'))}`;
    this.#arguments = [
      'server',
      `-dir=${folder}`,
      '-ip=127.0.0.1',
      '-ip.bind=127.0.0.1',
      '-master.telemetry=false',
      '-master.volumeSizeLimitMB=64',
      '-volume.max=100',
      '-volume.minFreeSpace=0',
      '-s3',
      `-s3.config=${folder}/s3.json`,
      `-s3.domainName=${VIRTUAL_DOMAIN}`,
      '-s3.port.iceberg=0',
      ...SERVERS.flatMap((server, index) => [
        `-${server}.port=${String(firstPort + 2 * index)}`,
        `-${server}.port.grpc=${String(firstPort + 2 * index + 1)}`,
      ]),
    ];
  }

  static async open(t: TestContext): Promise<SeaweedFs> {
    const server = new SeaweedFs(makeFolder(t), await findFreePortRange(2 * SERVERS.length));
    t.defer(() => server.kill());
    await server.start();
    return server;
  }

  /** Waits until the server stores objects. */
  async start(): Promise<void> {
    this.#child = archiveOutput(spawn(WEED, this.#arguments), 'seaweedfs');
    await this.createBucket('ready');
  }

  /** Also stores an object, because the first one waits for SeaweedFS to allocate the bucket's volumes. */
  async createBucket(bucket: string): Promise<void> {
    const probe = async () => {
      await this.request('PUT', bucket);
      const response = await this.request('PUT', `${bucket}/probe`, Buffer.alloc(10_000));
      return response.ok || notYet(await response.text());
    };
    await waitFor(`the bucket ${bucket} is ready`, probe, { deadlineMs: 60_000, intervalMs: 250 });
  }

  /** Creates a bucket in which Object Lock keeps every new object for a day, in compliance mode. */
  async createLockedBucket(bucket: string): Promise<void> {
    const headers = { 'x-amz-bucket-object-lock-enabled': 'true' };
    await this.#client.fetch(`${this.endpoint}/${bucket}`, { method: 'PUT', headers });
    await this.createBucket(bucket);
    const rule = '<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule>';
    const xml = `<ObjectLockConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><ObjectLockEnabled>Enabled</ObjectLockEnabled>${rule}</ObjectLockConfiguration>`;
    const response = await this.request('PUT', `${bucket}?object-lock`, Buffer.from(xml));
    if (!response.ok) throw new Error(`cannot lock the bucket ${bucket}: ${await response.text()}`);
  }

  /** @param path A bucket, or a bucket and a key. */
  request(method: string, path: string, body?: Uint8Array): Promise<Response> {
    return this.#client.fetch(`${this.endpoint}/${path}`, { method, body: body ?? null });
  }

  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child === undefined || child.exitCode !== null) return;
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
  }
}
