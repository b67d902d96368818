/** A person with a browser and an authenticator app, who uses only the public API of a panel outside demo mode. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Box } from '#ops/tooling/lab/box.js';
import { totpCode, totpStepOf } from './totp-code.js';
import type { AccountView, SessionView } from '#web-admin/auth/session-view.js';
import type { OpenedPanel } from './open-panel.js';

const TICK_MS = 100;

type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

interface Browser {
  /** Returns the body of the response. */
  send(method: Method, path: string, body?: object): Promise<string>;
  wallMs(): number;
}

export type NewAccount = AccountView & { readonly enrolmentCode: string };

export class Person {
  readonly name: string;
  password = 'plum blossom over the east ward';
  #totpKey = '';
  readonly #browser: Browser;

  private constructor(name: string, browser: Browser) {
    this.name = name;
    this.#browser = browser;
  }

  /** @param headers Replace the person's own cookies, or add an API key. */
  static at(panel: OpenedPanel, name: string, headers: Record<string, string> = {}): Person {
    const cookies = new Map<string, string>();
    return new Person(name, {
      wallMs: () => panel.clock.wallMs(),
      send: async (method, path, body) => {
        // A revocation covers its own millisecond.
        await panel.clock.advance(1);
        const cookie = [...cookies].map((pair) => pair.join('=')).join('; ');
        const pending = Promise.resolve(
          panel.server.inject({
            method,
            url: `/api/${path}`,
            headers: { ...panel.headers(cookie), ...headers },
            ...(body && { payload: body }),
          }),
        );
        // Some handlers sleep on the panel's clock, so time passes there too while a response is outstanding.
        while ((await Promise.race([pending, sleep(TICK_MS)])) === undefined)
          await panel.clock.advance(TICK_MS);
        const response = await pending;
        for (const one of response.cookies) cookies.set(one.name, one.value);
        return response.body;
      },
    });
  }

  /** Logs in a new, confirmed account. */
  static async confirmed(panel: OpenedPanel, ...roles: readonly string[]): Promise<Person> {
    const name = `someone-${String(panel.identity.options.cache.accounts.length)}`;
    return Person.at(panel, name, { cookie: await panel.logIn(roles) });
  }

  /** @param resolve Returns the address to which the panel's host name currently leads. */
  static inLab(box: Box, resolve: () => string, name: string): Person {
    const jar = `${box.stateFolder}/cookies-${name}`;
    const curl = [
      'curl',
      '-skS',
      '-m',
      '30',
      '-b',
      jar,
      '-c',
      jar,
      '-H',
      'X-Wardline: 1',
      '-H',
      'X-Wardline-Revision: *',
    ];
    return new Person(name, {
      wallMs: () => Date.now(),
      send: (method, path, body) => {
        const data = body === undefined ? [] : ['--json', JSON.stringify(body)];
        return box.runIn(
          'his',
          [...curl, '-X', method, ...data, `https://${resolve()}:8443/api/${path}`],
          35_000,
        );
      },
    });
  }

  send(path: string, body?: object, method: Method = body ? 'POST' : 'GET'): Promise<string> {
    return this.#browser.send(method, path, body);
  }

  /** Returns the error code, or `ok`. */
  async attempt(...request: Parameters<Person['send']>): Promise<string> {
    return /^\{"error":\{"code":"(\w+)"/.exec(await this.send(...request))?.[1] ?? 'ok';
  }

  /** @throws An error with the API's error as its message. */
  async call<T>(...request: Parameters<Person['send']>): Promise<T> {
    const text = await this.send(...request);
    if (text.startsWith('{"error":')) throw new Error(`${request[0]}: ${text}`);
    return JSON.parse(text) as T;
  }

  async account(): Promise<AccountView> {
    return (await this.call<SessionView>('session')).account!;
  }

  /** Sends the first step of a login, and passes 2FA. An account without a factor enrols one. */
  async enter(path: string, body: object): Promise<this> {
    const { twoFactor } = await this.call<SessionView>(path, body);
    const isNew = twoFactor?.enrol === true;
    if (isNew) this.#totpKey = (await this.call<{ key: string }>('session/totp/enrol', {})).key;
    // Each time step is accepted once, and so is the next one.
    const step = totpStepOf(this.#browser.wallMs()) + (isNew ? 0 : 1);
    await this.call('session/totp', { code: totpCode(this.#totpKey, step) });
    return this;
  }

  logIn(): Promise<this> {
    return this.enter('session', { name: this.name, password: this.password });
  }

  found(code: string): Promise<this> {
    return this.enter('session/first', {
      code,
      name: this.name,
      displayName: this.name,
      password: this.password,
    });
  }

  enrol(code: string): Promise<this> {
    return this.enter('session/enrolment', { code, name: this.name, password: this.password });
  }

  create(name: string, roles: readonly string[], more: object = {}): Promise<NewAccount> {
    return this.call('accounts', { name, displayName: name, roles, departments: [], ...more });
  }

  async change(name: string, fields: object): Promise<NewAccount> {
    const { accountId, revision } = (await this.call<AccountView[]>('accounts')).find(
      (one) => one.name === name,
    )!;
    return this.call(`accounts/${accountId}`, { revision, ...fields }, 'PATCH');
  }

  /** Asks the owner for the check code, and enters it. Returns the result of `attempt`. */
  async vouchFor(owner: Person): Promise<string> {
    const { accountId, checkCode } = await owner.account();
    return this.attempt(`accounts/${accountId}/confirmation`, { checkCode });
  }

  /** Returns the approval's ID. */
  async request(kind: string, subject: string): Promise<string> {
    return (await this.call<{ approvalId: string }>('approvals', { kind, subject, reason: 'test', hours: 1 }))
      .approvalId;
  }

  /** Returns the result of `attempt`. */
  approve(approvalId: string): Promise<string> {
    return this.attempt(`approvals/${approvalId}/decision`, { decision: 'approve' });
  }
}
