/**
 * Does what only the hospital's staff can do, through the panel's API and with the demo accounts: they add an alert
 * channel, decide about speech recognition, and sign a voicemail grant.
 */
import { createHash, generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { canonicalize } from 'json-canonicalize';
import type { DemoRole } from '#appliance/business/base/model/roles.js';
import type { Clock } from '#cluster/base/clock.js';
import type { Box } from '../box.js';
import type { StartArguments } from '../command/start-arguments.js';
import { retrySetUp } from '../retry-set-up.js';
import { inLanguage } from './in-language.js';
import { findPoweredNode } from './lab-demo.js';

type Send = <Result>(path: string, body?: object) => Promise<Result>;

interface GrantRequest {
  readonly requestId: string;
  readonly grant: object;
}

const POLL_INTERVAL_MS = 5000;
const REQUEST_TIMEOUT_MS = 15_000;
/** The simulated callers leave their messages there. */
const MAILBOX = 'reception';
const CHANNEL = {
  name: '值班手机（演示） Duty phone (demo)',
  kind: 'sms',
  numbers: ['13700000009'],
  severity: 'critical',
  isEnabled: true,
};

/** Returns a client with its own session. A request with a body is a POST. */
function openClient(panelUrl: string): Send {
  let cookie = '';
  return async <Result>(path: string, body?: object) => {
    const sent = request(`${panelUrl}api/${path}`, {
      method: body === undefined ? 'GET' : 'POST',
      headers: {
        cookie,
        'x-wardline': '1',
        'x-wardline-revision': '*',
        ...(body && { 'content-type': 'application/json' }),
      },
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
      agent: false,
      // The certificate is self-signed and the connection is local.
      rejectUnauthorized: false,
    });
    sent.on('error', () => undefined).end(JSON.stringify(body));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const answer = await text(response);
    if (response.statusCode !== 200) throw new Error(`${path}: ${String(response.statusCode)} ${answer}`);
    cookie = response.headers['set-cookie']?.map((one) => one.split(';')[0]).join('; ') ?? cookie;
    return JSON.parse(answer) as Result;
  };
}

/** A person with an approval key, which a real user has in the browser. */
class Signer {
  readonly send: Send;
  readonly #role: DemoRole;
  readonly #privateKey: KeyObject;
  readonly #spki: Buffer;

  constructor(panelUrl: string, role: DemoRole) {
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    this.send = openClient(panelUrl);
    this.#role = role;
    this.#privateKey = privateKey;
    this.#spki = publicKey.export({ format: 'der', type: 'spki' });
  }

  async logIn(language: string): Promise<void> {
    await this.send('session/demo', { role: this.#role, language });
    const key = this.#spki.toString('base64url');
    await this.send('approval-keys', { kind: 'browserKey', key, label: 'npm start' });
  }

  decide({ requestId, grant }: GrantRequest, decision: 'sign' | 'approve'): Promise<GrantRequest> {
    const key = { key: this.#privateKey, dsaEncoding: 'ieee-p1363' } as const;
    const approval = {
      credentialId: createHash('sha256').update(this.#spki).digest('base64url'),
      signature: sign('sha256', Buffer.from(canonicalize(grant)), key).toString('base64url'),
    };
    return this.send(`recording-requests/${requestId}/decision`, { decision, approval });
  }
}

async function grantVoicemail(officer: Signer, manager: Signer): Promise<void> {
  if ((await officer.send<unknown[]>('voicemail-grants')).length > 0) return;
  const path = `voicemail-grants/${MAILBOX}`;
  const members = await officer.send<{ readonly accountId: string }[]>(`${path}/members`);
  const listenerIds = members.map(({ accountId }) => accountId);
  const requested = await officer.send<GrantRequest>(`${path}/requests`, { listenerIds });
  await manager.decide(await officer.decide(requested, 'sign'), 'approve');
}

/**
 * Waits for the visitor's first demo login. Until then the visitor may still choose the setup code and a site without demo accounts.
 * @throws If `signal` is aborted, or the panel refuses a step for a minute.
 */
export async function setUpAsStaff(
  box: Box,
  panelUrl: string,
  { language = 'zh', speech }: Pick<StartArguments, 'language' | 'speech'>,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  const [officer, manager] = [new Signer(panelUrl, 'complianceOfficer'), new Signer(panelUrl, 'dutyManager')];
  const hasAccounts = async (): Promise<boolean> => {
    const node = findPoweredNode(box);
    return node !== undefined && (await box.runService(node, 'hasDemoAccounts'));
  };
  do await clock.sleep(POLL_INTERVAL_MS, signal);
  while (!(await hasAccounts().catch(() => false)));
  await retrySetUp(clock, async () => {
    if (signal.aborted) return;
    await manager.logIn(language);
    await officer.logIn(language);
    if ((await manager.send<unknown[]>('alert-channels')).length === 0)
      await manager.send('alert-channels', { ...inLanguage(CHANNEL, language), language });
    await grantVoicemail(officer, manager);
    if (speech === undefined) await manager.send('speech/decision', { isDeclined: true });
  });
}
