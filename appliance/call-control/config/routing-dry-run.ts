/**
 * Replays the calls of recent weeks, and then their DTMF and keyword triggers, against a routing version. It works page
 * by page with pauses, because the same process routes live calls. Starting a run cancels the previous one. Partial
 * results can be read at any time, so the user need not keep the page open.
 */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { ControlDryRun } from '#cluster/contracts/call-control-config.js';
import type { Cdr, CdrReadPort, PastTrigger } from '#cluster/store/cdr/cdr-read-port.js';
import { localTimeOf } from '../routing/local-time.js';
import { dryRun, joinReports, NO_CALLS, type DryRunReport } from '../routing/model/dry-run.js';
import { dryRunTriggers, joinTriggerReports, NO_TRIGGERS } from '../routing/model/dry-run-triggers.js';
import type { RoutingConfig } from '../routing/model/routing-types.js';

const DAYS = 30;
const PAGE_CALLS = 500;
/** Smaller, because each trigger is matched against all keywords of both versions. */
const PAGE_TRIGGERS = 100;
const PAUSE_MS = 20;

export interface DryRunStatus extends Omit<ControlDryRun, 'report'> {
  readonly report: DryRunReport;
}

type Past = Pick<CdrReadPort, 'findCalls' | 'findTriggers'>;

export interface DryRunRequest extends Pick<DryRunStatus, 'version' | 'by'> {
  readonly active: RoutingConfig;
  readonly proposed: RoutingConfig;
}

export class RoutingDryRun {
  readonly #past: Past;
  readonly #clock: Clock;
  #status: DryRunStatus | null = null;

  constructor(options: { readonly past: Past; readonly clock: Clock }) {
    this.#past = options.past;
    this.#clock = options.clock;
  }

  /** The latest run; null if none has run since this process started. */
  get status(): DryRunStatus | null {
    return this.#status;
  }

  start(request: DryRunRequest): DryRunStatus {
    const { version, by } = request;
    const begun: DryRunStatus = {
      version,
      by,
      startedWallMs: this.#clock.wallMs(),
      state: 'running',
      share: 0,
      problem: null,
      report: NO_CALLS,
      triggers: NO_TRIGGERS,
    };
    this.#status = begun;
    void this.#run(request, begun);
    return begun;
  }

  /** Performs the run. Never rejects. */
  async #run({ active, proposed }: DryRunRequest, begun: DryRunStatus): Promise<void> {
    let status = begun;
    const isOver = (next: Partial<DryRunStatus>): boolean => {
      if (this.#status !== status) return true;
      status = { ...status, ...next };
      this.#status = status;
      return false;
    };
    const toWallMs = begun.startedWallMs;
    const time = { fromWallMs: toWallMs - DAYS * DAY_MS, toWallMs };
    /** Progress within one half of the run (calls or triggers), from 0 to 0.5. */
    const halfUntil = (wallMs: number): number => (toWallMs - wallMs) / (DAYS * DAY_MS) / 2;
    try {
      for await (const page of this.#pages<Cdr>(PAGE_CALLS, (more) =>
        this.#past.findCalls({ ...time, ...more }),
      )) {
        const report = joinReports(status.report, dryRun(active, proposed, inboundOf(page)));
        if (isOver({ report, share: halfUntil(page.at(-1)?.openedWallMs ?? time.fromWallMs) })) return;
      }
      for await (const page of this.#pages<PastTrigger>(PAGE_TRIGGERS, (more) =>
        this.#past.findTriggers({ ...time, ...more }),
      )) {
        const triggers = joinTriggerReports(
          status.triggers,
          dryRunTriggers(active, proposed, page.map(triggerOf)),
        );
        if (isOver({ triggers, share: 0.5 + halfUntil(page.at(-1)?.wallMs ?? time.fromWallMs) })) return;
      }
      isOver({ share: 1, state: 'done' });
    } catch (error) {
      isOver({ state: 'failed', problem: describeErrorChain(error) });
    }
  }

  async *#pages<Row>(
    limit: number,
    read: (more: { readonly limit: number; readonly before?: Row }) => Promise<readonly Row[]>,
  ): AsyncGenerator<readonly Row[]> {
    let page = await read({ limit });
    yield page;
    for (let before = page.at(-1); before !== undefined && page.length === limit; before = page.at(-1)) {
      await this.#clock.sleep(PAUSE_MS);
      page = await read({ limit, before });
      yield page;
    }
  }
}

function triggerOf(past: PastTrigger): Parameters<typeof dryRunTriggers>[2][number] {
  const { callId, dialled, caller, openedWallMs, undoneWallMs, ...trigger } = past;
  const call = { callId, dialled, caller, at: localTimeOf(openedWallMs) };
  return { ...trigger, call, isUndone: undoneWallMs !== null };
}

function inboundOf(page: readonly Cdr[]): Parameters<typeof dryRun>[2] {
  return page
    .filter(({ direction }) => direction === 'inbound')
    .map(({ callId, dialled, caller, divertedFrom, openedWallMs }) => ({
      callId,
      dialled,
      caller,
      divertedFrom: divertedFrom ? [divertedFrom] : [],
      at: localTimeOf(openedWallMs),
    }));
}
