/** A lab site beside Asterisk and Kamailio, set up through the panel as docs/administrator/pilot.md describes. */
import { readFileSync } from 'node:fs';
import { planDefaultOutbound } from '#firmware-config/schema/default-outbound.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { Box } from '#ops/tooling/lab/box.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { CallCommand } from '#ops/softphone/ua-commands.js';
import { assert } from '../assert.js';
import { CallLab, CARRIER_HZ, isOver, rings, type Party } from '../box/call-lab.js';
import { DR_ADDRESSES, makeTestBox, RELAXED_TIMERS, SERVICE_ADDRESSES } from '../box/test-box.js';
import { parseExampleCalls } from '../example-calls.js';
import { importFile } from '../panel/import-file.js';
import { sendApproved } from '../site/operations.js';
import { PanelSession } from '../site/panel-session.js';
import type { TestContext } from '../spec.js';
import { eventually, notYet, waitFor } from '../wait.js';
import { CARRIER_ADDRESS, GUIDE_FILES, PBX_PHONES, PbxPeers } from './pbx-peers.js';

/** Reaches Wardline through the PBX once it has been moved. */
export const PILOT_NUMBER = '01065129114';
/** The carrier delivers this number to Wardline itself. */
export const DIRECT_NUMBER = '01065129000';
/** Reaches Wardline through the PBX. Its department has no agent. */
export const UNSTAFFED_NUMBER = '01065129315';
export const EMERGENCY_NUMBER = '01065129120';
export const EMERGENCY_SEAT = '8001';
/** Has no agent, so that no queued call rings it. */
export const OFFICE_SEAT = '8002';
const AGENT_SEATS = ['8003', '8004', '8005', '8006', '8007', '8008', '8009', '8010'];

const CARRIER_TRUNK = {
  id: 'carrier',
  kind: 'static',
  host: CARRIER_ADDRESS,
  allowedSources: [CARRIER_ADDRESS],
  callsMax: 30,
  callerId: '+861065129000',
  numberFormat: 'national',
  drWay: 'overflow',
};
const OUTBOUND_RULES = [
  { id: 'wards', number: '6*', trunkIds: ['pbx'] },
  ...planDefaultOutbound('86', ['pbx']),
  { id: 'direct', number: '+86139*', trunkIds: ['carrier'] },
];

/** Returns the example hospital without trunks. The first ordinary number is the one that a promotion tests. */
function createHospital() {
  const { routing, telephony } = parseExampleCalls(parseSite(labSite()), true);
  const ruleOf = (id: string) => routing.numbers.find((rule) => rule.id === id)!;
  const numbers = [
    ...['emergency-line', 'appointment-line', 'complaint-line'].map(ruleOf),
    { ...ruleOf('main-line'), departmentId: 'appointments' },
  ];
  const staff = <T>(one: T, index: number) => ({
    ...one,
    departments: [index < 2 ? 'emergency' : 'appointments'],
  });
  return {
    routing: { ...routing, numbers, outbound: [] },
    telephony: {
      ...telephony,
      seats: telephony.seats
        .slice(0, 10)
        .map((seat, index) => ({ ...staff(seat, index), takesEmergencies: index < 2 })),
      agents: telephony.agents.slice(0, 10).map(staff),
      trunks: [],
      emergencyExternal: { trunkIds: [], number: '120', isDeclined: true },
      wrapUpMs: 0,
    },
  };
}

export class PilotSite {
  readonly box: Box;
  readonly lab: CallLab;
  readonly peers: PbxPeers;
  /** The tone of each user agent, keyed by its name. */
  readonly #tones = new Map<string, number>([['patients', CARRIER_HZ], ...Object.entries(PBX_PHONES)]);
  /** The calls that `untilRinging` has returned. */
  readonly #seen = new Set<string>();

  private constructor(box: Box, lab: CallLab, peers: PbxPeers) {
    this.box = box;
    this.lab = lab;
    this.peers = peers;
  }

