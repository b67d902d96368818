/** What the checks need from the site, and how they report problems. */
import { describeErrorChain, isOperatingError, type OperatingError } from '#cluster/base/errors.js';
import type { Findings, StepContext } from '#ops/runner/plan.js';
import type { Vaults } from '#web-admin/site-state/service-group.js';
import type { Alarm } from '#web-admin/site-state/site-snapshot.js';
import type { AlertService } from '../../../platform/alerts/alert-service.js';
import type { Operations } from '../../../platform/operations/operations.js';
import type { Backups } from '../../../site/backups/routes.js';
import type { DrillSite } from '../../../site/drills/drill-site.js';
import type { PromptsPort } from '../../../telephony/prompts/prompt-port.js';
import { goLiveErrors } from '../errors.js';

export interface GoLiveSite extends DrillSite {
  /** The node that runs the check. */
  readonly node: string;
  readonly vaults: Pick<Vaults, 'all' | 'refresh'>;
  readonly alerts: Pick<AlertService, 'testFromEveryPanel'> & {
    readonly channels: Pick<AlertService['channels'], 'all' | 'refresh'>;
  };
  readonly operations: Pick<Operations, 'listCompleted'>;
  readonly prompts: Pick<PromptsPort, 'list' | 'speak'>;
  readonly isSpeechDeclined: () => Promise<boolean>;
  readonly isTheftRiskAccepted: () => Promise<boolean>;
  /** The phone models that have passed "Check this phone". */
  readonly listCheckedModels: () => Promise<readonly string[]>;
  readonly backups: Backups;
  /** Returns no roles for a disabled or unknown account. */
  readonly rolesOf: (accountId: string) => readonly string[];
}

/** Tests one line. Its findings are shown only if it has added no problem. */
export type Check = (site: GoLiveSite, problems: Problems, context: StepContext) => Promise<Findings>;

/** These errors are a test's verdict. Any other means that the test could not be made. */
const VERDICT = /^(GO_LIVE|DRILL)_/;
const NAMES_MAX = 12;

/** Joins names for a message, and shortens a long list. */
export function listText(names: readonly string[]): string {
  const more = names.length > NAMES_MAX ? `, … (${String(names.length)})` : '';
  return `${names.slice(0, NAMES_MAX).join(', ')}${more}`;
}

/** Collects the problems of a line, so that the user sees them all at once. */
export class Problems {
  readonly #found = new Map<string, OperatingError>();
  readonly #site: GoLiveSite;
  readonly #signal: AbortSignal;

  constructor(site: GoLiveSite, signal: AbortSignal) {
    this.#site = site;
    this.#signal = signal;
  }

  /** Sorted, because concurrent tests finish in any order. */
  get all(): readonly OperatingError[] {
    return [...this.#found].toSorted(([one], [other]) => one.localeCompare(other)).map(([, error]) => error);
  }

  add(error: OperatingError): void {
    this.#found.set(`${error.code} ${error.message}`, error);
  }

  /** Adds those of the site's open alarms that must not be open when it goes live. */
  addAlarms(isBlocking: (alarm: Alarm) => boolean): void {
    for (const { alarmId, code, params } of this.#site.snapshot().alarms.filter(isBlocking)) {
      const details = { ...params, alarm: alarmId, reasonKey: `alarm.${code}` };
      this.add(goLiveErrors.GO_LIVE_ALARM(details));
    }
  }

  /**
   * Runs a test on a machine, and notes its verdict, or that it could not be made.
   * @returns Undefined if `work` has thrown.
   * @throws The reason of the abort, so that an aborted check starts no further test.
   */
  async attempt<T>(host: string, work: () => Promise<T>): Promise<T | undefined> {
    this.#signal.throwIfAborted();
    try {
      // Each request to it would wait for its whole deadline.
      if (this.#site.snapshot().nodes.some(({ nodeId, state }) => nodeId === host && state === 'silent'))
        throw goLiveErrors.GO_LIVE_NODE_SILENT({ node: host });
      return await work();
    } catch (error) {
      const isVerdict = isOperatingError(error) && VERDICT.test(error.code);
      this.add(
        isVerdict ? error : goLiveErrors.GO_LIVE_NOT_TESTED({ host, problem: describeErrorChain(error) }),
      );
      return undefined;
    }
  }
}

export function listFullNodes(site: GoLiveSite): readonly string[] {
  return site.snapshot().nodes.flatMap(({ nodeId, role }) => (role === 'full' ? nodeId : []));
}
