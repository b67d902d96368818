/** Builds the snapshot of this node, for this panel and for the panels that poll it. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { Clock } from '#cluster/base/clock.js';
import type { ControlSnapshot } from '#cluster/contracts/call-control-status.js';
import { omitKnownSeats, restoreKnownSeats } from '#cluster/contracts/known-seats.js';
import type { IdentityCache } from '../auth/identity-cache.js';
import type { CommandsPort } from './commands-port.js';
import type { DirectoryCache } from './directory-cache.js';
import type { HelpRequests } from './help-requests.js';
import type { MachineMonitor } from './host-facts.js';
import type { AlertState, NodeSnapshot } from './node-snapshot.js';
import type { StatusSourcePort } from './status-source.js';
import type { WorkspacePresence } from './workspace-presence.js';

/** What the node snapshot reads outside this folder. */
export interface OwnNodeSources {
  readonly node: string;
  readonly commands: CommandsPort;
  readonly status: StatusSourcePort;
  readonly cache: IdentityCache;
  /** `awaited` lists the custom prompts that this node has not fetched yet. */
  readonly prompts: { readonly awaited: readonly string[] };
  readonly machine: Pick<MachineMonitor, 'facts'>;
  readonly clock: Clock;
}

interface OwnNodeOptions extends OwnNodeSources {
  readonly directory: DirectoryCache;
  readonly helpRequests: HelpRequests;
  readonly workspaces: WorkspacePresence;
  readonly readAlerts: () => AlertState | undefined;
}

export class OwnNode {
  readonly #options: OwnNodeOptions;
  readonly #alarmSources: (() => readonly FeatureAlarm[])[] = [];
  /** The last answer of call control, which omits the seats from the next one unless they have changed. */
  #control: ControlSnapshot | undefined;

  constructor(options: OwnNodeOptions) {
    this.#options = options;
  }

  addAlarms(source: () => readonly FeatureAlarm[]): void {
    this.#alarmSources.push(source);
  }

  async snapshot(knownSeats: string | undefined): Promise<NodeSnapshot> {
    const { node, status, cache, prompts, machine, helpRequests, workspaces, readAlerts, clock } =
      this.#options;
    const [report, control] = await Promise.all([status.read(), this.#findControl()]);
    return {
      nodeId: node,
      atWallMs: clock.wallMs(),
      report,
      control: control && omitKnownSeats(control, knownSeats),
      approvals: cache.approvals,
      revocations: cache.revocations,
      promptsAwaited: prompts.awaited,
      machine: machine.facts,
      helpRequests: helpRequests.all,
      workspaceAgentIds: workspaces.local,
      alarms: this.#alarmSources.flatMap((source) => source()),
      alerts: readAlerts(),
    };
  }

  async #findControl(): Promise<ControlSnapshot | null> {
    const { commands, directory } = this.#options;
    try {
      const known = this.#control;
      const params = known?.seatsRevision === undefined ? {} : { knownSeats: known.seatsRevision };
      const control = restoreKnownSeats(await commands.ask('calls', 'snapshot', params), known);
      this.#control = control;
      await directory.loadIfDue();
      return control;
    } catch {
      // Call control is restarting or down. The snapshot shows that, and the node service logs the reason.
      return null;
    }
  }
}
