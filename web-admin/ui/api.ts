/** Client for the panel API. Routes, inputs and responses are typed by the contract. */
import type { ApiResponse, Body, Contract, ContractKey, Params, Query } from '../http/contract.ts';
import type { ErrorBody } from '../http/endpoint.ts';
import { countBusyRequest } from './busy-requests.ts';
import { addJob, removeJob, showJob } from './running-jobs.ts';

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
  if (error instanceof DOMException && error.name === 'TimeoutError') return new ApiError(0, TOO_SLOW);
  const message = error instanceof Error ? error.message : String(error);
  return new ApiError(0, { code: 'PAGE', message, action: '', retryable: false });
}

type Given<Part extends string, Value> = [Value] extends [undefined] ? object : Record<Part, Value>;
export type Input<K extends ContractKey> = Given<'params', Params<K>> &
  Given<'query', Query<K>> &
  Given<'body', Body<K>> &
  (Contract[K] extends { readonly revision: object } ? { readonly revision: string } : object);

export interface AnyInput {
  readonly params?: Readonly<Record<string, unknown>>;
  readonly query?: Readonly<Record<string, unknown>>;
  readonly body?: unknown;
  /** That of the settings which a form has loaded. */
  readonly revision?: string;
}

const REQUEST_TIMEOUT_MS = 15_000;
const PROGRESS_INTERVAL_MS = 500;
/** A job has no deadline, but is given up when its node has not listed it for this long. */
const JOB_SILENCE_MS = 60_000;
/** For this long after a change, the browser's reads go to the store's leader. A replica usually lags by under a second. */
const OWN_CHANGE_MS = 60_000;
/** In local storage, so that it holds for every tab, after a reload and on whichever node answers. */
const CHANGED_AT = 'wardline.changedAt';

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

export const NO_ANSWER: ErrorBody = {
  code: 'NO_ANSWER',
  message: 'no node is responding',
  action: 'The page keeps retrying automatically.',
  retryable: true,
};

