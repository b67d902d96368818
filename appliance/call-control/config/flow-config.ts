/** Manages the versions of the IVR flows. They are valid on their own, so they are not part of the config set. */
import type { ParamsOf } from '#cluster/base/contract.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { ConfigVersion } from '#cluster/contracts/call-control-config.js';
import { toConfigProblem } from '#cluster/rules/flows/flow-problems.js';
import type { Flow, Flows } from '#cluster/rules/flows/model/flow-types.js';
import { validateReferences, type FlowReferences } from '#cluster/rules/flows/model/validate-flow.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { listFlowWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import { VersionedConfig, type VersionedConfigOptions } from './versioned-config.js';

export interface RevisedFlow {
  readonly flow: Flow;
  /** Identifies the content of the flow, and is the same on every node. */
  readonly revision: string;
}

/** Where calls find their flows. */
export interface FlowSource {
  findActive(flowId: string): RevisedFlow | undefined;
  /** Also finds a flow that was replaced recently, so that a call finishes the flow that it began. */
  findRevision(revision: string): Flow | undefined;
}

export type FlowConfigOptions = Pick<
  VersionedConfigOptions<Flows>,
  'given' | 'file' | 'configVersions' | 'check' | 'clock' | 'log'
> & {
  /** Returns the routing rules for dialled numbers that are in force. */
  readonly listNumbers: () => readonly { readonly number: string; readonly flowId?: string }[];
};

const VERSIONS_KEPT = 5;
const REVISION_CHARACTERS = 16;

function revisionOf(flow: Flow): string {
  return sha256Of(JSON.stringify(flow)).slice(0, REVISION_CHARACTERS);
}

export class FlowConfig extends VersionedConfig<Flows> implements FlowSource {
  /** The flows of the versions that were last active, newest first. */
  #recent: readonly (readonly RevisedFlow[])[] = [];

  constructor({ listNumbers, ...options }: FlowConfigOptions) {
    super({
      ...options,
      kind: 'flows',
      acceptTogether: () => Promise.resolve(false),
      checkCompatible: () => undefined,
      checkActivation: ({ flows }) => {
        const problems = listNumbers().flatMap(({ number, flowId = '' }) =>
          this.findActive(flowId) !== undefined && flows.every(({ id }) => id !== flowId)
            ? {
                path: 'flows',
                problem: `the flow "${flowId}" answers ${number}`,
                fix: fillHint(configHints.flowInUse, { number }),
              }
            : [],
        );
        if (problems.length > 0) throw invalidConfig('flows', problems);
      },
      listWeakenings: listFlowWeakenings,
      onAccepted: (config) => {
        this.#remember(config);
      },
    });
  }

  override async open(): Promise<Flows> {
    const config = await super.open();
    this.#remember(config);
    return config;
  }

  findActive(flowId: string): RevisedFlow | undefined {
    return this.#recent[0]?.find(({ flow }) => flow.id === flowId);
  }

  findRevision(revision: string): Flow | undefined {
    return this.#recent.flat().find((one) => one.revision === revision)?.flow;
  }

  /**
   * Activates a version if the prompts and departments of its changed flows exist. Other nodes do not check this,
   * because a new prompt may reach them later than the version.
   * @throws CONFIG_INVALID, CONFIG_CONFLICT, or any error from the store.
   */
  async activateChecked(
    { version, by, insteadOf, approved }: ParamsOf<CallControlContract['activateFlows']>,
    references: FlowReferences,
  ): Promise<ConfigVersion> {
    this.assertReferences(await this.read(version), references);
    return this.activate(version, by, insteadOf, approved);
  }

  /** @throws CONFIG_INVALID if a flow that differs from the active one names a missing prompt or department. */
  assertReferences(config: Flows, references: FlowReferences): void {
    const changed = config.flows.filter((flow) => this.findActive(flow.id)?.revision !== revisionOf(flow));
    const found = changed.flatMap((flow) => validateReferences(flow, references));
    const problems = found.map((problem) => toConfigProblem(config, problem));
    if (problems.length > 0) throw invalidConfig('flows', problems);
  }

  /** Describes why callers of these flows do not get the version that is active in the store; undefined if they do. */
  findProblem(flowIds: Iterable<string>, references: FlowReferences): string | undefined {
    for (const flowId of flowIds) {
      const flow = this.findActive(flowId)?.flow;
      if (flow === undefined) return `${flowId}: the flow does not exist`;
      const [problem] = validateReferences(flow, references);
      if (problem !== undefined)
        return `${flowId}, ${problem.stepId ?? ''}: "${problem.value ?? ''}" does not exist`;
    }
    return this.accepted.problem;
  }

  #remember({ flows }: Flows): void {
    const revised = flows.map((flow) => ({ flow, revision: revisionOf(flow) }));
    this.#recent = [revised, ...this.#recent].slice(0, VERSIONS_KEPT);
  }
}
