/** Validates a flows config: first its schema, then each flow's graph. Pure, but slow to load. */
import { validateFlow } from '#cluster/rules/flows/model/validate-flow.js';
import type { Flows } from '#cluster/rules/flows/model/flow-types.js';
import { toConfigProblem } from '#cluster/rules/flows/flow-problems.js';
import { withChecksum } from '../load/config-checksum.js';
import { FlowsConfigSchema, type CheckedFlows } from '#cluster/schema/flows.js';
import { checkDuplicates } from '../validate/check-lists.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig } from '#cluster/schema/problems.js';

/** Prompts and departments come and go independently of a stored version, so call control checks them on activation. */
const ANY_REFERENCE = { hasPrompt: () => true, hasDepartment: () => true };

/**
 * @param input The unvalidated user input.
 * @returns The text of the config, with its checksum.
 * @throws CONFIG_INVALID, listing every problem.
 */
export function checkFlowsChange(input: unknown): string {
  const { config, problems } = checkAgainstSchema(FlowsConfigSchema, input);
  if (problems.length > 0) throw invalidConfig('flows', problems);
  const checked: Flows = config as CheckedFlows;
  const ids = checked.flows.map(({ id }) => id);
  const found = [
    ...checkDuplicates('flows', 'id', ids, configHints.uniqueFlowId.en),
    ...checked.flows.flatMap((flow) =>
      validateFlow(flow, ANY_REFERENCE).map((problem) => toConfigProblem(checked, problem)),
    ),
  ];
  if (found.length > 0) throw invalidConfig('flows', found);
  return withChecksum('flows', checked);
}
