/** The three S3 requests that the archive needs. */
import { createReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { DatedS3Settings } from '#cluster/contracts/recorder-replication.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { readS3Response, s3ErrorCodeOf, sendS3, type S3Response } from '#cluster/outbound/s3.js';
import { archiveErrors } from './errors.js';

export type BucketSettings = NonNullable<DatedS3Settings['settings']>;

const IDLE_TIMEOUT_MS = 8000;
const ERROR_BYTES_MAX = 4096;

interface Request {
  readonly method: 'GET' | 'PUT' | 'DELETE';
  readonly key: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly openBody?: () => Readable;
  readonly responseBytesMax?: number;
}

/** Every method throws RECORDING_S3_FAILED. */
export class S3Bucket {
  readonly #settings: BucketSettings;
  readonly #connector: Connector;

  constructor(settings: BucketSettings, connector: Connector) {
    this.#settings = settings;
    this.#connector = connector;
  }

  /** Returns fewer bytes if the object is shorter or missing. */
  async read(key: string, offset: number, length: number): Promise<Buffer> {
    const range = `bytes=${String(offset)}-${String(offset + length - 1)}`;
    const response = await this.#send({ method: 'GET', key, headers: { range }, responseBytesMax: length });
    if (response.status === 416 || s3ErrorCodeOf(response) === 'NoSuchKey') return Buffer.alloc(0);
    this.#requireSuccess('GET', response);
    return response.body;
  }

  /** Uploads a buffer, or the first `bytes` of a file. */
  async write(key: string, source: Buffer | string, bytes: number): Promise<void> {
    const openBody = (): Readable =>
      typeof source === 'string' ? createReadStream(source, { end: bytes - 1 }) : Readable.from(source);
    const headers = { 'content-length': String(bytes), 'content-type': 'application/octet-stream' };
    this.#requireSuccess('PUT', await this.#send({ method: 'PUT', key, headers, openBody }));
  }

  async remove(key: string): Promise<void> {
    const response = await this.#send({ method: 'DELETE', key });
    if (s3ErrorCodeOf(response) !== 'NoSuchKey') this.#requireSuccess('DELETE', response);
  }

  #requireSuccess(method: string, response: S3Response): void {
    if (response.status >= 200 && response.status < 300) return;
    const problem = `${method} in bucket ${this.#settings.bucket}: HTTP ${String(response.status)} ${s3ErrorCodeOf(response)}`;
    throw archiveErrors.RECORDING_S3_FAILED({ problem: problem.trim() });
  }

  async #send({ method, key, headers = {}, openBody, responseBytesMax = 0 }: Request): Promise<S3Response> {
    try {
      const request = { method, key, headers, body: openBody, idleTimeoutMs: IDLE_TIMEOUT_MS };
      return await sendS3(this.#connector, this.#settings, request, (message) =>
        readS3Response(message, Math.max(responseBytesMax, ERROR_BYTES_MAX)),
      );
    } catch (error) {
      throw archiveErrors.RECORDING_S3_FAILED({ problem: describeErrorChain(error) }, error);
    }
  }
}
