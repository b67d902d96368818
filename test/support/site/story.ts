/** The API of a story: a short end-to-end test that runs on the lab site shared by all of `test/stories`. */
import type { ControlCall } from '#cluster/contracts/call-control-status.js';
import type { Box } from '#ops/tooling/lab/box.js';
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';
import type { DemoRole } from '#appliance/business/base/model/roles.js';
import { isConnectedAt } from '#web-admin/features/telephony/conference/model/conference-rules.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { CARRIER_HZ, rings, type CallLab, type Party, type Phone } from '../box/call-lab.js';
import { SITE_NODES, type SiteNodeId } from '../box/test-box.js';
import { getChargedFile } from '../file-costs.js';
import type { TestContext } from '../spec.js';
import { eventually, notYet, waitFor } from '../wait.js';
import type { Hospital } from './hospital.js';
import { PanelSession } from './panel-session.js';

export const MAIN_NUMBER = '01065129000';
export const EMERGENCY_NUMBER = '01065129120';
/** The agent behind `site.panel('agent')`. The seat is not part of the emergency reserve, so it takes ordinary calls. */
export const PANEL_AGENT = { id: '1005', extension: '8005', seatId: 'seat-8005' };

/** An inbound call that an agent has answered. */
export interface ConnectedCall {
  readonly caller: Party;
  readonly agent: Party;
  /** Call IDs at the carrier's softphone and at the agent's softphone. */
  readonly callerLeg: string;
  readonly agentLeg: string;
}

/** One story's view of the shared site. The carrier sends its calls to the service address of node A. */
export class StorySite {
  readonly box: Box;
  readonly lab: CallLab;
  /** Phones that the story registered. They are logged out and unregistered after it. */
  readonly phones: Phone[] = [];

  constructor(box: Box, lab: CallLab) {
    this.box = box;
    this.lab = lab;
  }

  /** IDs of the on-premises nodes: `a` and `b`, or only `a` in single mode. */
  get nodes(): readonly SiteNodeId[] {
    return SITE_NODES.filter((id) => this.box.site.nodes.some((node) => node.id === id));
  }

  /** The node that the carrier does not call: `b`, or `a` in single mode. */
  get otherNode(): SiteNodeId {
    return this.nodes.at(-1) ?? 'a';
  }

  /** The service address of an on-premises node, or the DR node's own address, which it has without a promotion. */
  addressOf(nodeId: SiteNodeId | 'd' = 'a'): string {
    const { location, address, serviceAddress } = this.box.site.nodes.find(({ id }) => id === nodeId)!;
    return location === 'dr' ? address : (serviceAddress ?? address);
  }

  /** Logs in to the panel with the demo account of `role`. Each call opens a new session. */
  panel(role: DemoRole, node: SiteNodeId | 'd' = 'a'): Promise<PanelSession> {
    return PanelSession.logIn(this.box, this.addressOf(node), role);
  }

  /** Registers a demo phone (8001 to 8012) at the service address of `node`. */
  async registerPhone(
    extension: string,
    node: SiteNodeId = 'a',
    options: Partial<OpenUaCommand> = {},
  ): Promise<Phone> {
    const phone = await this.lab.plugIn(extension, options, node);
    this.phones.push(phone);
    return phone;
  }

  /** Registers a demo phone and logs in its demo agent: 1005 at 8005, and so on. */
  async logInAgent(
    extension: string,
    node: SiteNodeId = 'a',
    options: Partial<OpenUaCommand> = {},
  ): Promise<Phone> {
    const phone = await this.registerPhone(extension, node, options);
    await this.lab.logIn(phone, extension.replace(/^8/, '1'));
    return phone;
  }

  /** Places a call from the PSTN. @returns The call ID at the carrier's softphone. */
  dial(number: string, callerNumber: string): Promise<string> {
    return this.lab.trunk.call('carrier', number, callerNumber);
  }

  /** Waits until `phone` rings, answers it, and checks two-way audio with the caller. */
  async answer(phone: Phone, callerLeg: string, deadlineMs?: number): Promise<ConnectedCall> {
    const { lab } = this;
    const { id } = await lab.until(
      lab.phones,
      phone.extension,
      undefined,
      rings,
      `${phone.extension} rings`,
      deadlineMs,
    );
    await lab.phones.command({ do: 'answer', call: id });
    const caller: Party = [lab.trunk, 'carrier', callerLeg, CARRIER_HZ];
    const agent: Party = [lab.phones, phone.extension, id, phone.hz];
    await lab.waitForTwoWayAudio(caller, agent);
    return { caller, agent, callerLeg, agentLeg: id };
  }

