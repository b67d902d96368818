/** The manifest of a panel feature on the server. features/index.ts lists them; ui/feature.ts is the browser's part. */
import type { ErrorCatalogue } from '#cluster/base/errors.js';
import type { TextTable } from '#cluster/base/text-table.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import type { Grant } from '#cluster/contracts/key-vault.js';
import type { ImmutableFiles } from '#ops/backup/target/immutable-files-port.js';
import type { ApprovalKind, ApprovalRule } from './auth/model/approval-actions.js';
import type { RiskWarning } from '#appliance/business/patients/screen-pop/schemas.js';
import type { TaskSources } from '#appliance/business/patients/tasks/index.js';
import type { UpgradeCheck } from '#ops/upgrade/upgrade-check-port.js';
import type { Route } from './http/route.js';
import type { RouteParts } from './http/route-registry.js';
import type { PeerFile } from './site-state/peer-commands.js';

type Needs = readonly (keyof RouteParts)[];

export type PartsOf<Names extends Needs> = Pick<RouteParts, Names[number]>;

/** Keyed by method and path. */
type Routes<Parts, State> = Readonly<Record<string, Route<Parts, State>>>;

interface Manifest<Parts, State> {
  /** A function receives the approval kinds of all features. */
  readonly routes?: NoInfer<Routes<Parts, State> | ((approvalKinds: ApprovalKind[]) => Routes<Parts, State>)>;
  /**
   * Adds the jobs, alarms, metrics and operations, and returns the state that the handlers share. Features are set up in
   * no particular order.
   */
  readonly setUp?: (parts: Parts) => State;
  /** Runs before any `setUp`, and must not call the hooks of other features. */
  readonly hooks?: (parts: Parts) => Hooks;
  readonly messages?: TextTable;
  /** The catalogues of the feature and of its service. */
  readonly errors?: readonly ErrorCatalogue[];
  /** The actions that need two-person approval. */
  readonly approvals?: Readonly<Partial<Record<ApprovalKind, ApprovalAction<Parts>>>>;
}

export interface Feature extends Manifest<RouteParts, unknown> {
  readonly needs: Needs;
}

/** @param needs The parts that the feature's routes, hooks and `setUp` receive. They get no others. */
export function defineFeature<const Names extends Needs, State>(
  needs: Names,
  manifest: Manifest<PartsOf<NoInfer<Names>>, State>,
): Feature {
  return { ...manifest, needs } as Feature;
}

/** The points at which a feature takes part in the work of a feature below it. */
export interface Hooks {
  /** Each entry needs the texts `operationStep.<name>Before` and `operationStep.<name>After`. */
  readonly upgradeChecks?: Readonly<Record<string, UpgradeCheck>>;
  /** The feature's files that are copied to the backup target, and return in a rebuild. */
  readonly backedUpFiles?: () => readonly ImmutableFiles[];
  /** Reads this node's copy of a file for another node. Returns undefined if it has none. */
  readonly peerFiles?: Partial<Record<PeerFile['kind'], (file: PeerFile) => Promise<Buffer | undefined>>>;
  /**
   * Whether the hospital uses an optional feature, by the name that its pages give in `needs`. A text is a query that has a row
   * if the feature is set up or has any data. Of several features that give one name, one in use is enough.
   */
  readonly inUse?: Readonly<Record<string, string | (() => boolean)>>;
  /** The feature's work on the task list. Each kind needs an entry in `taskKinds` of the browser's manifest. */
  readonly taskSources?: TaskSources;
  readonly onAccountChanged?: (saved: AccountRecord, by: string) => Promise<void>;
  readonly onAgentRemoved?: (agentId: string) => Promise<void>;
  /** Runs before the approval of a recording request is saved. If it rejects, the request stays pending. */
  readonly onGrantApproved?: (grant: Grant, request: ApprovalRecord) => Promise<void>;
  /** Returns the screen pop's warning about a calling number. One feature provides it. Must not reject. */
  readonly findCallerWarning?: (number: string) => Promise<RiskWarning | undefined>;
  /** Returns the conversation if the agent is handling it, which opens its screen pop. One feature provides it. */
  readonly findHandledConversation?: (
    conversationId: string,
    agentId: string | undefined,
  ) => Promise<Conversation | undefined>;
}

export interface ApprovalAction<Parts> extends ApprovalRule {
  /** Validates the subject before the request is accepted. */
  readonly isKnown?: (parts: Parts, subject: string) => boolean | Promise<boolean>;
  /** Returns what people call a known subject. It is stored unencrypted with the request. */
  readonly nameOf?: (parts: Parts, subject: string) => Promise<string | undefined>;
  /** Returns the IDs of the accounts that have prepared a known subject, and therefore cannot approve it. */
  readonly listAuthors?: (parts: Parts, subject: string) => Promise<readonly string[]>;
  /**
   * Executes the approved action. If it rejects, the request can be approved again. If absent, staff perform the action
   * by hand and the approval is their authorisation.
   */
  readonly execute?: (
    parts: Parts,
    subject: string,
    requesterId: string,
    approverId: string,
  ) => Promise<unknown>;
}

/** An `ApprovalAction` that has been given the parts of its feature. */
export interface BoundAction extends ApprovalRule {
  readonly isKnown?: (subject: string) => boolean | Promise<boolean>;
  readonly nameOf?: (subject: string) => Promise<string | undefined>;
  readonly listAuthors?: (subject: string) => Promise<readonly string[]>;
  readonly execute?: (subject: string, requesterId: string, approverId: string) => Promise<unknown>;
}

/** A sample without a value is omitted. Samples with the same labels are added up. */
export type Sample = readonly [value: number | boolean | null | undefined, labels?: Record<string, string>];
export type Metric = readonly [name: string, help: string, samples: readonly Sample[]];
