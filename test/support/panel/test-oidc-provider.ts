/**
 * A test OpenID Connect provider: oidc-provider on the loopback interface, over TLS. It differs from a real one only in
 * logging every visitor in without asking for credentials.
 */
import { writeFileSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import { request, type RequestOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { Provider } from 'oidc-provider';
import type { OidcSettings } from '#firmware-config/schema/sign-in.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { makeLoopbackCertificate } from './loopback-certificate.js';

export const PANEL_URL = 'https://panel.hospital.example/';
const CLIENT = { client_id: 'wardline', client_secret: 'a secret of the panel and the provider' };

interface TestOidcProvider {
  readonly settings: OidcSettings;
  /** The subjects that the provider's administrator has disabled. */
  readonly disabled: Set<string>;
  /**
   * Follows a provider URL as a browser would.
   * @returns The panel URL at which the redirects end.
   */
  readonly visit: (url: string, factors: readonly string[]) => Promise<string>;
}

function listen(server: Server): Promise<number> {
  return new Promise((resolve) => {
    server.listen(0, '127.0.0.1', () => {
      resolve((server.address() as AddressInfo).port);
    });
  });
}

function configuration(disabled: ReadonlySet<string>, panelUrl: string): Readonly<Record<string, unknown>> {
  return {
    clients: [
      {
        ...CLIENT,
        grant_types: ['authorization_code', 'refresh_token'],
        redirect_uris: [panelUrl],
        token_endpoint_auth_method: 'client_secret_post',
      },
    ],
    claims: { openid: ['sub', 'amr'], profile: ['name', 'preferred_username', 'groups'] },
    findAccount: (_context: unknown, accountId: string) =>
      disabled.has(accountId)
        ? undefined
        : {
            accountId,
            claims: async () => ({
              sub: accountId,
              preferred_username: 'Sun.Li',
              name: '孙丽',
              groups: ['nurses', 'choir'],
            }),
          },
    issueRefreshToken: () => true,
    rotateRefreshToken: true,
    features: { devInteractions: { enabled: false } },
    interactions: { url: () => '/proven' },
    pkce: { required: () => true },
    cookies: { keys: ['of the test'] },
  };
}

/** @param address The issuer's, if clients reach it through a relay. */
export async function startOidcProvider(
  t: TestContext,
  address = '127.0.0.1',
  panelUrl = PANEL_URL,
): Promise<TestOidcProvider> {
  const folder = makeFolder(t);
  const { key, certificate } = makeLoopbackCertificate(folder, address);
  const ca = readFileSync(certificate, 'utf8');
  const server = createServer({ key: readFileSync(key), cert: ca });
  const port = await listen(server);
  t.defer(() => {
    server.closeAllConnections();
    server.close();
  });
  const issuer = `https://${address}:${String(port)}`;
  const disabled = new Set<string>();
  const provider = new Provider(issuer, configuration(disabled, panelUrl));
  const answer = provider.callback();
  let factors: readonly string[] = [];
  server.on('request', (incoming, response) => {
    if (incoming.url !== '/proven') {
      answer(incoming, response);
      return;
    }
    void prove(provider, factors, incoming, response);
  });
  writeFileSync(`${folder}/client-secret`, `${CLIENT.client_secret}\n`);
  return {
    disabled,
    settings: {
      issuer,
      caFile: certificate,
      clientId: CLIENT.client_id,
      clientSecretFile: `${folder}/client-secret`,
      scope: 'openid profile',
      nameClaim: 'preferred_username',
      groupsClaim: 'groups',
      names: { zh: '统一登录', en: 'Hospital login' },
      groups: [{ group: 'nurses', roles: ['agent'], departments: [] }],
    },
    visit: (url, given) => {
      factors = given;
      return follow(url, ca);
    },
  };
}

type Handled = Parameters<ReturnType<Provider['callback']>>;

async function prove(
  provider: Provider,
  factors: readonly string[],
  ...[incoming, response]: Handled
): Promise<void> {
  const { prompt } = await provider.interactionDetails(incoming, response);
  const accountId = 'person 42';
  if (prompt.name === 'login') {
    await provider.interactionFinished(incoming, response, { login: { accountId, amr: factors } });
    return;
  }
  const grant = new provider.Grant({ accountId, clientId: CLIENT.client_id });
  grant.addOIDCScope('openid profile');
  await provider.interactionFinished(incoming, response, { consent: { grantId: await grant.save() } });
}

/** Follows redirects, keeping cookies, until they lead to the panel. */
async function follow(first: string, ca: string): Promise<string> {
  const cookies = new Map<string, string>();
  let url = first;
  while (!url.startsWith(PANEL_URL)) {
    const cookie = [...cookies].map(([name, value]) => `${name}=${value}`).join('; ');
    const { location, set } = await get(url, { ca, headers: { cookie } });
    for (const one of set) {
      const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(one) ?? [];
      cookies.set(name, value);
    }
    url = new URL(location, url).href;
  }
  return url;
}

function get(
  url: string,
  options: RequestOptions,
): Promise<{ readonly location: string; readonly set: readonly string[] }> {
  return new Promise((resolve, reject) => {
    request(url, options, (response) => {
      response.resume();
      const { location, 'set-cookie': set = [] } = response.headers;
      if (location === undefined) reject(new Error(`${url} answers ${String(response.statusCode)}`));
      else resolve({ location, set });
    })
      .on('error', reject)
      .end();
  });
}
