/** Shared schemas for sealed rows: what the panels have found in the store, and clearing it. */
import Type, { type Static } from 'typebox';
import { frozen } from '#appliance/business/base/schemas.js';

export const NodeSeals = Type.Object({
  node: Type.String(),
  keyId: Type.String({ description: 'Empty if the node has no seal key.' }),
  findings: Type.Array(
    Type.Object({
      table: Type.String(),
      id: Type.String(),
      problem: Type.Enum(['forged', 'older', 'missing', 'unknownKey']),
      wallMs: Type.Number(),
    }),
    { description: 'The first 100 since the alarm was last cleared.' },
  ),
});
export const NodeSealsView = frozen(NodeSeals);
export type NodeSealsView = Static<typeof NodeSealsView>;
