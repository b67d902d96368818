/** Manages versions of the routing rules, which can be tried on past calls before activation. */
import { normalisePattern } from '#cluster/base/telephone-number.js';
import { isMistypedMobile } from '#cluster/base/written-phones.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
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

function findMistypedNumbers({ departments }: Routing, before: Routing): readonly Problem[] {
  const known = new Set(before.departments.map(({ onCallNumber }) => onCallNumber));
  return departments.flatMap(({ onCallNumber = '' }, index) =>
    isMistypedMobile(onCallNumber) && !known.has(onCallNumber)
      ? {
          path: `departments[${String(index)}].onCallNumber`,
          problem: `${onCallNumber} is not a whole mobile number`,
          fix: configHints.mobileLength.en,
        }
      : [],
  );
}

/** Parsing normalises every rule's number, except one whose normal form already has a rule. That one never matches. */
function findShadowedRules(routing: Routing, before: Routing): readonly Problem[] {
  return (['numbers', 'callers', 'outbound'] as const).flatMap((list) => {
    const known = new Set(before[list].map(({ number }) => number));
    return routing[list].flatMap(({ number }, index) => {
      const normal = normalisePattern(number, routing.numberPlan);
      if (normal === number || known.has(number)) return [];
      const problem = `${number} is the same as ${normal}, which already has a rule`;
      return { path: `${list}[${String(index)}].number`, problem, fix: configHints.shadowedDuplicate.en };
    });
  });
}

/** @throws CONFIG_INVALID for a new on-call number with a digit too few or too many, or a new rule that would never match. */
export function checkEnteredRouting(routing: Routing, before: Routing): void {
  const problems = [...findMistypedNumbers(routing, before), ...findShadowedRules(routing, before)];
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
