/** Shared schemas for the end of support. */
import Type, { type Static } from 'typebox';
import { nullable } from '#appliance/business/base/schemas.js';

export const PARTS = ['debian', 'node', 'rqlite', 'wardline'] as const;

const SupportedPart = Type.Object({
  part: Type.Enum([...PARTS]),
  version: Type.String(),
  hostIds: Type.Array(Type.String()),
  lastDay: nullable(Type.String({ description: 'As YYYY-MM-DD.' })),
  state: Type.Enum(['supported', 'ending', 'ended', 'undated'], { description: 'ending: within a year.' }),
});
export type SupportedPart = Static<typeof SupportedPart>;

export const SupportView = Type.Object({
  parts: Type.Array(SupportedPart),
  silent: Type.Array(Type.String(), { description: 'The machines that have not reported their versions.' }),
});
