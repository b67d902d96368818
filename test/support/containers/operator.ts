/** What an operator does to a site of containers: at the consoles, and in the panel through its API. */
import type { Operation } from '../../../ops/runner/plan.js';
import { decodeBase32, totpCode, totpStepOf } from '../../../web-admin/auth/totp.js';
import type { ApiResponse, Body, ContractKey } from '../../../web-admin/http/contract.js';
import { notYet, waitFor } from '../wait.js';
import { CARRIER_ADDRESS, clock, type ContainerSite } from './container-site.js';
import type { ConsoleCommand, Container } from './container.js';

export const ANSWERS = {
  serviceAddress: '10.77.0.11',
  timeServer: '10.77.0.254',
  areaCode: '10',
  departments: [
    { id: 'emergency', names: { zh: '急诊', en: 'Emergency' }, numbers: ['120'], isEmergency: true },
    { id: 'reception', names: { zh: '总机', en: 'Reception' }, numbers: ['+861065129000'], isRecorded: true },
  ],
  trunk: { host: CARRIER_ADDRESS, callerId: '+861065129000' },
  keys: { custodians: ['Li Wei', 'Zhang Min'], pin: 'a PIN of the test', isPinStored: true },
  administrator: { name: 'li.na', displayName: '李娜', password: 'a password of the test' },
};

type InvitationBody = Body<'POST /api/membership/invitations'>;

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

export const SLOW = { deadlineMs: 120_000, intervalMs: 1000 };

export function waitForOutput(command: ConsoleCommand, pattern: RegExp): Promise<string> {
  const probe = () => pattern.exec(command.output())?.[1] ?? notYet(command.output());
  return waitFor(`the console shows ${String(pattern)}`, probe, { ...SLOW, intervalMs: 200 });
}

export class Operator {
  readonly joinKey: string;
  readonly #site: ContainerSite;

  private constructor(site: ContainerSite, joinKey: string) {
    this.#site = site;
    this.joinKey = joinKey;
  }

  /** Runs `wardline init` with `ANSWERS`, and logs in. */
  static async initialise(site: ContainerSite, machine: Container): Promise<Operator> {
    return Operator.logIn(site, await machine.run('wardline init --answers -', JSON.stringify(ANSWERS)));
  }

  /** Logs in for the first time. @param printed The output of `wardline init`. */
  static async logIn(site: ContainerSite, printed: string): Promise<Operator> {
    const operator = new Operator(site, /Join key: (\S+)/.exec(printed)?.[1] ?? '');
    const { name, password } = ANSWERS.administrator;
    await operator.call('POST /api/session', { name, password });
    const { key } = await operator.call('POST /api/session/totp/enrol', {});
    await operator.call('POST /api/session/totp', {
      code: totpCode(decodeBase32(key), totpStepOf(clock.wallMs())),
    });
    return operator;
  }

  /**
   * Calls the API of the first node, with curl.
   * @param parameter The value of the path's parameter.
   * @throws An error with the API's error as its message.
   */
  async call<K extends ContractKey>(key: K, body?: object, parameter = ''): Promise<ApiResponse<K>> {
    const [method = '', path = ''] = key.split(' ');
    const cookies = `${this.#site.folder}/cookies`;
    const data =
      body === undefined ? [] : ['-H', 'Content-Type: application/json', '-d', JSON.stringify(body)];
    const text = await this.#site.runInRouter(
      ...[
        'curl',
        '-skS',
        '-m',
        '20',
        '-X',
        method,
        '-b',
        cookies,
        '-c',
        cookies,
        '-H',
        'X-Wardline: 1',
        ...data,
      ],
      `https://10.77.0.1:8443${path.replace(/:\w+/, parameter)}`,
    );
    if (text.startsWith('{"error":')) throw new Error(text);
    return JSON.parse(text) as ApiResponse<K>;
  }

  startJoin(machine: Container, token: string, joinKey = this.joinKey): ConsoleCommand {
    return machine.start(`wardline join ${token}`, `${joinKey}\n`);
  }

  /**
   * Admits a machine with the words on its console, which the panel accepts only if they are its own.
   * @returns The time from Admit until the machine is in service.
   */
  async admit(invitationId: string, joining: ConsoleCommand): Promise<number> {
    const words = await waitForOutput(joining, /Verification words: (.*)\n/);
    const { operationId } = await this.call(
      'POST /api/membership/invitations/:invitationId/admit',
      { words },
      invitationId,
    );
    const probe = async () => {
      const found = (await this.call(
        'GET /api/operations/:operationId',
        undefined,
        operationId,
      )) as Operation;
      return found.endedWallMs === undefined ? notYet(JSON.stringify(found.steps)) : found;
    };
    const {
      state,
      steps,
      startedWallMs,
      endedWallMs = 0,
    } = await waitFor('the admission has ended', probe, {
      deadlineMs: 300_000,
      intervalMs: 2000,
    });
    if (state !== 'passed' || (await joining.exitCode) !== 0)
      throw new Error(`the admission failed: ${JSON.stringify(steps)}\n${joining.output()}`);
    return endedWallMs - startedWallMs;
  }

  /** Creates a token, runs `wardline join` and admits the machine. Returns the result of `admit`. */
  async join(machine: Container, request: InvitationBody): Promise<number> {
    const { invitationId, token } = await this.call('POST /api/membership/invitations', request);
    return this.admit(invitationId, this.startJoin(machine, token));
  }
}
