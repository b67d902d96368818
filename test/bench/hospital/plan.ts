/** The busiest hour of the 65-agent site in docs/administrator/deployment.md. Pure. */

export const AGENTS = 65;
export const CHATS = 20;
export const HL7_PER_SECOND = 5;
/** The feed's patients are not among the callers. Each gets a registration, a result and a prescription. */
export const FIRST_FED_PATIENT = 10_000;
export const CONCURRENT_CALLS = 55;
/** 1,000 calls an hour. */
const ARRIVAL_MS = 3600;
export const TALK_MS = CONCURRENT_CALLS * ARRIVAL_MS;
/** The recording notice, which a caller hears before a seat rings. */
const NOTICE_MS = 9000;
/** Twelve times the hour's rate. The screen pops of a faster ramp would still be queued when the measurement begins. */
const RAMP_STEP_MS = 300;
const SETTLE_MS = 9000;
/** From the first call until the site is in the middle of its hour. All other traffic warms the site up meanwhile. */
export const RAMP_MS = CONCURRENT_CALLS * RAMP_STEP_MS + NOTICE_MS + SETTLE_MS;
const HANG_UP_STEP_MS = 100;
/** Anything that takes longer has failed. A failure is reported as a sample of this duration. */
export const FAILED_MS = 10_000;

export interface PlannedCall {
  readonly startMs: number;
  readonly durationMs: number;
}

/**
 * Plans the calls of a measurement that begins at `RAMP_MS`. The first calls stand for those already in progress, so one
 * of them ends whenever a new call reaches an agent. The calls that outlast the measurement are cut short.
 */
export function planCalls(measuredMs: number): readonly PlannedCall[] {
  const count = CONCURRENT_CALLS + Math.floor(measuredMs / ARRIVAL_MS);
  return Array.from({ length: count }, (_, index) => {
    const endMs = RAMP_MS + (index + 0.5) * ARRIVAL_MS;
    const startMs = index < CONCURRENT_CALLS ? index * RAMP_STEP_MS : endMs - TALK_MS - NOTICE_MS;
    const cutMs = RAMP_MS + measuredMs + (index + CONCURRENT_CALLS + 1 - count) * HANG_UP_STEP_MS;
    const isCut = index >= count - CONCURRENT_CALLS;
    return { startMs, durationMs: (isCut ? cutMs : endMs) - startMs };
  });
}

export const accountOf = (agentId: string): string => `agent.${agentId}`;
