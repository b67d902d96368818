/** The three S3 requests that the archive needs. This is the only file that imports aws4fetch. */
import { createReadStream } from 'node:fs';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { AwsV4Signer } from 'aws4fetch';
import { describeErrorChain } from '../../../cluster/base/errors.js';
import type { DatedS3Settings } from '../../../cluster/contracts/recorder-replication.js';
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

  constructor(settings: BucketSettings) {
    this.#settings = settings;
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

  /** Uses Node's HTTP client instead of fetch, which cannot be given a private CA. */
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
      const options = { method, headers: signed, ca: caCertificate, timeout: IDLE_TIMEOUT_MS };
      return await new Promise<Response>((resolve, reject) => {
        const request = (url.protocol === 'https:' ? httpsRequest : httpRequest)(url, options, (message) => {
          readBody(message, Math.max(responseBytesMax, ERROR_BYTES_MAX)).then(resolve, reject);
        });
        request.on('error', reject);
        request.on('timeout', () =>
          request.destroy(new Error(`no answer within ${String(IDLE_TIMEOUT_MS)} ms`)),
        );
        if (openBody === undefined) request.end();
        else pipeline(openBody(), request).catch(reject);
      });
    } catch (error) {
      throw archiveErrors.RECORDING_S3_FAILED({ problem: describeErrorChain(error) }, error);
    }
  }
}
