/** Sends requests to an in-memory panel and keeps cookies as a browser would. */
import { totpCode, totpStepOf } from './totp-code.js';
import type { OpenedPanel } from './open-panel.js';

export interface PanelResponse {
  readonly status: number;
  /** The full `Cookie` header that the browser would send next. */
  readonly cookie: string;
  readonly body: {
    readonly state?: string;
    readonly key?: string;
    readonly challenge?: string;
    readonly error?: { readonly code: string; readonly fields?: readonly { readonly path: string }[] };
    readonly account?: {
      readonly name: string;
      readonly roles: readonly string[];
      readonly passkeys: readonly object[];
    };
    readonly isFirst?: boolean;
  };
}

/** The host name shared by the panels of all nodes. */
export const HOST = 'wardline.hospital.example:8443';

function keep(cookie: string, set: readonly { readonly name: string; readonly value: string }[]): string {
  const kept = new Map(
    cookie
      .split('; ')
      .filter(Boolean)
      .map((one) => one.split(/=(.*)/, 2) as [string, string]),
  );
  for (const { name, value } of set)
    if (value === '') kept.delete(name);
    else kept.set(name, value);
  return [...kept].map(([name, value]) => `${name}=${value}`).join('; ');
}

/** Sends a POST request. `/api/session` without a payload is sent as a GET, which returns the current session. */
export async function post(
  panel: OpenedPanel,
  url: string,
  payload?: object,
  cookie = '',
): Promise<PanelResponse> {
  const method = payload === undefined && url === '/api/session' ? 'GET' : 'POST';
  const headers = { ...panel.headers(cookie === '' ? undefined : cookie), host: HOST };
  const answer = await panel.server.inject({
    method,
    url,
    headers,
    ...(payload === undefined ? {} : { payload }),
  });
  return { status: answer.statusCode, cookie: keep(cookie, answer.cookies), body: answer.json() };
}

export const totpCodeOf = (key: string, panel: OpenedPanel): string =>
  totpCode(key, totpStepOf(panel.clock.wallMs()));
