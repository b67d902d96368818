/** The manifest of a panel feature on the server. features/index.ts lists them; ui/feature.ts is the browser's part. */
import type { ErrorCatalogue } from '#cluster/base/errors.js';
import type { TextTable } from '#cluster/base/text-table.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import type { Grant } from '#cluster/contracts/key-vault.js';
import type { ImmutableFiles } from '#ops/backup/target/immutable-files-port.js';
import type { ApprovalKind, ApprovalRule } from './auth/model/approval-actions.js';
import type { RiskWarning } from '#appliance/business/patients/screen-pop/schemas.js';
import type { UpgradeCheck } from '#ops/upgrade/upgrade-check-port.js';
import type { Endpoint } from './http/endpoint.js';
import type { RouteParts, RouteRegistry } from './http/route-registry.js';

type Api = Readonly<Record<string, Endpoint>>;

export interface Feature extends Hooks {
  /** The endpoints, keyed by method and path. A function receives the approval kinds of all features. */
  readonly api?: Api | ((approvalKinds: ApprovalKind[]) => Api);
  /** Adds the route handlers, jobs, alarms, metrics and operations. Features are set up in no particular order. */
  readonly setUp?: (routes: RouteRegistry, parts: RouteParts) => void;
  readonly messages?: TextTable;
  /** The catalogues of the feature and of its service. */
  readonly errors?: readonly ErrorCatalogue[];
  /** The actions that need two-person approval. */
  readonly approvals?: Readonly<Partial<Record<ApprovalKind, ApprovalAction>>>;
}

/** The points at which a feature takes part in the work of a feature below it. */
interface Hooks {
  /** Each entry needs the texts `operationStep.<name>Before` and `operationStep.<name>After`. */
  readonly upgradeChecks?: Readonly<Record<string, (parts: RouteParts) => UpgradeCheck>>;
  /** The feature's files that are copied to the backup target, and return in a rebuild. */
  readonly backedUpFiles?: (parts: RouteParts) => readonly ImmutableFiles[];
  readonly onAccountChanged?: (parts: RouteParts, saved: AccountRecord, by: string) => Promise<void>;
  readonly onAgentRemoved?: (parts: RouteParts, agentId: string) => Promise<void>;
  /** Runs before the approval of a recording request is saved. If it rejects, the request stays pending. */
  readonly onGrantApproved?: (parts: RouteParts, grant: Grant, request: ApprovalRecord) => Promise<void>;
  /** Returns the screen pop's warning about a calling number. One feature provides it. Must not reject. */
  readonly findCallerWarning?: (parts: RouteParts, number: string) => Promise<RiskWarning | undefined>;
  /** Returns the conversation if the agent is handling it, which opens its screen pop. One feature provides it. */
  readonly findHandledConversation?: (
    parts: RouteParts,
    conversationId: string,
    agentId: string | undefined,
  ) => Promise<Conversation | undefined>;
}

export interface ApprovalAction extends ApprovalRule {
  /** Validates the subject before the request is accepted. */
  readonly isKnown?: (parts: RouteParts, subject: string) => boolean | Promise<boolean>;
  /**
   * Executes the approved action. If it rejects, the request can be approved again. If absent, staff perform the action
   * by hand and the approval is their authorisation.
   */
  readonly execute?: (
    parts: RouteParts,
    subject: string,
    requesterId: string,
    approverId: string,
  ) => Promise<unknown>;
}

/** A sample without a value is omitted. Samples with the same labels are added up. */
export type Sample = readonly [value: number | boolean | null | undefined, labels?: Record<string, string>];
export type Metric = readonly [name: string, help: string, samples: readonly Sample[]];
