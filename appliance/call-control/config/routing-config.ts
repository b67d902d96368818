/** The versions of the routing rules, which are tried on past calls before somebody activates them. */
import type { CallRecordReadPort } from '../../../cluster/store/cdr/cdr-read-port.js';
import type { Routing } from '../../../firmware-config/schema/routing.js';
import { RoutingDryRun, type DryRunStatus } from './routing-dry-run.js';
import { VersionedBook, type VersionedBookOptions } from './versioned-config.js';

export interface RoutingBookOptions extends Omit<VersionedBookOptions<Routing>, 'kind' | 'onAccepted'> {
  readonly past: Pick<CallRecordReadPort, 'findCalls' | 'findTriggers'>;
  /** Calls are routed by it from now on. */
  readonly onRouting: (routing: Routing) => void;
}

export class RoutingBook extends VersionedBook<Routing> {
  readonly #dryRun: RoutingDryRun;

  constructor({ past, onRouting, ...options }: RoutingBookOptions) {
    super({ ...options, kind: 'routing', onAccepted: onRouting });
    this.#dryRun = new RoutingDryRun({ past, clock: options.clock });
  }

  /** Null: nobody has tried one since this process has started. */
  get dryRun(): DryRunStatus | null {
    return this.#dryRun.status;
  }

  /**
   * What the version would have made of the calls of the last weeks: begun here, read as `dryRun`.
   * @throws CONFIG_INVALID, and what the store throws
   */
  async startDryRun(version: number, by: string): Promise<DryRunStatus> {
    const proposed = await this.read(version);
    return this.#dryRun.start({ version, by, active: this.status().document, proposed });
  }
}
