/** Signed requests to an S3 bucket. This is the only file that imports aws4fetch. */
import type { IncomingMessage } from 'node:http';
import { AwsV4Signer } from 'aws4fetch';
import type { Connector } from './connector.js';
import { streamHttp, type HttpRequest } from './http.js';

export interface S3Access {
  readonly endpoint: string;
  readonly region: string;
  readonly bucket: string;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** The CA of the server's certificate as PEM, if it is not a public one. */
  readonly caCertificate?: string | undefined;
}

export interface S3Request extends Pick<HttpRequest, 'method' | 'body'> {
  /** Empty for a request to the bucket itself. */
  readonly key: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  /** The request fails after this long without any traffic, so a slow transfer can still finish. */
  readonly idleTimeoutMs: number;
}

export interface S3Response {
  readonly status: number;
  readonly body: Buffer;
}

/** Stops reading once the body is longer than `bytesMax`. */
export async function readS3Response(message: IncomingMessage, bytesMax: number): Promise<S3Response> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of message as AsyncIterable<Buffer>) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes > bytesMax) break;
  }
  return { status: message.statusCode ?? 0, body: Buffer.concat(chunks) };
}

/** Returns a code such as `NoSuchKey`, or an empty text. */
export function s3ErrorCodeOf({ body }: S3Response): string {
  return /<Code>(\w{1,64})<\/Code>/.exec(body.toString())?.[1] ?? '';
}

/**
 * Aliyun OSS ("Compatibility with Amazon S3") and Tencent COS (document 436/102489) refuse a bucket in the path. A hospital's
 * own server seldom has the wildcard name and certificate that a bucket in the host name needs.
 */
const VIRTUAL_HOSTS = /\.(?:aliyuncs|myqcloud)\.com$/;

function locate(endpoint: string, bucket: string, key: string): URL {
  const url = new URL(`/${key}`, endpoint);
  if (!VIRTUAL_HOSTS.test(url.hostname)) return new URL(key === '' ? `/${bucket}` : `/${bucket}/${key}`, url);
  // Their consoles also show the address with the bucket.
  if (!/^[^.]+\.(?:oss-|cos\.)/.test(url.hostname) || !url.hostname.startsWith(`${bucket}.`))
    url.hostname = `${bucket}.${url.hostname}`;
  return url;
}

/**
 * @param read Gets the response, whatever its status.
 * @throws HttpError
 */
export async function sendS3<Result>(
  connector: Connector,
  { endpoint, bucket, region, accessKeyId, secretAccessKey, caCertificate }: S3Access,
  { method, key, query = {}, headers = {}, body, idleTimeoutMs }: S3Request,
  read: (response: IncomingMessage) => Promise<Result>,
): Promise<Result> {
  const url = locate(endpoint, bucket, key);
  url.search = new URLSearchParams(query).toString();
  const signer = new AwsV4Signer({
    method,
    url: url.href,
    headers,
    service: 's3',
    region,
    accessKeyId,
    secretAccessKey,
  });
  const request = {
    method,
    url,
    headers: Object.fromEntries((await signer.sign()).headers as Iterable<[string, string]>),
    body,
    tls: { ca: caCertificate },
    signal: AbortSignal.timeout(idleTimeoutMs),
    idleTimeoutMs,
  };
  return streamHttp(connector, request, read);
}
