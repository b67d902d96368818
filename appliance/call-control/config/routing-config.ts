/** Manages versions of the routing rules, which can be tried on past calls before activation. */
import { isMistypedMobile } from '#cluster/base/written-phones.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import type { CdrReadPort } from '#cluster/store/cdr/cdr-read-port.js';
import type { Routing } from '#cluster/schema/routing.js';
import { listRoutingWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import { RoutingDryRun, type DryRunStatus } from './routing-dry-run.js';
import { VersionedConfig, type VersionedConfigOptions } from './versioned-config.js';

export interface VersionedRoutingOptions extends Omit<
  VersionedConfigOptions<Routing>,
  'kind' | 'onAccepted'
> {
  readonly past: Pick<CdrReadPort, 'findCalls' | 'findTriggers'>;
  /** Called when a version becomes active. */
  readonly onRouting: (routing: Routing) => void;
}

/** @throws CONFIG_INVALID if a new on-call number is a mobile number with a digit too few or too many. */
export function checkEnteredRouting({ departments }: Routing, before: Routing): void {
  const known = new Set(before.departments.map(({ onCallNumber }) => onCallNumber));
  const problems = departments.flatMap(({ onCallNumber = '' }, index) =>
    isMistypedMobile(onCallNumber) && !known.has(onCallNumber)
      ? {
          path: `departments[${String(index)}].onCallNumber`,
          problem: `${onCallNumber} is not a whole mobile number`,
          fix: configHints.mobileLength.en,
        }
      : [],
  );
  if (problems.length > 0) throw invalidConfig('routing', problems);
}

export class VersionedRouting extends VersionedConfig<Routing> {
  readonly #dryRun: RoutingDryRun;

  constructor({ past, onRouting, ...options }: VersionedRoutingOptions) {
    super({
      ...options,
      kind: 'routing',
      onAccepted: onRouting,
      listWeakenings: listRoutingWeakenings,
      checkEntered: checkEnteredRouting,
    });
    this.#dryRun = new RoutingDryRun({ past, clock: options.clock });
  }

  /** The latest dry run; null if none has run since this process started. */
  get dryRun(): DryRunStatus | null {
    return this.#dryRun.status;
  }

  /**
   * Starts a dry run of a version against the calls of recent weeks. Read its progress from `dryRun`.
   * @throws CONFIG_INVALID, or any error from the store.
   */
  async startDryRun(version: number, by: string): Promise<DryRunStatus> {
    const proposed = await this.read(version);
    return this.#dryRun.start({ version, by, active: this.status().config, proposed });
  }
}
