/** What staffing needs from call control, in addition to the store. */
import type { Routing } from '#cluster/schema/routing.js';
import type { DataContext, ServiceContext } from '../../base/context.js';

interface LiveSite {
  readonly seats: readonly {
    readonly seatId: string;
    readonly node: string | null;
    readonly agentId: string | null;
    readonly state: string;
    readonly stateSinceWallMs?: number;
  }[];
  readonly nodes: readonly { nodeId: string; location: string; serviceAddress: string | null }[];
  readonly capacity: { readonly aloneCalls: number };
}

export interface StaffingContext extends DataContext, Pick<ServiceContext, 'directory'> {
  readonly readRouting: () => Promise<{ readonly config: Routing; readonly version: number }>;
  readonly snapshot: () => LiveSite;
}