/** A timeout says nothing about the node. The link strip reports one that is down. */
const TOO_SLOW: ErrorBody = {
  code: 'TOO_SLOW',
  message: 'the request took too long',
  action: '',
  retryable: true,
};
const CANCELLED: ErrorBody = {
  code: 'PANEL_JOB_CANCELLED',
  message: 'cancelled',
  action: '',
  retryable: false,
};
const INTERRUPTED: ErrorBody = {
  code: 'INTERRUPTED',
  message: 'the transfer was interrupted',
  action: '',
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

const changeListeners = new Set<() => void>();

/** Calls `listener` after each request of this tab that may have changed something. Returns a function that ends this. */
export function watchChanges(listener: () => void): () => void {
  changeListeners.add(listener);
  return () => void changeListeners.delete(listener);
}

function noteChange(key: string): void {
  if (/^GET |\/(search|renew)$/.test(key)) return;
  window.localStorage.setItem(CHANGED_AT, String(Date.now()));
  for (const listener of changeListeners) listener();
}

function toleratesLag(): boolean {
  return Date.now() - Number(window.localStorage.getItem(CHANGED_AT)) > OWN_CHANGE_MS;
}

async function sendOnce(
  key: string,
  given: AnyInput,
  signal: AbortSignal,
  jobId?: string,
): Promise<Response> {
  const [method = 'GET', path = ''] = key.split(' ');
  const { body, revision } = given;
  const isSound = body instanceof Uint8Array;
  let response: Response;
  try {
    response = await fetch(urlOf(path, given), {
      method,
      cache: 'no-store',
      credentials: 'same-origin',
      headers: {
        'x-wardline': '1',
        ...(method === 'GET' ? {} : { 'x-wardline-page': /[\w-]+/.exec(window.location.hash)?.[0] ?? '' }),
        ...(jobId === undefined ? {} : { 'x-wardline-job': jobId }),
        ...(revision === undefined ? {} : { 'x-wardline-revision': revision }),
        ...(toleratesLag() ? { 'x-wardline-read': 'replica' } : {}),
        ...(body === undefined ? {} : { 'content-type': isSound ? 'audio/wav' : 'application/json' }),
      },
      signal,
      ...(body === undefined ? {} : { body: isSound ? new Blob([body as BlobPart]) : JSON.stringify(body) }),
    });
  } catch {
    throw signal.aborted ? toApiError(signal.reason) : new ApiError(0, NO_ANSWER);
  } finally {
    noteChange(key);
  }
  if (!response.ok) throw await errorOf(response);
  return response;
}

/** Resolves early if the signal is aborted. The random part keeps the pages from all returning at the same moment. */
function pauseAfter({ body }: ApiError, signal: AbortSignal): Promise<void> {
  const delayMs = (body.retryAfterSeconds ?? 1) * 1000 * (1 + Math.random() / 2);
  return new Promise((resolve) => {
    window.setTimeout(resolve, delayMs);
    signal.addEventListener('abort', () => resolve(), { once: true });
  });
}

/** Repeats a request that an overloaded node has refused. That is safe for a change too, because nothing was done. */
async function send(key: string, given: AnyInput, signal: AbortSignal, jobId?: string): Promise<Response> {
  let isCounted = false;
  try {
    for (;;) {
      const result = await sendOnce(key, given, signal, jobId).catch(toApiError);
      if (!(result instanceof ApiError)) return result;
      if (result.body.code !== 'PANEL_BUSY') throw result;
      if (!isCounted) countBusyRequest(1);
      isCounted = true;
      await pauseAfter(result, signal);
      if (!signal.aborted) continue;
      // After a timeout the user would have to find out whether the change was made. Here it is known that it was not.
      const reason = toApiError(signal.reason);
      throw reason.body.code === 'TOO_SLOW' ? result : reason;
    }
  } finally {
    if (isCounted) countBusyRequest(-1);
  }
}

function readBody<T>(body: Promise<T>, signal: AbortSignal): Promise<T> {
  return body.catch(() => {
    throw signal.aborted ? toApiError(signal.reason) : new ApiError(0, INTERRUPTED);
  });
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

/** Like `callApi`, for a long poll that the server must see end when `stop` is aborted. */
export async function pollApi<K extends ContractKey>(
  key: K,
  input: Input<K>,
  stop: AbortSignal,
): Promise<ApiResponse<K>> {
  const request = new AbortController();
  const { signal } = request;
  for (const cause of [stop, AbortSignal.timeout(REQUEST_TIMEOUT_MS)])
    cause.addEventListener('abort', () => request.abort(cause.reason), { signal });
  return (await readBody((await send(key, input as AnyInput, signal)).json(), signal)) as ApiResponse<K>;
}

/** The untyped base of `callApi` and `useApi`. */
export async function requestJson(
  key: ContractKey,
  input: AnyInput,
  timeoutMs = REQUEST_TIMEOUT_MS,
): Promise<unknown> {
  const signal = AbortSignal.timeout(timeoutMs);
  return readBody((await send(key, input, signal)).json(), signal);
}

/**
 * Sends a request and returns the response's content.
 * @throws ApiError
 */
export async function fetchBlob<K extends ContractKey>(key: K, input: Input<K>): Promise<Blob> {
  const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
  return readBody((await send(key, input as AnyInput, signal)).blob(), signal);
}

/** Shows a job's progress until `request` is aborted. */
async function followJob(id: string, request: AbortController): Promise<void> {
  for (let heardMs = performance.now(); performance.now() - heardMs < JOB_SILENCE_MS;) {
    await new Promise((resolve) => {
      window.setTimeout(resolve, PROGRESS_INTERVAL_MS);
    });
    if (request.signal.aborted) return;
    showJob(id);
    const progress = (await callApi('GET /api/jobs').catch(() => [])).find((job) => job.id === id);
    if (progress === undefined) continue;
    heardMs = performance.now();
    showJob(id, progress);
  }
  request.abort(new ApiError(0, TOO_SLOW));
}

/**
 * Sends a request that may take long. The job tray shows it under `title`, with its progress and a button to cancel it.
 * @throws ApiError
 */
export async function runJob<K extends ContractKey>(key: K, input: Input<K>, title: string): Promise<Blob> {
  const id = crypto.randomUUID();
  const request = new AbortController();
  const cancel = (): void => {
    request.abort(new ApiError(0, CANCELLED));
    // A proxy may keep its own connection to the node open.
    callApi('DELETE /api/jobs/:id', { params: { id } }).catch(() => undefined);
  };
  addJob({ id, title, cancel });
  void followJob(id, request);
  try {
    return await readBody((await send(key, input as AnyInput, request.signal, id)).blob(), request.signal);
  } finally {
    request.abort();
    removeJob(id);
  }
}

/**
 * Runs a request as a job, and saves the response as a file once it is complete.
 * @throws ApiError
 */
export async function download<K extends ContractKey>(key: K, input: Input<K>, name: string): Promise<void> {
  saveFile(await runJob(key, input, name), name);
}

export function saveFile(content: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