  static async start(t: TestContext): Promise<PilotSite> {
    const calls = createHospital();
    const { box } = makeTestBox({ calls, site: RELAXED_TIMERS, hasDemoLogin: true });
    const lab = await CallLab.start(t, box);
    const site = new PilotSite(box, lab, await PbxPeers.start(t, box.plan, lab));

    const panel = await PanelSession.logIn(box, SERVICE_ADDRESSES.a, 'operations');
    const approver = await PanelSession.logIn(box, SERVICE_ADDRESSES.a, 'dutyManager');
    await sendApproved(approver, 'weakerCheck', () =>
      importFile(
        (body) => panel.post('devices/import/trunks', body),
        readFileSync(`${GUIDE_FILES}/trunk.csv`),
      ),
    );
    await sendApproved(approver, 'weakerCheck', () => panel.post('trunks', CARRIER_TRUNK));
    const config = { ...calls.routing, outbound: OUTBOUND_RULES };
    const { version } = await panel.post<{ version: number }>('routing/versions', { config });
    await panel.post(`routing/versions/${String(version)}/activate`);

    const fallbacks = [SERVICE_ADDRESSES.b, DR_ADDRESSES.d].map((address) => ({ address, port: 5060 }));
    for (const extension of [EMERGENCY_SEAT, OFFICE_SEAT, ...AGENT_SEATS]) {
      const phone = await lab.plugIn(extension, { fallbacks });
      site.#tones.set(extension, phone.hz);
      if (extension !== OFFICE_SEAT) await lab.logIn(phone, `1${extension.slice(1)}`);
    }
    for (const node of ['a', 'b', 'd'])
      await eventually(`the firewall of ${node} admits the PBX and the carrier`, async () => {
        const sources = await box.runIn(node, ['nft', 'list', 'set', 'inet', 'wardline', 'media-sources']);
        return ['10.77.0.30', CARRIER_ADDRESS].every((one) => sources.includes(one)) || notYet(sources);
      });
    await site.peers.untilReachable('a', 'b', 'dr');
    return site;
  }

  /** Places a call from a seat or a phone of the PBX. */
  async dial(extension: string, number: string): Promise<Party> {
    return this.#partyOf(this.lab.phones, extension, await this.lab.phones.call(extension, number));
  }

  /** Places a call from the public network. */
  async callIn(number: string, caller: string, more: Pick<CallCommand, 'headers'> = {}): Promise<Party> {
    const id = await this.lab.trunk.call('patients', number, caller, more);
    return this.#partyOf(this.lab.trunk, 'patients', id);
  }

  /**
   * Waits for a new call that shows this caller ID.
   * @param at The extension that must ring, `patients` for the public network, or `agent` for any agent's seat.
   */
  async untilRinging(at: string, caller: string): Promise<Party> {
    const farm = at === 'patients' ? this.lab.trunk : this.lab.phones;
    const { agent, id } = await waitFor(
      `${at} rings and shows ${caller}`,
      async () => {
        const ringing = (await farm.allCalls()).filter((call) => rings(call) && !this.#seen.has(call.id));
        const found = ringing.find(
          (call) => call.caller === caller && (at === 'agent' ? AGENT_SEATS : [at]).includes(call.agent),
        );
        return found ?? notYet(ringing.map((call) => `${call.agent} shows ${call.caller}`));
      },
      { deadlineMs: 12_000, intervalMs: 100 },
    );
    this.#seen.add(id);
    return this.#partyOf(farm, agent, id);
  }

  /** Like `untilRinging`, and answers. Both parties then hear each other. */
  async answer(from: Party, at: string, caller: string): Promise<Party> {
    const party = await this.untilRinging(at, caller);
    const [farm, , call] = party;
    await farm.command({ do: 'answer', call });
    await this.lab.waitForTwoWayAudio(from, party);
    return party;
  }

  /** Sends DTMF digits in each direction, and checks that each arrives once. */
  async exchangeDigits(one: Party, other: Party): Promise<void> {
    const send = async ([farm, , call]: Party, [toFarm, , toCall]: Party, keys: string): Promise<void> => {
      const expected = (await toFarm.report(toCall)).audio.keys + keys;
      await farm.command({ do: 'press', call, keys });
      await waitFor(`${toCall} receives ${keys}`, async () => {
        const received = (await toFarm.report(toCall)).audio.keys;
        return received === expected || notYet(received);
      });
    };
    await send(one, other, '455#');
    await send(other, one, '70*');
  }

  async hold([farm, , call]: Party, isHolding: boolean): Promise<void> {
    assert.is(await farm.command({ do: 'hold', call, isHolding }), 200);
  }

  async transfer([farm, , call]: Party, to: string): Promise<void> {
    assert.is(await farm.command({ do: 'refer', call, to }), 202);
  }

  async untilEnded([farm, agent, call]: Party): Promise<void> {
    await this.lab.until(farm, agent, call, isOver, `${call} ends`);
  }

  /** Hangs up, and waits until the other party's call has ended too. */
  async hangUp([farm, , call]: Party, other: Party): Promise<void> {
    await this.lab.confirmConversations();
    await farm.command({ do: 'hangUp', call });
    await this.untilEnded(other);
  }

  #partyOf(farm: UaFarm, agent: string, id: string): Party {
    return [farm, agent, id, this.#tones.get(agent) ?? 0];
  }
}
