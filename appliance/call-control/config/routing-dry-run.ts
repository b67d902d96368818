/**
 * Tries a version of the routing on the calls of the last weeks, then on the keys and words that moved them, page by page
 * and with pauses, because calls of now are routed by the same process. One at a time: whoever starts another ends the one before.
 * What it has found so far can be read at any moment, so that nobody has to keep a page open for it.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import { describeErrorChain } from '../../../cluster/base/errors.js';
import type {
  CallRecord,
  CallRecordReadPort,
  PastTrigger,
} from '../../../cluster/store/cdr/cdr-read-port.js';
import { localTimeOf } from '../routing/local-time.js';
import { dryRun, joinReports, NO_CALLS, type DryRunReport } from '../routing/model/dry-run.js';
import {
  dryRunTriggers,
  joinTriggerReports,
  NO_TRIGGERS,
  type TriggerReport,
} from '../routing/model/dry-run-triggers.js';
import type { RoutingDocument } from '../routing/model/routing-types.js';

const DAYS = 30;
const DAY_MS = 86_400_000;
const PAGE_CALLS = 500;
/** Each is looked for in all words of both documents. */
const PAGE_TRIGGERS = 100;
const PAUSE_MS = 20;

export interface DryRunStatus {
  readonly version: number;
  readonly by: string;
  readonly startedWallMs: number;
  readonly state: 'running' | 'done' | 'failed';
  /** How much has been looked at, the latest first: until 0.5 calls, until 1 keys and words. */
  readonly share: number;
  /** Of `failed`: why. */
  readonly problem: string | null;
  /** So far. */
  readonly report: DryRunReport;
  /** So far. */
  readonly triggers: TriggerReport;
}

type Past = Pick<CallRecordReadPort, 'findCalls' | 'findTriggers'>;

export interface DryRunOrder extends Pick<DryRunStatus, 'version' | 'by'> {
  readonly active: RoutingDocument;
  readonly proposed: RoutingDocument;
}

export class RoutingDryRun {
  readonly #past: Past;
  readonly #clock: Clock;
  #status: DryRunStatus | null = null;

  constructor(options: { readonly past: Past; readonly clock: Clock }) {
    this.#past = options.past;
    this.#clock = options.clock;
  }

  /** Null: none since this process has started. */
  get status(): DryRunStatus | null {
    return this.#status;
  }

  start(order: DryRunOrder): DryRunStatus {
    const { version, by } = order;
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
    void this.#look(order, begun);
    return begun;
  }

  /** Never rejects. */
  async #look({ active, proposed }: DryRunOrder, begun: DryRunStatus): Promise<void> {
    let status = begun;
    const isOver = (next: Partial<DryRunStatus>): boolean => {
      if (this.#status !== status) return true;
      status = { ...status, ...next };
      this.#status = status;
      return false;
    };
    const toWallMs = begun.startedWallMs;
    const time = { fromWallMs: toWallMs - DAYS * DAY_MS, toWallMs };
    /** Half of all: the calls, or the triggers. */
    const halfUntil = (wallMs: number): number => (toWallMs - wallMs) / (DAYS * DAY_MS) / 2;
    try {
      for await (const page of this.#pages<CallRecord>(PAGE_CALLS, (more) =>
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

function inboundOf(page: readonly CallRecord[]): Parameters<typeof dryRun>[2] {
  return page
    .filter(({ direction }) => direction === 'inbound')
    .map(({ callId, dialled, caller, openedWallMs }) => ({
      callId,
      dialled,
      caller,
      at: localTimeOf(openedWallMs),
    }));
}
