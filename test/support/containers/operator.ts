/** What an operator does to a site of containers: at the consoles, and in the panel through its API. */
import { randomUUID } from 'node:crypto';
import { copyFile, readFile, rename } from 'node:fs/promises';
import type { Operation } from '#ops/runner/plan.js';
import { totpCode, totpStepOf } from '../panel/totp-code.js';
import { listChanges } from '#web-admin/features/site/addresses/model/list-changes.js';
import type { ApiResponse, Body, ContractKey } from '#web-admin/http/contract.js';
import { notYet, waitFor } from '../wait.js';
import { CARRIER_ADDRESS, clock, type BuiltPackage, type ContainerSite } from './container-site.js';
import type { ConsoleCommand, Container } from './container.js';
import { GUIDE_COMMANDS } from './guide.js';

export const ANSWERS = {
  serviceAddress: '10.77.0.11',
  timeServer: '10.77.0.254',
  areaCode: '10',
  departments: [
    {
      id: 'emergency',
      names: { zh: '急诊', en: 'Emergency' },
      numbers: ['120', '+861065120120'],
      isEmergency: true,
    },
    { id: 'reception', names: { zh: '总机', en: 'Reception' }, numbers: ['+861065129000'], isRecorded: true },
  ],
  trunk: { host: CARRIER_ADDRESS, callerId: '+861065129000' },
  keys: {
    custodians: ['Li Wei', 'Zhang Min'],
    pin: '7c1e-94ab-03f6-d852-6be0-a739-4fd1-28c5',
    isPinStored: true,
  },
  administrator: { name: 'li.na', displayName: '李娜', password: 'a password of the test' },
};

type InvitationBody = Body<'POST /api/membership/invitations'>;
type AddressBody = Body<'POST /api/addresses/changes'>;

export const PARTNER: InvitationBody = {
  kind: 'node',
  hostId: 'b',
  address: '10.77.0.2',
  serviceAddress: '10.77.0.12',
};
export const DR_NODE: InvitationBody = {
  kind: 'dr',
  hostId: 'd',
  address: '10.78.0.1',
  serviceAddress: '10.78.0.11',
  subnet: '10.78.0.0/24',
  gateway: '10.78.0.254',
};

export const PANEL_URL = 'https://10.77.0.1:8443';
const CHUNK_BYTES = 720 * 1024;

export const SLOW = { deadlineMs: 120_000, intervalMs: 1000 };

export function waitForOutput(command: ConsoleCommand, pattern: RegExp): Promise<string> {
  const probe = () => pattern.exec(command.output())?.[1] ?? notYet(command.output());
  return waitFor(`the console shows ${String(pattern)}`, probe, { ...SLOW, intervalMs: 200 });
}

export class Operator {
  readonly joinKey: string;
  readonly #site: ContainerSite;
  readonly #cookies: string;
  #founderCode: string | undefined;
  #login = { name: '', password: '', key: '' };
  #address = new URL(PANEL_URL).hostname;
  /** Where the panel is going, if its address is being changed. */
  #otherAddress: string | undefined;

  constructor(site: ContainerSite, joinKey: string, name = ANSWERS.administrator.name) {
    this.#site = site;
    this.#cookies = `${site.folder}/cookies-${name}`;
    this.joinKey = joinKey;
  }

  /** Runs `wardline init` unattended, and logs in. */
  static async initialise(
    site: ContainerSite,
    machine: Container,
    answers: object = ANSWERS,
    options = '',
  ): Promise<Operator> {
    await machine.run('cat > /tmp/answers.json', JSON.stringify(answers));
    const init = GUIDE_COMMANDS.initUnattended.replace('FILE', '/tmp/answers.json');
    return Operator.logIn(site, await machine.run(`${init} ${options}`));
  }

  /** Logs in for the first time. @param printed The output of `wardline init`. */
  static async logIn(
    site: ContainerSite,
    printed: string,
    account = ANSWERS.administrator,
  ): Promise<Operator> {
    const operator = new Operator(site, /Join key: (\S+)/.exec(printed)?.[1] ?? '', account.name);
    operator.#founderCode = /Second founder.* code (\S+)/.exec(printed)?.[1];
    await operator.#logIn(account);
    return operator;
  }

