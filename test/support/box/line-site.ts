/** A lab site whose main trunk an administrator moves to the carrier's own cable. Seats and patients answer at once. */
import type { TrunkInput } from '#cluster/schema/devices.js';
import type { HostPort } from '#ops/softphone/sip-wire.js';
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';
import { LAB_LINE, LINE_CARRIER } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { sendApproved } from '../site/operations.js';
import { PanelSession } from '../site/panel-session.js';
import type { TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import { staffSeat } from './bench-box.js';
import { CallLab, CARRIER_HZ, type Party } from './call-lab.js';
import { largeHospital, largeSeats, type LargeSeat } from './large-hospital.js';
import {
  clock,
  isEverythingInSync,
  makeTestBox,
  SITE_NODES,
  type SiteNodeId,
  type TestBoxOptions,
} from './test-box.js';

export const LINE_ADDRESS = '10.79.5.2';
export const MAIN_NUMBER = '01065129000';
const SEATS = 24;
const SLOW = { deadlineMs: 30_000, intervalMs: 200 };

export type Call = readonly [patient: Party, seat: Party];

function toneOf(extension: string): number {
  return 1000 + (Number(extension) % 100) * 100;
}

export class LineSite {
  readonly box: Box;
  readonly lab: CallLab;
  /** The carrier's namespace, and the user agents in it. */
  readonly namespace: string;
  readonly patients: UaFarm;
  readonly #unused = new Set<LargeSeat>(largeSeats(SEATS));
  #numbers = 0;

  private constructor(box: Box, lab: CallLab, namespace: string, patients: UaFarm) {
    this.box = box;
    this.lab = lab;
    this.namespace = namespace;
    this.patients = patients;
  }

  /** @param site Overrides for the site configuration. */
  static async start(
    t: Pick<TestContext, 'defer'>,
    site: object = {},
    more: TestBoxOptions = {},
  ): Promise<LineSite> {
    const calls = largeHospital(SEATS, SEATS / 2, { dispatch: { reserve: 0 } });
    const { box } = makeTestBox({ calls, site, hasDemoLogin: true, ...more });
    const lab = await CallLab.start(t, box);
    const namespace = await box.network.connectLine(['site', 'dr']);
    const patients = await UaFarm.start(namespace, clock);
    t.defer(() => patients.stop());
    return new LineSite(box, lab, namespace, patients);
  }

  /** Opens the patients' user agent on `port`, and enters the trunk with its line in the panel. */
  async connect(trunk: TrunkInput, port: number, server: HostPort): Promise<void> {
    const policy = { kind: 'answer', afterMs: 0 } as const;
    await this.patients.open({
      agent: 'patients',
      address: LINE_CARRIER,
      port,
      hz: CARRIER_HZ,
      server,
      policy,
    });
    await this.saveTrunk({ ...trunk, line: LAB_LINE });
    await this.untilRedundant();
  }

  /** Adds a trunk in the panel, or replaces the one with its ID, with a second person's approval. */
  async saveTrunk({ id, ...trunk }: TrunkInput): Promise<void> {
    const { trunks } = await this.box.requestCallControl('a', 'devices', {});
    const revision = trunks.find((one) => one.id === id)?.revision;
    const panel = await PanelSession.logIn(this.box, '10.77.0.11', 'operations');
    const approver = await PanelSession.logIn(this.box, '10.77.0.11', 'dutyManager');
    const { version } = await sendApproved<{ version: number }>(approver, 'weakerCheck', () =>
      revision === undefined
        ? panel.post('trunks', { id, ...trunk })
        : panel.post(`trunks/${id}`, { ...trunk, revision }),
    );
    for (const { id: node } of this.box.site.nodes)
      await waitFor(
        `node ${node} has the trunk`,
        () => this.box.requestCallControl(node, 'awaitDevices', { version }),
        SLOW,
      );
  }

  /** Waits until both nodes reach the carrier and could take over, and returns the one that holds the line. */
  async untilRedundant(): Promise<SiteNodeId> {
    const { box } = this;
    await waitFor('everything is in sync', () => isEverythingInSync(box), SLOW);
    const read = async (node: SiteNodeId) => {
      const { lines: [line] = [] } = await box.requestNode(node, 'status');
      const [trunk] = await box.requestCallControl(node, 'trunks');
      const { replicas } = await box.requestCallControl(node, 'status');
      const sources = await box.runIn(node, ['nft', 'list', 'set', 'inet', 'wardline', 'media-sources']);
      const isUp =
        trunk?.isUp === true && (trunk.registrations ?? []).every(({ isRegistered }) => isRegistered);
      const isReady =
        line?.cable === 'ok' && isUp && replicas?.isHeld === true && sources.includes(LINE_CARRIER);
      return { node, line, trunk, replicas, isReady };
    };
    return waitFor(
      'both nodes use the line, and one holds it',
      async () => {
        const nodes = await Promise.all(SITE_NODES.map(read));
        const holders = nodes.filter(({ line }) => line?.isHeld === true);
        return nodes.every(({ isReady }) => isReady) && holders.length === 1
          ? holders[0]!.node
          : notYet(nodes);
      },
      SLOW,
    );
  }

  /** Logs an agent in at a phone that uses this node's service address, and returns its extension. */
  async staff(node: SiteNodeId, phone: Partial<OpenUaCommand> = {}): Promise<string> {
    const seat = [...this.#unused].find((one) => one.node === node)!;
    this.#unused.delete(seat);
    await staffSeat(this.lab.phones, seat, { rtpEvery: 1, hz: toneOf(seat.extension), ...phone });
    return seat.extension;
  }

  /** Returns a local mobile number that no call has used. */
  nextMobile(): string {
    this.#numbers += 1;
    return String(13_900_000_100 + this.#numbers);
  }

  /** Waits for the answered call from or to this mobile. */
  async untilAnswered(farm: UaFarm, mobile: string): Promise<Party> {
    const { agent, id } = await waitFor(
      `the call of ${mobile} is answered`,
      async () => {
        const calls = (await farm.allCalls()).filter((one) =>
          `${one.caller} ${one.dialled}`.includes(mobile),
        );
        return calls.find(({ isIncoming, progress }) => isIncoming && progress === 'up') ?? notYet(calls);
      },
      { deadlineMs: 12_000, intervalMs: 100 },
    );
    return [farm, agent, id, farm === this.patients ? CARRIER_HZ : toneOf(agent)];
  }

  /** @param agent The user agent in the carrier's namespace that calls. */
  async callIn(number = MAIN_NUMBER, agent = 'patients'): Promise<Call> {
    const mobile = this.nextMobile();
    const id = await this.patients.call(agent, number, mobile);
    const seat = await this.untilAnswered(this.lab.phones, mobile);
    return this.#withAudio([[this.patients, agent, id, CARRIER_HZ], seat]);
  }

  async callOut(extension: string): Promise<Call> {
    const mobile = this.nextMobile();
    const id = await this.lab.phones.call(extension, mobile);
    const patient = await this.untilAnswered(this.patients, mobile);
    return this.#withAudio([patient, [this.lab.phones, extension, id, toneOf(extension)]]);
  }

  /** Hangs up, and waits until the other party's call has ended too. */
  async hangUp([farm, , call]: Party, other: Party): Promise<void> {
    await farm.command({ do: 'hangUp', call });
    await this.untilEnded(other);
  }

  async untilEnded([farm, agent, call]: Party): Promise<void> {
    await this.lab.until(farm, agent, call, ({ progress }) => progress === 'over', `${call} ends`);
  }

  async #withAudio(call: Call): Promise<Call> {
    await this.lab.waitForTwoWayAudio(...call);
    return call;
  }
}
