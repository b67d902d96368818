/** Reads a node document. Pure. */
import { checkAgainstSchema } from '../validate/check-schema.js';
import { deepFreeze, invalidDocument, type Problem } from '../validate/problems.js';
import { NodeDocumentSchema, type NodeDocument } from '../schema/node.js';

/** One without the other would meet the one that the node has made. */
function checkSipTls({ sipTls = {} }: NodeDocument): readonly Problem[] {
  const [missing, given] = sipTls.keyFile === undefined ? ['keyFile', 'certFile'] : ['certFile', 'keyFile'];
  if ((sipTls.keyFile === undefined) === (sipTls.certFile === undefined)) return [];
  const fix = `Give both, or neither: then the node makes its own.`;
  return [{ path: `sipTls.${missing}`, problem: `is missing beside "${given}"`, fix }];
}

/** @returns the complete document, frozen. @throws CONFIG_INVALID with every problem, as parseSite does */
export function parseNode(input: unknown): NodeDocument {
  const { document, problems } = checkAgainstSchema(NodeDocumentSchema, input);
  const node = document as NodeDocument;
  const all = problems.length > 0 ? problems : checkSipTls(node);
  if (all.length > 0) throw invalidDocument('node', all);
  return deepFreeze(node);
}
