/** The three S3 requests that the archive needs. This is the only file that imports aws4fetch. */
import { createReadStream } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { AwsV4Signer } from 'aws4fetch';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { DatedS3Settings } from '#cluster/contracts/recorder-replication.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { streamHttp } from '#cluster/outbound/http.js';
import { archiveErrors } from './errors.js';

export type BucketSettings = NonNullable<DatedS3Settings['settings']>;

/** A request fails after this long without any traffic, so a slow upload can still finish. */
const IDLE_TIMEOUT_MS = 8000;
const ERROR_BYTES_MAX = 4096;

interface Request {
  readonly method: 'GET' | 'PUT' | 'DELETE';
  readonly key: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly openBody?: () => Readable;
  readonly responseBytesMax?: number;
}

interface Response {
  readonly status: number;
  readonly body: Buffer;
}

async function readBody(message: IncomingMessage, bytesMax: number): Promise<Response> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of message as AsyncIterable<Buffer>) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes > bytesMax) break;
  }
  return { status: message.statusCode ?? 0, body: Buffer.concat(chunks) };
}

function errorCodeOf({ body }: Response): string {
  return /<Code>(\w{1,64})<\/Code>/.exec(body.toString())?.[1] ?? '';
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
    if (response.status === 416 || errorCodeOf(response) === 'NoSuchKey') return Buffer.alloc(0);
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
    if (errorCodeOf(response) !== 'NoSuchKey') this.#requireSuccess('DELETE', response);
  }

  #requireSuccess(method: string, response: Response): void {
    if (response.status >= 200 && response.status < 300) return;
    const problem = `${method} in bucket ${this.#settings.bucket}: HTTP ${String(response.status)} ${errorCodeOf(response)}`;
    throw archiveErrors.RECORDING_S3_FAILED({ problem: problem.trim() });
  }

  async #send({ method, key, headers = {}, openBody, responseBytesMax = 0 }: Request): Promise<Response> {
    const { endpoint, bucket, region, accessKeyId, secretAccessKey, caCertificate } = this.#settings;
    try {
      const url = new URL(`/${bucket}/${key}`, endpoint);
      const signer = new AwsV4Signer({
        method,
        url: url.href,
        headers,
        service: 's3',
        region,
        accessKeyId,
        secretAccessKey,
      });
      const signed = Object.fromEntries((await signer.sign()).headers as Iterable<[string, string]>);
      const request = {
        method,
        url,
        headers: signed,
        body: openBody,
        tls: { ca: caCertificate },
        signal: AbortSignal.timeout(IDLE_TIMEOUT_MS),
        idleTimeoutMs: IDLE_TIMEOUT_MS,
      };
      return await streamHttp(this.#connector, request, (message) =>
        readBody(message, Math.max(responseBytesMax, ERROR_BYTES_MAX)),
      );
    } catch (error) {
      throw archiveErrors.RECORDING_S3_FAILED({ problem: describeErrorChain(error) }, error);
    }
  }
}