  hearsMusic(callerLeg: string): Promise<void> {
    return this.lab.hears(this.lab.trunk, 'carrier', callerLeg, 'music');
  }

  /** Waits until node A has a call from this number that satisfies `fits`. */
  untilCall(
    callerNumber: string,
    description: string,
    fits: (call: ControlCall) => boolean,
  ): Promise<ControlCall> {
    return eventually(`the call of ${callerNumber} ${description}`, async () => {
      const calls = await this.box.requestCallControl('a', 'calls');
      return (
        calls.find((call) => JSON.stringify(call.caller).includes(callerNumber) && fits(call)) ??
        notYet(calls)
      );
    });
  }

  /** Waits until `node` handles exactly `count` calls. */
  async untilCallCount(node: SiteNodeId, count: number): Promise<void> {
    await waitFor(`node ${node} handles ${String(count)} calls`, async () => {
      const calls = await this.lab.request<readonly unknown[]>(node, 'calls');
      return calls.length === count || notYet(calls);
    });
  }

  /** Waits until every CDR of the caller is closed. @returns Their end reasons. */
  endReasons(callerNumber: string, node: SiteNodeId = 'a'): Promise<unknown[]> {
    const sql = `SELECT end_reason FROM calls WHERE caller LIKE '%${callerNumber}'`;
    return waitFor(
      `the CDR of ${callerNumber} is closed`,
      async () => {
        const reasons = (await this.lab.query(sql, node)).map(([reason]) => reason);
        return reasons.length > 0 && !reasons.includes(null) ? reasons : notYet(reasons);
      },
      { deadlineMs: 20_000, intervalMs: 200 },
    );
  }
}

/** The shared site together with the hospital's other systems. */
export class HospitalSite extends StorySite {
  readonly hospital: Hospital;

  constructor(box: Box, lab: CallLab, hospital: Hospital) {
    super(box, lab);
    this.hospital = hospital;
  }

  /** Logs in `PANEL_AGENT`, who answers a call from this number. Returns when the panel shows the call. */
  async serveCall(
    callerNumber: string,
    dialled = MAIN_NUMBER,
  ): Promise<ConnectedCall & { readonly callId: string }> {
    const [phone, panel] = await Promise.all([
      this.logInAgent(PANEL_AGENT.extension),
      this.panel('supervisor'),
    ]);
    const call = await this.answer(phone, await this.dial(dialled, callerNumber));
    const { callId } = await this.untilCall(callerNumber, 'exists', () => true);
    await eventually('the panel shows the connected call', async () => {
      const { calls } = await panel.get<SiteSnapshot>('live');
      return (
        calls.some((one) => one.callId === callId && isConnectedAt(one, PANEL_AGENT.seatId)) || notYet(calls)
      );
    });
    this.hospital.answeredContacts.push(callId);
    return { ...call, callId };
  }
}

/** What single mode lacks, as worded in the reason for a skip. */
export const NEEDS = { pair: 'a second node', dr: 'the DR site', firewall: "the node's firewall" } as const;

interface StoryOptions {
  /** A story that needs one of these is skipped in single mode. */
  readonly needs?: keyof typeof NEEDS;
}

export interface Story extends StoryOptions {
  readonly title: string;
  /** The path of the compiled file that defines the story. */
  readonly file: string;
  readonly run: (site: HospitalSite, t: TestContext) => Promise<void>;
}

/** Filled while stories-main.ts imports the story files. */
export const stories: Story[] = [];

/**
 * Defines a story. It starts with all nodes up, each service address at its home node, no calls and no agents, and must not
 * depend on any other story. Use caller numbers that no other story uses, because CDRs are not reset.
 */
export function story(title: string, ...args: [Story['run']] | [StoryOptions, Story['run']]): void {
  const [options, run] = args.length === 1 ? [{}, args[0]] : args;
  stories.push({ title, run, file: getChargedFile(), ...options });
}