  /** Enrols the second founder and logs in. */
  async addColleague(): Promise<Operator> {
    const [name, old, password] = ['chen.jie', 'an assigned password 7', 'a chosen password 8'];
    const account = { name, password: old };
    const colleague = new Operator(this.#site, '', name);
    const code = this.#founderCode ?? '';
    await colleague.call('POST /api/session/first', { code, name, displayName: '陈杰', password: old });
    await colleague.#logIn(account);
    await colleague.call('POST /api/session/password', { old, password });
    colleague.#login.password = password;
    return colleague;
  }

  /** Adds an auditor, whom a node's console confirms, and logs in. This ends the set-up mode. */
  async addAuditor(node: Container): Promise<Operator> {
    const [name, password] = ['zhao.lei', 'a chosen password 6'];
    const account = { name, displayName: '赵磊', roles: ['auditor'], departments: [] };
    const { enrolmentCode: code } = await this.call('POST /api/accounts', account);
    const auditor = new Operator(this.#site, '', name);
    await auditor.call('POST /api/session/enrolment', { name, code, password });
    await auditor.#logIn({ name, password });
    const [, checkCode = ''] =
      /"checkCode":"(.+?)"/.exec(JSON.stringify(await auditor.call('GET /api/session'))) ?? [];
    await node.run(`wardline account confirm ${name} --by ${this.#login.name} --check-code ${checkCode}`);
    return auditor;
  }

  /** Returns a new session on the panel of another node. A code works once, so call it at most every 30 s. */
  async logInAt(address: string): Promise<Operator> {
    const { name, password, key } = this.#login;
    const other = await this.connectTo(address);
    other.#login = this.#login;
    await other.call('POST /api/session', { name, password });
    await other.call('POST /api/session/totp', { code: totpCode(key, totpStepOf(clock.wallMs())) });
    return other;
  }

  async #logIn({ name, password }: Readonly<Record<'name' | 'password', string>>): Promise<void> {
    await this.call('POST /api/session', { name, password });
    const { key } = await this.call('POST /api/session/totp/enrol', {});
    this.#login = { name, password, key };
    await this.call('POST /api/session/totp', {
      code: totpCode(key, totpStepOf(clock.wallMs())),
    });
  }

  /** Returns the same session on the panel of another node. */
  async connectTo(address: string): Promise<Operator> {
    const other = new Operator(this.#site, this.joinKey, randomUUID());
    other.#address = address;
    await copyFile(this.#cookies, other.#cookies);
    return other;
  }

  async readSessionToken(): Promise<string> {
    return /__Host-wardline\t(\S+)/.exec(await readFile(this.#cookies, 'utf8'))?.[1] ?? '';
  }

  /**
   * Calls the API of the first node, with curl.
   * @param parameter The value of the path's parameter or, if the path has none, a query such as `?limit=5`.
   * @throws An error with the API's error as its message.
   */
  async call<K extends ContractKey>(key: K, body?: object, parameter = ''): Promise<ApiResponse<K>> {
    const [method = '', path = ''] = key.split(' ');
    // curl empties its cookie jar before writing it, so a concurrent request could find no session there.
    const jar = `${this.#cookies}-${randomUUID()}`;
    const session = ['-b', this.#cookies, '-c', jar, '-H', 'X-Wardline: 1', '-H', 'X-Wardline-Revision: *'];
    const data = body === undefined ? [] : ['-H', 'Content-Type: application/json', '--data-binary', '@-'];
    const url = `${PANEL_URL}${path.replace(/:\w+|$/, parameter)}`;
    await this.#followPanel();
    const target = ['--connect-to', `::${this.#address}:`];
    const text = await this.#site.runInRouter(
      ['curl', '-skS', '-m', '20', '-X', method, ...target, ...session, ...data, url],
      JSON.stringify(body ?? ''),
    );
    await rename(jar, this.#cookies);
    if (text.startsWith('{"error":')) throw new Error(text);
    return JSON.parse(text) as ApiResponse<K>;
  }

  async download(path: string, ...more: readonly string[]): Promise<Buffer> {
    const file = `${this.#site.folder}/download-${randomUUID()}`;
    const options = ['--connect-to', `::${this.#address}:`, '-b', this.#cookies, '-o', file, ...more];
    await this.#site.runInRouter(['curl', '-fskS', ...options, `${PANEL_URL}${path}`]);
    return readFile(file);
  }

  async #followPanel(): Promise<void> {
    const address = this.#otherAddress;
    if (address === undefined) return;
    const target = `TCP:${address}:${new URL(PANEL_URL).port},connect-timeout=1`;
    const answer = await this.#site
      .runInRouter(['socat', '-u', 'OPEN:/dev/null', target])
      .catch(() => undefined);
    if (answer !== undefined) [this.#address, this.#otherAddress] = [address, undefined];
  }

  startJoin(machine: Container, token: string, joinKey = this.joinKey): ConsoleCommand {
    return machine.start(GUIDE_COMMANDS.join.replace('TOKEN', token), `${joinKey}\n`);
  }

  /**
   * Admits a machine with the words on its console, which the panel accepts only if they are its own.
   * @returns The time from Admit until the machine is in service.
   */
  async admit(invitationId: string, joining: ConsoleCommand): Promise<number> {
    const words = await waitForOutput(joining, /Verification words: (.*)\n/);
    const admit = (more = {}) =>
      this.call('POST /api/membership/invitations/:invitationId/admit', { words, ...more }, invitationId);
    // A machine that a test replaces is beyond repair.
    const { operationId } = await admit().catch((error: unknown) => {
      if (!String(error).includes('HOST_HAS_ONLY_COPY')) throw error;
      return admit({ acceptsLoss: true });
    });
    return this.waitForAdmission(operationId, joining);
  }

  /** Returns the result of `admit`. */
  async waitForAdmission(operationId: string, joining: ConsoleCommand): Promise<number> {
    const { state, steps, startedWallMs, endedWallMs = 0 } = await this.waitForOperation(operationId);
    if (state !== 'passed' || (await joining.exitCode) !== 0)
      throw new Error(`the admission failed: ${JSON.stringify(steps)}\n${joining.output()}`);
    return endedWallMs - startedWallMs;
  }

  waitForOperation(operationId: string): Promise<Operation> {
    const probe = async () => {
      const found = await this.call('GET /api/operations/:operationId', undefined, operationId);
      const unusual = found.steps.filter(({ state }) => state !== 'done' && state !== 'pending');
      return found.endedWallMs === undefined ? notYet(JSON.stringify(unusual)) : found;
    };
    return waitFor('the operation has ended', probe, { deadlineMs: 420_000, intervalMs: 2000 });
  }

  /**
   * Starts a change of addresses, and returns the ID of its operation.
   * @param colleague Approves it. It is needed once the second founder has enrolled.
   */
  async startReaddress(request: AddressBody, colleague?: Operator): Promise<string> {
    const start = () => this.call('POST /api/addresses/changes', request);
    const { operationId, plan } = await start().catch(async (error: unknown) => {
      if (colleague === undefined || !String(error).includes('PANEL_APPROVAL_REQUIRED')) throw error;
      const approve = async () => {
        const approvals = await colleague.call('GET /api/approvals');
        const asked = approvals.find(({ kind, state }) => kind === 'changeNetwork' && state === 'pending');
        if (asked === undefined) return notYet(approvals);
        await colleague.call(
          'POST /api/approvals/:approvalId/decision',
          { decision: 'approve' },
          asked.approvalId,
        );
        return true;
      };
      await waitFor('the change is approved', approve, SLOW);
      return waitFor('the change has started', start, SLOW);
    });
    for (const operator of colleague === undefined ? [this] : [this, colleague]) {
      const move = listChanges(plan).find(({ from }) => from === operator.#address);
      operator.#otherAddress = move?.to;
    }
    return operationId;
  }

  /** Gives machines new addresses, and returns the operation once it has ended. The session follows its panel. */
  async readdress(request: AddressBody, colleague?: Operator): Promise<Operation> {
    return this.waitForOperation(await this.startReaddress(request, colleague));
  }

  /** Uploads a package, or another file, for an upgrade. */
  async upload({ file }: Pick<BuiltPackage, 'file'>): Promise<void> {
    const content = await readFile(file);
    for (let offset = 0; offset < content.length; offset += CHUNK_BYTES) {
      const base64 = content.toString('base64', offset, offset + CHUNK_BYTES);
      await this.call('PUT /api/upgrade/package', { offset, base64 });
    }
    await this.call('POST /api/upgrade/package/finish');
  }

  /** Starts an upgrade without a drill, which the colleague approves, once the site is healthy. Returns its ID. */
  async startUpgrade({ version }: BuiltPackage, colleague: Operator): Promise<string> {
    const isHealthy = async () => {
      const { refusals } = await this.call('GET /api/upgrade');
      return refusals.every(({ code }) => code === 'UPGRADE_NO_DRILL') || notYet(refusals);
    };
    await waitFor('the site is healthy', isHealthy, SLOW);
    const request = { kind: 'upgradeOverride', subject: version, reason: 'a test', hours: 1 };
    const { approvalId } = await this.call('POST /api/approvals', request);
    await colleague.call('POST /api/approvals/:approvalId/decision', { decision: 'approve' }, approvalId);
    return (await this.call('GET /api/upgrade')).operationId ?? '';
  }

  /** Creates a token, runs `wardline join` and admits the machine. Returns the result of `admit`. */
  async join(machine: Container, request: InvitationBody): Promise<number> {
    const { invitationId, token } = await this.call('POST /api/membership/invitations', request);
    return this.admit(invitationId, this.startJoin(machine, token));
  }
}
