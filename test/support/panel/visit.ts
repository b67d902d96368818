/** What a browser does with a panel without a network: it sends what it has been given, and keeps the cookies. */
import { decodeBase32, totpCode, totpStepOf } from '../../../web-admin/auth/totp.js';
import type { OpenedPanel } from './open-panel.js';

export interface Answer {
  readonly status: number;
  /** All that the browser has now. */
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

/** The host name that the panels of all nodes have. */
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

/** Without a payload, who is logged in is asked. */
export async function post(panel: OpenedPanel, url: string, payload?: object, cookie = ''): Promise<Answer> {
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

export const codeOf = (key: string, panel: OpenedPanel): string =>
  totpCode(decodeBase32(key), totpStepOf(panel.clock.wallMs()));
