/** Callers on the emergency number. Once the site has taken a call, it owes the caller a conversation or an open entry. */
import { DataKey } from '#cluster/store/data-key.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import type { DrSite } from '#test/support/box/dr-site.js';
import { queryStore } from '#test/support/box/store-query.js';
import { clock } from '#test/support/box/test-box.js';
import { filterAgentTones } from '../hospital/calls.js';
import { isHelpedOrOpen, type EmergencyEvidence, type Outcome } from './checker.js';
import type { RecordClient, Request } from './client-log.js';

const EMERGENCY_NUMBER = '01065129120';
const FIRST_CALLER = 13_820_000_000;
const PATIENCE_MS = 25_000;
/** A shorter conversation would be called back. */
const TALK_MS = 3000;
const POLL_INTERVAL_MS = 500;
const ENTRIES = "SELECT phone, outcome FROM emergencies WHERE channel = 'call' AND phone IS NOT NULL";

function hearsAgentNow({ progress, audio: { heard, quietMs = Infinity } }: CallReport): boolean {
  return progress === 'up' && quietMs < POLL_INTERVAL_MS && filterAgentTones(heard.slice(-5)).length > 0;
}

export class EmergencyCalls implements RecordClient {
  readonly kind = 'emergency';
  readonly canRetry = false;
  readonly #site: DrSite;
  readonly #heard = new Map<string, EmergencyEvidence['heard']>();
  readonly #rangWallMs = new Map<string, number>();

  constructor(site: DrSite) {
    this.#site = site;
  }

  /** The carrier chooses the node. */
  prepare(index: number): Request {
    const key = String(FIRST_CALLER + index);
    return { key, send: () => this.#call(key), findWallMs: () => this.#rangWallMs.get(key) };
  }

  async collect(keys: readonly string[]): ReturnType<RecordClient['collect']> {
    const { box, lab } = this.#site;
    const queue = await box.requestCallControl('a', 'queue');
    const numbers = [
      ...(await lab.trunk.allCalls()).flatMap(({ isIncoming, dialled }) => (isIncoming ? dialled : [])),
      ...queue.flatMap(({ callback }) => callback?.number ?? []),
    ];
    const dataKey = DataKey.parse(box.dataKey);
    const entries = (await queryStore(box, ENTRIES, 'a')).map(([phone, outcome]) => ({
      phone: dataKey.decrypt('emergencies.phone', phone as string),
      outcome: outcome as string | null,
    }));
    return keys.map((key) => {
      const evidence: EmergencyEvidence = {
        heard: this.#heard.get(key) ?? 'nothing',
        hasCallback: numbers.some((number) => number.endsWith(key)),
        outcomes: entries.filter(({ phone }) => phone.endsWith(key)).map(({ outcome }) => outcome),
      };
      return { key, copies: Number(isHelpedOrOpen(evidence)), evidence };
    });
  }

  async #call(caller: string): Promise<Outcome> {
    const { trunk } = this.#site.lab;
    const calledWallMs = clock.wallMs();
    const call = await trunk.call('carrier', EMERGENCY_NUMBER, caller);
    const endMs = clock.monotonicMs() + PATIENCE_MS;
    let report = await trunk.report(call);
    while (report.progress !== 'over' && !this.#heard.has(caller) && clock.monotonicMs() < endMs) {
      await clock.sleep(POLL_INTERVAL_MS);
      report = await trunk.report(call);
      if (filterAgentTones(report.audio.heard).length > 0) this.#heard.set(caller, 'agent');
    }
    if (this.#heard.has(caller)) {
      await clock.sleep(TALK_MS);
      if (hearsAgentNow(await trunk.report(call))) this.#heard.set(caller, 'conversation');
    }
    await trunk.command({ do: 'hangUp', call }).catch(() => undefined);
    // The carrier tells a caller whose call neither rang nor was answered.
    const rangMs = report.times.ringing ?? report.times.up;
    if (rangMs === undefined) return 'unknown';
    this.#rangWallMs.set(caller, calledWallMs + rangMs - (report.times.invite ?? rangMs));
    return 'acknowledged';
  }
}
