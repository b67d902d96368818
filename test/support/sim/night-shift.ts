/** The reference hospital at night, on virtual time: one agent, and a duty doctor's mobile as the external emergency number. */
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { isNormalClearing } from '#appliance/call-control/signalling/sip-values.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { EmergencySites, type Forward, type ModelLeg } from './emergency-sites.js';

export const [AGENT, PATIENT, DUTY_MOBILE] = ['8001', '+8613800000425', '+8613900000077'];
export const EMERGENCY_NUMBER = '01065129120';
const STEP_MS = 100;

export class NightShift extends EmergencySites {
  /** The calls that have ended on any node, in order. */
  readonly ended: CallState[] = [];

  get control() {
    return this.holderOf('a')!.control;
  }

  get outcomes(): readonly string[] {
    return this.ended.map(({ emergencyOutcome }) => emergencyOutcome?.kind ?? 'open');
  }

  get callbacks() {
    return this.control.queue.waiting.flatMap(({ callback }) => callback ?? []);
  }

  get alert(): string | undefined {
    return this.control.calls.states[0]?.supervision?.alert;
  }

  /** The codes of the alarms about calls that have come back, on either node of the pair. */
  get loopAlarms(): readonly string[] {
    const alarms = (['a', 'b'] as const).flatMap(
      (id) => this.holderOf(id)?.control.ownCalls.loops.alarms ?? [],
    );
    return [...new Set(alarms.map(({ code }) => code))];
  }

  /** The emergencies that the pair has reported to the list. */
  get entryIds(): readonly string[] {
    return this.#listEntries().flatMap(({ id, reason }) => (reason === 'possibleCopy' ? [] : id));
  }

  /** The caller numbers about which the list asks whether they were Wardline's own call. */
  get doubtedNumbers(): readonly string[] {
    return this.#listEntries().flatMap(({ phone = '', reason }) => (reason === 'possibleCopy' ? phone : []));
  }

  #listEntries() {
    const reports = [this.nodes.a, this.nodes.b].flatMap(({ emergencyReports }) => emergencyReports);
    return [...new Map(reports.map(({ entry }) => [entry.id, entry])).values()];
  }

  countDialled(number: string): number {
    return [...this.legs.values()].filter(({ party, isIncoming }) => party === number && !isIncoming).length;
  }

  /** Lets time pass, and renews the agent's registration meanwhile. */
  async wait(seconds: number): Promise<void> {
    for (let left = seconds; left > 0; left -= 20) {
      this.nodes.a.register(AGENT, String(this.clock.wallMs()));
      await this.clock.advance(1000 * Math.min(20, left));
    }
  }

  /** Forwards a number to the emergency number: at once, to node a and without Diversion, unless told otherwise. */
  forward(number: string, how: Partial<Forward> = {}): void {
    this.forwards.set(number, {
      to: EMERGENCY_NUMBER,
      homeNodeId: 'a',
      afterMs: 300,
      hasDiversion: false,
      ...how,
    });
  }

  /** Lets time pass, and returns the highest value that `measure` has had: by default, the channels since the start. */
  async peakDuring(forMs: number, measure = (): number => this.channelsPeak): Promise<number> {
    let peak = 0;
    for (let waitedMs = 0; waitedMs < forMs; waitedMs += STEP_MS) {
      await this.clock.advance(STEP_MS);
      peak = Math.max(peak, measure());
    }
    return peak;
  }

  async start(external: Partial<Telephony['emergencyExternal']> = {}): Promise<this> {
    for (const { telephony, control } of Object.values(this.nodes)) {
      telephony.emergencyExternal = { trunkIds: ['main'], number: DUTY_MOBILE, ...external };
      control.events.on('ended', ({ call }) => void this.ended.push(call));
    }
    await this.logIn('a', AGENT);
    return this;
  }

  callIn(from = PATIENT, nodeId: 'a' | 'b' = 'a'): ModelLeg {
    return this.dial(nodeId, from, EMERGENCY_NUMBER);
  }

  /** @returns How long it took until the condition held; Infinity after a minute. */
  async timeUntil(holds: () => boolean): Promise<number> {
    for (let waitedMs = 0; waitedMs <= 60_000; waitedMs += STEP_MS) {
      if (holds()) return waitedMs;
      await this.clock.advance(STEP_MS);
    }
    return Infinity;
  }

  rings(party?: string): boolean {
    return this.ringing(party).length > 0;
  }

  async pickUp(party: string): Promise<ModelLeg> {
    await this.timeUntil(() => this.rings(party));
    return this.answer(party);
  }

  /** Sends keys in RTP. */
  async press({ legId, homeNodeId }: ModelLeg, keys: string): Promise<void> {
    const leg = { mediaCallId: '', legTag: legId };
    for (const key of keys) {
      this.holderOf(homeNodeId)?.control.legs.onMedia({
        kind: 'dtmf',
        transport: 'rtp',
        leg,
        key,
        durationMs: 100,
      });
      await this.clock.advance(STEP_MS);
    }
  }

  /** Dials `*15*` and a disposition code at the agent's phone, and returns the prompt. */
  async enterCode(code: string): Promise<string> {
    const prompt = this.control.phones.command(`seat-${AGENT}`, { kind: 'disposition', code });
    await this.clock.advance(STEP_MS);
    return prompt;
  }

  /** The outcomes that the nodes have reported to the list of emergencies. */
  get closings(): readonly string[] {
    const reports = Object.values(this.nodes).flatMap(({ emergencyReports }) => emergencyReports);
    return reports.flatMap(({ closing }) => closing?.outcome ?? []);
  }

  async hold({ legId, homeNodeId }: ModelLeg, isHold = true): Promise<void> {
    this.holderOf(homeNodeId)?.control.legs.findCall(legId)?.apply({ kind: 'holdRequested', legId, isHold });
    await this.clock.advance(STEP_MS);
  }

  /** @param reason The BYE's Reason header. */
  async bye(leg: ModelLeg, reason = ''): Promise<void> {
    leg.state = 'over';
    const by = isNormalClearing(reason) ? 'party' : 'network';
    this.emit(leg, { kind: 'ended', legId: leg.legId, cause: 'hung up', by, isLost: reason.includes('408') });
    await this.clock.advance(STEP_MS);
  }
}
