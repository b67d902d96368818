/** The methods of the panel's local socket for `wardline status`, `drain` and `drill`, and for the drills themselves. */
import { method } from '#cluster/base/contract.js';
import { boolean, optional, text } from '#cluster/base/params.js';
import type { Params } from '../runner/plan.js';

export interface SiteStatus {
  readonly siteId: string;
  /** The node that answered. */
  readonly node: string;
  readonly nodes: readonly {
    readonly nodeId: string;
    readonly location: string;
    readonly state: string;
    readonly summary: string;
    readonly calls: number;
    readonly isDraining: boolean;
  }[];
  readonly addresses: readonly {
    readonly address: string;
    readonly homeNodeId: string;
    readonly holder: string | null;
  }[];
  readonly alarms: readonly { readonly code: string; readonly severity: string; readonly text: string }[];
  /** The unfinished operations. */
  readonly operations: readonly {
    readonly operationId: string;
    readonly title: string;
    readonly nodeId: string;
  }[];
}

const drill = { kind: text(40), node: optional(text(8)) };

export const DRILLS_CONTRACT = {
  status: method({}).returns<SiteStatus>(),
  /** Drains a node, by default this one, or ends the drain. */
  drain: method({ node: optional(text(8)), isDraining: boolean, by: text(200) }).returns<{
    readonly node: string;
    readonly isDraining: boolean;
    readonly calls: number;
  }>(),
  /** Lists the drills, each with the parameters that it accepts. */
  drills: method({}).returns<
    readonly { readonly kind: string; readonly description: string; readonly choices: readonly Params[] }[]
  >(),
  /** Returns the titles of the steps. */
  previewDrill: method(drill).returns<readonly string[]>(),
  startDrill: method({ ...drill, by: text(200) }).returns<{ readonly operationId: string }>(),

  /** `instanceId` changes with each start of the panel. */
  panelInstance: method({}).returns<{ readonly instanceId: string }>(),
  clusterCertificate: method({}).returns<{ readonly expiresWallMs: number }>(),
  /** Reads the health check's last test write from this node's replica of the store. */
  readMarker: method({}).returns<{ readonly marker: string }>(),
};

export type DrillsContract = typeof DRILLS_CONTRACT;
