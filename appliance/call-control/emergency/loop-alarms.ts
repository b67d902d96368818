/**
 * An outside number that Wardline dials has turned out to lead back to the hospital, so nobody outside is reached through it. This
 * keeps an alarm about that number for a day, and pauses the external emergency number while the loop is certain (ADR 159).
 */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { isToExternal, type OwnLeg } from './model/own-legs.js';

export interface LoopAlarmsOptions {
  readonly telephony: Pick<Telephony, 'emergencyExternal'>;
  readonly clock: Clock;
}

/** What has shown the loop. `OwnCallNews` describes each value. */
export type LoopSign = 'looped' | 'diverted' | 'copied' | 'echoed';

interface Loop {
  /** Undefined while the evidence is too weak for an alarm. */
  readonly code: 'externalLoops' | 'externalMayLoop' | 'forwardLoops' | undefined;
  readonly lastSignAtMs: number;
  /** The external emergency number as it was configured, if the loop goes through it. */
  readonly externalNumber: string | undefined;
  /** How many legs have come back according to the carrier's headers. */
  readonly provenCount: number;
  /** When the last of those legs came back. Weaker evidence must not renew a pause. */
  readonly provenAtMs: number | undefined;
}

/** The number may be forwarded only while it is busy or unanswered, so it is tried again after this time. */
const PAUSE_MS = 30_000;
const SHOWN_DIGITS = 4;

export class LoopAlarms {
  readonly #options: LoopAlarmsOptions;
  /** Keyed by the number that was dialled. */
  readonly #loops = new Map<string, Loop>();

  constructor(options: LoopAlarmsOptions) {
    this.#options = options;
  }

  /** A patient's number can be among them, so only the last digits are shown. */
  get alarms(): readonly ServiceAlarm[] {
    return [...this.#listCurrent()].flatMap(([number, { code }]) =>
      code === undefined ? [] : { code, detail: `…${number.slice(-SHOWN_DIGITS)}` },
    );
  }

  /** The external number is paused only after the carrier's headers have shown a second loop. */
  get isExternalPaused(): boolean {
    const nowMs = this.#options.clock.monotonicMs();
    return [...this.#listCurrent().values()].some(
      ({ externalNumber, provenCount, provenAtMs = -Infinity }) =>
        externalNumber !== undefined && provenCount > 1 && nowMs - provenAtMs < PAUSE_MS,
    );
  }

  record(sign: LoopSign, leg: OwnLeg): void {
    const { telephony, clock } = this.#options;
    const known = this.#listCurrent().get(leg.number);
    const isExternal = isToExternal(leg);
    const certainCode = isExternal ? 'externalLoops' : 'forwardLoops';
    const doubtfulCode = known?.code ?? (isExternal ? 'externalMayLoop' : undefined);
    const isDoubtful = sign === 'echoed' || (sign === 'copied' && leg.purpose === 'external');
    const isProven = sign === 'looped';
    this.#loops.set(leg.number, {
      code: isDoubtful ? doubtfulCode : certainCode,
      lastSignAtMs: clock.monotonicMs(),
      externalNumber: isExternal ? telephony.emergencyExternal.number : undefined,
      provenCount: (known?.provenCount ?? 0) + (isProven ? 1 : 0),
      provenAtMs: isProven ? clock.monotonicMs() : known?.provenAtMs,
    });
  }

  /** Ends the alarm and the pause of the external number, because a person has answered there. */
  clearExternal(): void {
    for (const [number, { externalNumber }] of this.#loops)
      if (externalNumber !== undefined) this.#loops.delete(number);
  }

  /** Forgets a loop after a day, and a loop of the external number as soon as another number is configured. */
  #listCurrent(): ReadonlyMap<string, Loop> {
    const { telephony, clock } = this.#options;
    const { number: configured } = telephony.emergencyExternal;
    for (const [number, { lastSignAtMs, externalNumber = configured }] of this.#loops)
      if (clock.monotonicMs() - lastSignAtMs >= DAY_MS || externalNumber !== configured)
        this.#loops.delete(number);
    return this.#loops;
  }
}
