/** Callers at both simulated sites, whose nodes write real CDR journals. Each caller knows what became of their call. */
import type { CallOutcome } from '#appliance/business/workforce/reports/model/call-outcomes.js';
import { CdrWriter } from '#appliance/call-control/cdr/cdr-writer.js';
import { OutboxCdrs } from '#appliance/call-control/cdr/outbox-cdrs.js';
import { planCallStatements } from '#appliance/call-control/cdr/plan-call-statements.js';
import { openLog } from '#cluster/base/log.js';
import { HOSPITAL_FLOW } from '#cluster/rules/flows/model/hospital-flow.js';
import type { OutboxEntry } from '#cluster/store/journal-line.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Clock } from '#cluster/base/clock.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { dataKey } from '../store/test-data-key.js';
import { EmergencySites, NODE_IDS, type ModelLeg, type NodeId } from './emergency-sites.js';

const log = openLog({ name: 'simulation', level: 'silent' });

export const NUMBERS = {
  reception: '01065129000',
  appointments: '01065129114',
  emergency: '01065129120',
  ivr: '01065129100',
  closed: '01065129315',
  unstaffed: '01065129400',
} as const;

const routing = parseRouting({
  ...exampleRouting,
  departments: exampleRouting.departments.map(({ id, names }) => ({
    id,
    names,
    ...(id === 'complaints' && { hours: { weekly: [] } }),
  })),
  numbers: [
    ...exampleRouting.numbers,
    { id: 'unstaffed', number: '+861065129400', departmentId: 'paediatrics' },
  ],
});

export class RecordedCalls {
  readonly sites: EmergencySites;
  /** The carrier's own list. */
  readonly calls: { readonly wallMs: number; readonly leg: ModelLeg; outcome: CallOutcome }[] = [];
  readonly #journals: Record<NodeId, OutboxEntry[]> = { a: [], b: [], d: [] };
  readonly #name: string;
  #generation = 1;
  #triggers = 0;

  /** @param number Keeps the call IDs and the callers of several instances apart. Below 10,000. */
  constructor(wallMs: number, number = 0) {
    this.#name = String(number).padStart(4, '0');
    this.sites = new EmergencySites((network, id, clock) => ({
      ...network,
      callIdPrefix: this.#name,
      observer: new CdrWriter({
        records: this.#openRecords(id, clock, () => !clock.isDead),
        generation: () => this.#generation,
        agentOf: (seatId) => this.sites.nodes[id].control.seats.agentOf(seatId),
        nextId: () => `${this.#name}t${String((this.#triggers += 1))}`,
        usesTls: () => false,
      }),
    }));
    this.sites.clock.jumpWall(wallMs - this.sites.clock.wallMs());
    for (const node of Object.values(this.sites.nodes)) {
      node.control.dialPlan.setRouting(routing);
      node.flows = {
        findActive: () => ({ flow: HOSPITAL_FLOW, revision: '1' }),
        findRevision: () => HOSPITAL_FLOW,
      };
    }
  }

  /** Starts with the CDRs that the node's journal holds as open. */
  #openRecords(node: NodeId, clock: Clock, isOn: () => boolean): OutboxCdrs {
    const journal = this.#journals[node];
    const inherited = new Map<string, object>();
    for (const { key, value } of journal.flatMap(({ keep }) => keep ?? []))
      if (value === undefined) inherited.delete(key);
      else inherited.set(key, value);
    const put = (entry: OutboxEntry): void => {
      if (isOn()) journal.push(entry);
    };
    return new OutboxCdrs({ outbox: { put, inherited, inheritedWallMs: 0 }, dataKey, node, clock, log });
  }

  /** Places a call from a new number. After a refusal, the carrier tries the next of the nodes. */
  async dial(nodes: readonly NodeId[], dialled: string, outcome: CallOutcome): Promise<ModelLeg> {
    const from = `138${this.#name}${String(this.calls.length).padStart(4, '0')}`;
    let call: (typeof this.calls)[number] | undefined;
    for (const id of nodes) {
      if (call !== undefined && call.leg.state !== 'over') break;
      call = { wallMs: this.sites.clock.wallMs(), leg: this.sites.dial(id, from, dialled, from), outcome };
      await this.wait(50);
    }
    this.calls.push(call!);
    return call!.leg;
  }

  wait(ms: number): Promise<void> {
    return this.sites.clock.advance(ms);
  }

  async press(leg: ModelLeg, key: string): Promise<void> {
    this.sites.emit(leg, { kind: 'key', legId: leg.legId, key });
    await this.wait(100);
  }

  async transfer({ homeNodeId, legId }: ModelLeg, number: string): Promise<void> {
    void this.sites.holderOf(homeNodeId)!.control.sip.onReferral(legId, { number, replaced: undefined });
    await this.wait(1000);
  }

  kill(id: NodeId): Promise<void> {
    this.#generation += 1;
    return this.sites.kill(id);
  }

  /** Hangs up, boots the failed nodes, and returns the entries of each node's journal as SQL. */
  async finish(): Promise<(readonly Statement[])[][]> {
    const { sites } = this;
    for (const { leg } of this.calls) if (leg.state !== 'over') sites.hangUp(leg);
    await this.wait(3000);
    return NODE_IDS.map((id) => {
      if (!sites.isOn(id))
        this.#openRecords(id, sites.clock, () => true).closeOrphans('processDied', new Set());
      return this.#journals[id].map(planCallStatements);
    });
  }
}

/** Two calls are answered in 5 s, and one of them is transferred to a second queue. Four end in the main menu, and four after hours. */
export async function playTenCalls(wallMs: number): Promise<readonly Statement[]> {
  const hospital = new RecordedCalls(wallMs);
  const { sites } = hospital;
  for (const extension of ['8005', '8006']) {
    await sites.logIn('a', extension);
    await hospital.dial(['a'], NUMBERS.reception, 'callsAnswered');
    await hospital.wait(5000);
    const agent = await sites.answer(extension);
    if (extension === '8005') continue;
    await sites.logIn('a', '8007');
    await hospital.transfer(agent, NUMBERS.appointments);
    await sites.answer('8007');
  }
  for (let count = 0; count < 4; count += 1) {
    await hospital.dial(['a'], NUMBERS.ivr, 'callsLeftIvr');
    await hospital.dial(['b'], NUMBERS.closed, 'callsAfterHours');
  }
  await hospital.wait(4000);
  return (await hospital.finish()).flat(2);
}
