/** Describes the problems of a flow in the form that all configs share. */
import type { Problem } from '../../schema/problems.js';
import type { Flows } from './model/flow-types.js';
import type { FlowProblem, FlowProblemCode } from './model/validate-flow.js';
import { configHints } from '../../schema/hints.js';

const TEXTS: Readonly<Record<FlowProblemCode, readonly [problem: string, fix: string]>> = {
  noStart: ['the first step does not exist', 'Choose the step with which the flow starts.'],
  duplicateStep: ['another step has the same ID', configHints.uniqueStepId.en],
  deadEnd: ['the exit leads to no step', 'Connect the exit to a step.'],
  unknownExit: ['the step has no such exit', 'Remove the connection.'],
  unreachable: ['no path leads to this step', 'Connect the step or remove it.'],
  endlessLoop: ['the exit is part of a loop that needs no key press', 'Lead one exit of the loop elsewhere.'],
  missingPrompt: ['a prompt is missing', configHints.existingPrompt.en],
  reservedKey: ['1 is the emergency key and 0 reaches an agent', configHints.anotherKey.en],
  identityRequired: [
    'the step can be reached without an identity check',
    'Lead every path to this step through a successful identity check.',
  ],
  unsetVariable: ['the variable is not set on every path to this step', 'Add a step that sets it first.'],
  noAgent: ['the call can end without the offer of an agent', 'Connect the exit to a queue or a menu.'],
  unknownDepartment: ['the department does not exist', configHints.existingDepartment.en],
  digitRange: ['the minimum length exceeds the maximum', 'Correct the number of digits.'],
};

/** The path has the form `flows[0].steps[3].exits.none`. */
export function toConfigProblem(
  { flows }: Flows,
  { code, flowId, stepId, exit, value }: FlowProblem,
): Problem {
  const index = flows.findIndex(({ id }) => id === flowId);
  const stepIndex = flows[index]?.steps.findIndex(({ id }) => id === stepId) ?? -1;
  const path = [
    `flows[${String(index)}]`,
    stepId === undefined ? 'start' : `steps[${String(stepIndex)}]`,
    ...(exit === undefined ? [] : ['exits', exit]),
  ];
  const [problem, fix] = TEXTS[code];
  return { path: path.join('.'), problem: value === undefined ? problem : `${problem}: "${value}"`, fix };
}
