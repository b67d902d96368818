/** The admin socket's methods and alarms for IVR flows. */
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { Handlers } from '#cluster/base/contract.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { FlowReferences } from '#cluster/rules/flows/model/validate-flow.js';
import type { RuntimeConfig } from '../config/open-config.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';

export interface FlowParts {
  readonly runtimeConfig: Omit<RuntimeConfig, 'start' | 'stop'>;
  readonly prompts: Pick<PromptResolver, 'has'>;
}

type FlowMethod =
  | 'flows'
  | 'flowsVersions'
  | 'flowsVersion'
  | 'proposeFlows'
  | 'activateFlows'
  | 'rollBackFlows';

function referencesOf({ runtimeConfig: { routing }, prompts }: FlowParts): FlowReferences {
  return {
    hasPrompt: (prompt) => prompts.has(prompt),
    hasDepartment: (id) => routing.accepted.config.departments.some((one) => one.id === id),
  };
}

/** Reports a number whose flow is missing, or names a prompt or department that has been removed since. */
export function flowAlarms(parts: FlowParts): readonly ServiceAlarm[] {
  const { routing, flows } = parts.runtimeConfig;
  const flowIds = new Set(routing.accepted.config.numbers.flatMap(({ flowId }) => flowId ?? []));
  const detail = flows.findProblem(flowIds, referencesOf(parts));
  return detail === undefined ? [] : [{ code: 'ivrFlowBroken', detail }];
}

export function flowMethods(parts: FlowParts): Pick<Handlers<CallControlContract>, FlowMethod> {
  const { flows } = parts.runtimeConfig;
  return {
    flows: () => flows.status(),
    flowsVersions: () => flows.versions(),
    flowsVersion: ({ version }) => flows.read(version),
    proposeFlows: ({ config, by }) => flows.propose(config, by),
    activateFlows: (params) => flows.activateChecked(params, referencesOf(parts)),
    rollBackFlows: ({ by, insteadOf, approved }) => flows.rollBack(by, insteadOf, approved),
  };
}
