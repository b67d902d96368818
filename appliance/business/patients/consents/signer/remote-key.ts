/** Signs through a CA's service with the Cloud Signature Consortium API, version 1.0.4. Only a hash leaves the node. */
import { createHash, X509Certificate } from 'node:crypto';
import type { Connector } from '#cluster/outbound/connector.js';
import { basicAuthorization, findJsonBody, sendHttp } from '#cluster/outbound/http.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';
import { OID, signatureAlgorithmOf } from './cms.js';
import { DeniedError } from './jobs.js';
import type { SigningKey } from './signing-key.js';

const TIMEOUT_MS = 15_000;

/** The fields of all responses that are used. */
interface Answer {
  readonly error?: unknown;
  readonly access_token?: string;
  readonly cert?: { readonly certificates?: readonly string[] };
  readonly SAD?: string;
  readonly signatures?: readonly string[];
}

async function post(
  connector: Connector,
  settings: ConsentSettings,
  name: string,
  authorization: string | undefined,
  body: object,
): Promise<Answer> {
  const { serviceUrl = '' } = settings;
  const response = await sendHttp(connector, {
    method: 'POST',
    url: new URL(`${serviceUrl.replace(/\/$/, '')}/${name}`),
    headers: { 'content-type': 'application/json', ...(authorization !== undefined && { authorization }) },
    body: JSON.stringify(body),
    tls: { ca: settings.caCertificate },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const answer = (findJsonBody(response.body.toString()) ?? {}) as Answer;
  if (response.status === 200) return answer;
  const code = typeof answer.error === 'string' ? answer.error.slice(0, 40) : '';
  const problem = `${name} answered HTTP ${String(response.status)} ${code}`.trim();
  throw ['authentication_error', 'invalid_pin'].includes(code)
    ? new DeniedError(problem)
    : new Error(problem);
}

function required<T>(value: T | undefined, field: string): T {
  if (value === undefined) throw new Error(`the response has no ${field}`);
  return value;
}

export async function remoteKey(connector: Connector, settings: ConsentSettings): Promise<SigningKey> {
  const { credentialId: credentialID, username, password, pin } = settings;
  const login =
    username &&
    (await post(connector, settings, 'auth/login', basicAuthorization(username, password ?? ''), {}));
  const token = login ? required(login.access_token, 'access token') : password;
  const call = (name: string, body: object): Promise<Answer> =>
    post(connector, settings, name, token && `Bearer ${token}`, { credentialID, ...body });
  const { cert } = await call('credentials/info', { certificates: 'chain' });
  const [first, ...others] = (cert?.certificates ?? []).map(
    (one) => new X509Certificate(Buffer.from(one, 'base64')),
  );
  const own = required(first, 'certificate');
  return {
    certificates: [own, ...others],
    sign: async (data) => {
      const hash = [createHash('sha256').update(data).digest('base64')];
      const { SAD } = await call('credentials/authorize', { numSignatures: 1, hash, PIN: pin });
      const request = {
        SAD: required(SAD, 'SAD'),
        hash,
        hashAlgo: OID.sha256,
        signAlgo: signatureAlgorithmOf(own),
      };
      const { signatures } = await call('signatures/signHash', request);
      return Buffer.from(required(signatures?.[0], 'signature'), 'base64');
    },
  };
}
