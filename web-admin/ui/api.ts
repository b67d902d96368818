/** Client for the panel API. Routes, inputs and responses are typed by the contract. */
import type { ApiResponse, Body, ContractKey, Params, Query } from '../http/contract.ts';
import type { ErrorBody } from '../http/endpoint.ts';

export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly status: number;
  readonly body: ErrorBody;

  constructor(status: number, body: ErrorBody) {
    super(body.message);
    this.status = status;
    this.body = body;
  }
}

export function toApiError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  // The deadline can also expire while the response body is being read.
  if (error instanceof DOMException && error.name === 'TimeoutError') return new ApiError(0, NO_ANSWER);
  const message = error instanceof Error ? error.message : String(error);
  return new ApiError(0, { code: 'PAGE', message, action: '', retryable: false });
}

type Given<Part extends string, Value> = [Value] extends [undefined] ? object : Record<Part, Value>;
export type Input<K extends ContractKey> = Given<'params', Params<K>> &
  Given<'query', Query<K>> &
  Given<'body', Body<K>>;

export interface AnyInput {
  readonly params?: Readonly<Record<string, unknown>>;
  readonly query?: Readonly<Record<string, unknown>>;
  readonly body?: unknown;
}

const REQUEST_TIMEOUT_MS = 15_000;

const textOf = (value: unknown): string =>
  typeof value === 'string'
    ? value
    : typeof value === 'number' || typeof value === 'boolean'
      ? String(value)
      : '';

/** Fills the parameters into a path such as `/api/calls/:callId` and appends the query. */
export function urlOf(path: string, { params = {}, query = {} }: AnyInput): string {
  const filled = path.replaceAll(/:(\w+)/g, (_, name: string) => encodeURIComponent(textOf(params[name])));
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  const search = new URLSearchParams(given.map(([name, value]) => [name, textOf(value)])).toString();
  return search === '' ? filled : `${filled}?${search}`;
}

const NO_ANSWER: ErrorBody = {
  code: 'NO_ANSWER',
  message: 'no node is responding',
  action: 'The page keeps retrying automatically.',
  retryable: true,
};

export async function errorOf(response: Response): Promise<ApiError> {
  try {
    const { error } = (await response.json()) as { error: ErrorBody };
    return new ApiError(response.status, error);
  } catch {
    return new ApiError(response.status, { ...NO_ANSWER, message: `answer ${String(response.status)}` });
  }
}

async function send(key: string, given: AnyInput, timeoutMs = REQUEST_TIMEOUT_MS): Promise<Response> {
  const [method = 'GET', path = ''] = key.split(' ');
  const { body } = given;
  const isSound = body instanceof Uint8Array;
  let response: Response;
  try {
    response = await fetch(urlOf(path, given), {
      method,
      cache: 'no-store',
      credentials: 'same-origin',
      headers: {
        'x-wardline': '1',
        ...(body === undefined ? {} : { 'content-type': isSound ? 'audio/wav' : 'application/json' }),
      },
      signal: AbortSignal.timeout(timeoutMs),
      ...(body === undefined ? {} : { body: isSound ? new Blob([body as BlobPart]) : JSON.stringify(body) }),
    });
  } catch {
    throw new ApiError(0, NO_ANSWER);
  }
  if (!response.ok) throw await errorOf(response);
  return response;
}

/**
 * Sends a request and returns the parsed JSON response.
 * @throws ApiError
 */
export async function callApi<K extends ContractKey>(
  key: K,
  ...[input, timeoutMs]: object extends Input<K> ? [] : [input: Input<K>, timeoutMs?: number]
): Promise<ApiResponse<K>> {
  return (await requestJson(key, (input ?? {}) as AnyInput, timeoutMs)) as ApiResponse<K>;
}

/** The untyped base of `callApi` and `useApi`. */
export async function requestJson(key: ContractKey, input: AnyInput, timeoutMs?: number): Promise<unknown> {
  return (await send(key, input, timeoutMs)).json();
}

/**
 * Sends a request and returns the response's content.
 * @throws ApiError
 */
export async function fetchBlob<K extends ContractKey>(key: K, input: Input<K>): Promise<Blob> {
  return (await send(key, input as AnyInput)).blob();
}

/**
 * Sends a request and downloads the response as a file.
 * @throws ApiError
 */
export async function download<K extends ContractKey>(
  key: K,
  input: Input<K>,
  name: string,
  timeoutMs?: number,
): Promise<void> {
  saveFile(await (await send(key, input as AnyInput, timeoutMs)).blob(), name);
}

export function saveFile(content: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
