/**
 * Agents' requests for a supervisor's help. They are kept in memory and exchanged with the node snapshots, so they reach
 * every panel within a poll, survive the loss of a node and need no quorum. Each agent has at most one.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { SnapshotHelpRequest } from './site-snapshot.js';

const LIFETIME_MS = 3_600_000;
/** The agent sees who has responded for this long. */
const ACKNOWLEDGED_VISIBLE_MS = 120_000;
/** A request only moves forward through these states. */
const STATES = ['open', 'acknowledged', 'cancelled'];

/** Orders two versions of an agent's request in the same way on every node. */
function isNewer(one: SnapshotHelpRequest, other: SnapshotHelpRequest): boolean {
  const order =
    one.requestedWallMs - other.requestedWallMs ||
    STATES.indexOf(one.state) - STATES.indexOf(other.state) ||
    // The first acknowledgement wins.
    other.changedWallMs - one.changedWallMs;
  return order > 0;
}

export class HelpRequests {
  readonly #clock: Clock;
  readonly #byAgent = new Map<string, SnapshotHelpRequest>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Includes the finished requests, which must reach the other panels too. */
  get all(): readonly SnapshotHelpRequest[] {
    const sinceWallMs = this.#clock.wallMs() - LIFETIME_MS;
    return [...this.#byAgent.values()].filter(({ requestedWallMs }) => requestedWallMs > sinceWallMs);
  }

  /** Oldest first. */
  get visible(): readonly SnapshotHelpRequest[] {
    const sinceWallMs = this.#clock.wallMs() - ACKNOWLEDGED_VISIBLE_MS;
    return this.all
      .filter(
        ({ state, changedWallMs }) =>
          state === 'open' || (state === 'acknowledged' && changedWallMs > sinceWallMs),
      )
      .sort((a, b) => a.requestedWallMs - b.requestedWallMs);
  }

  findOpen(agentId: string): SnapshotHelpRequest | undefined {
    return this.all.find((one) => one.agentId === agentId && one.state === 'open');
  }

  open(agentId: string, departmentIds: readonly string[]): void {
    // The previous request may have been made on a node whose clock is ahead.
    const afterWallMs = (this.#byAgent.get(agentId)?.requestedWallMs ?? 0) + 1;
    const wallMs = Math.max(this.#clock.wallMs(), afterWallMs);
    this.merge([
      { agentId, departmentIds, state: 'open', requestedWallMs: wallMs, changedWallMs: wallMs, by: '' },
    ]);
  }

  /** @param by The display name of the user. */
  close(request: SnapshotHelpRequest, state: 'acknowledged' | 'cancelled', by: string): void {
    this.merge([{ ...request, state, changedWallMs: this.#clock.wallMs(), by }]);
  }

  merge(requests: readonly SnapshotHelpRequest[]): void {
    for (const request of requests) {
      const known = this.#byAgent.get(request.agentId);
      if (known === undefined || isNewer(request, known)) this.#byAgent.set(request.agentId, request);
    }
  }
}
