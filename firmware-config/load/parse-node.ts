/** Parses a node config. Pure. */
import { deepFreeze } from '#cluster/base/json.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import { NodeConfigSchema, type NodeConfig } from '../schema/node.js';

/** The key and certificate must be given together. One alone would be paired with the node's generated counterpart. */
function checkSipTls({ sipTls = {} }: NodeConfig): readonly Problem[] {
  const [missing, given] = sipTls.keyFile === undefined ? ['keyFile', 'certFile'] : ['certFile', 'keyFile'];
  if ((sipTls.keyFile === undefined) === (sipTls.certFile === undefined)) return [];
  const fix = 'Specify both, or omit both to let the node generate its own.';
  return [{ path: `sipTls.${missing}`, problem: `is required when "${given}" is set`, fix }];
}

/**
 * @returns The complete config, frozen.
 * @throws CONFIG_INVALID, listing every problem as `parseSite` does.
 */
export function parseNode(input: unknown): NodeConfig {
  const { config, problems } = checkAgainstSchema(NodeConfigSchema, input);
  const node = config as NodeConfig;
  const all = problems.length > 0 ? problems : checkSipTls(node);
  if (all.length > 0) throw invalidConfig('node', all);
  return deepFreeze(node);
}
