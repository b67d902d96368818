/** Writes, calls and probes that continue through every change of the site, and the check of what they have seen. */
import { randomUUID } from 'node:crypto';
import { FAILOVER_MS } from '#ops/softphone/server-list.js';
import type { BenchContext } from '#test/bench/frame.js';
import { clock } from '#test/support/containers/container-site.js';
import { SLOW } from '#test/support/containers/operator.js';
import { scaledMs } from '#test/support/slowness.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { Callers } from './callers.js';
import type { ChangingSite } from './changing-site.js';
import {
  listDisturbedCalls,
  listLostEmergencies,
  listLostRows,
  listSecondStores,
  type AcknowledgedRow,
  type Commit,
  type EmergencyCall,
} from './checker.js';
import type { Machine } from './machine.js';
import { NODE_IDS } from './sequence.js';
import type { StaffMember } from './staff-member.js';

interface Parts extends Pick<BenchContext, 'log' | 'add' | 'signal'> {
  readonly site: ChangingSite;
  readonly callers: Callers;
  readonly writer: StaffMember;
  readonly staff: readonly StaffMember[];
}

const PAUSE_MS = {
  write: 2000,
  probe: 1500,
  emergency: 3000,
  reception: 20_000,
  register: 10_000,
  session: 10_000,
};
const CATCH_UP_MS = 60_000;
/** Two of the three addresses may belong to no running machine. */
const SILENCE_MS_MAX = 2 * FAILOVER_MS + scaledMs(FAILOVER_MS);

export class Traffic {
  readonly rows: AcknowledgedRow[] = [];
  readonly commits: Commit[] = [];
  readonly emergencies: EmergencyCall[] = [];
  readonly #parts: Parts;
  /** The last error of each activity. Errors are expected during a change. */
  readonly #errors: Record<string, string> = {};
  #checkedEmergencies = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Everything runs until the signal is aborted. */
  start(): void {
    const { site, callers, staff, writer, log } = this.#parts;
    for (const id of NODE_IDS) {
      const onMachine = (work: (machine: Machine) => Promise<void>) => () =>
        Promise.all(site.machines.filter(({ nodeId }) => nodeId === id).map(work));
      void this.#repeat(
        'write',
        onMachine((machine) => this.#write(machine)),
      );
      void this.#repeat(
        'probe',
        onMachine((machine) => this.#probe(machine)),
      );
    }
    void this.#repeat('emergency', async () =>
      this.emergencies.push(await callers.callEmergency(site.isSeamless)),
    );
    void this.#repeat('reception', () => callers.callReception(site.isSeamless));
    void this.#repeat('register', () => callers.register());
    void this.#repeat('session', async () => {
      for (const member of staff)
        if (await member.restoreSession(site.panel))
          log(`  ${member === writer ? 'the user of every panel' : 'the operator'} had to log in again`);
    });
  }

  /** A site that refused everything, or a probe that saw nothing, would violate no invariant. */
  async untilServed(): Promise<void> {
    const sinceMs = clock.monotonicMs();
    const probe = () => {
      const seen = {
        hasWritten: this.rows.some(({ sentMs }) => sentMs > sinceMs),
        hasLeader: this.commits.some(({ startMs, isFenced }) => startMs > sinceMs && !isFenced),
        hasRung: this.emergencies.some(({ dialledMs, hasRung }) => dialledMs > sinceMs && hasRung),
      };
      return Object.values(seen).every(Boolean) || notYet({ ...seen, ...this.#errors });
    };
    await waitFor('the site takes writes and emergency calls', probe, {
      ...SLOW,
      signal: this.#parts.signal,
    });
  }

  /** Returns the violations of the store's invariants. The replicas get some time to catch up. */
  async checkStores(): Promise<readonly string[]> {
    const { site, signal } = this.#parts;
    const rows = [...this.rows];
    const endMs = clock.monotonicMs() + scaledMs(CATCH_UP_MS);
    for (;;) {
      const lost = await Promise.all(site.machines.map((machine) => machine.readReplica())).then(
        (replicas) => listLostRows(rows, replicas, site.losses),
        (error: unknown) => [`a replica cannot be read: ${String(error)}`],
      );
      if (lost.length === 0 || signal.aborted || clock.monotonicMs() > endMs)
        return [...listSecondStores(this.commits), ...lost];
      await clock.sleep(SLOW.intervalMs);
    }
  }

  /** Reports the calls since the last check, and returns their violations. */
  checkEmergencies(): readonly string[] {
    const calls = this.emergencies.slice(this.#checkedEmergencies);
    this.#checkedEmergencies = this.emergencies.length;
    const waitMs = Math.max(0, ...calls.map(({ dialledMs, endMs }) => endMs - dialledMs));
    const external = calls.filter(({ isExternal }) => isExternal).length;
    const seamless = this.#parts.callers.seamless.splice(0);
    const lost = [...listLostEmergencies(calls), ...listDisturbedCalls(seamless, SILENCE_MS_MAX)];
    const text = `${String(calls.length)} emergency calls, ${String(external)} to the external number; longest wait ${waitMs.toFixed(0)} ms; ${String(seamless.length)} calls with one try`;
    for (const line of [text, ...lost]) this.#parts.log(`  ${line}`);
    this.#parts.add('emergencyWait', waitMs / 1000);
    this.#parts.add('emergencyExternal', external);
    return lost;
  }

  async #write(panel: Machine): Promise<void> {
    const ticket = { requestKey: randomUUID(), type: 'enquiry', department: 'reception', subject: '咨询' };
    const sentMs = clock.monotonicMs();
    const { ticketId } = await this.#parts.writer.call(panel, 'POST /api/tickets', ticket);
    this.rows.push({ id: ticketId, sentMs, acknowledgedMs: clock.monotonicMs() });
  }

  async #probe(machine: Machine): Promise<void> {
    const commit = await machine.findCommit();
    if (commit !== undefined) this.commits.push(commit);
  }

  async #repeat(activity: keyof typeof PAUSE_MS, work: () => unknown): Promise<void> {
    const { signal } = this.#parts;
    while (!signal.aborted) {
      try {
        await clock.sleep(PAUSE_MS[activity], signal);
        await work();
      } catch (error) {
        this.#errors[activity] = String(error);
      }
    }
  }
}
