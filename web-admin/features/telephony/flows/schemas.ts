/** Shared schemas for IVR flows. */
import Type, { type Static } from 'typebox';
import { frozen, strict } from '#appliance/business/base/schemas.js';
import type { Flows } from '#cluster/rules/flows/model/flow-types.js';
import { id } from '#cluster/schema/fields.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { configHints } from '#cluster/schema/hints.js';
import { hints } from './messages.js';

/** Only the outline is checked, because a draft may be incomplete. */
export const FlowsDraft = Type.Object(
  {
    basedOn: Type.Integer({ minimum: 0, maximum: 1e9, description: requestHints.versionNumber.en }),
    config: Type.Unsafe<Flows>(
      Type.Object(
        {
          flows: Type.Array(
            Type.Object({
              id: id(configHints.flowId.en),
              names: Type.Object({ zh: Type.String(), en: Type.String() }),
              steps: Type.Array(Type.Object({ id: Type.String(), kind: Type.String() })),
            }),
          ),
        },
        { description: hints.flowsConfig.en },
      ),
    ),
  },
  strict,
);
export type FlowsDraft = Readonly<Static<typeof FlowsDraft>>;

const calls = (description: string) => Type.Integer({ description });

export const FlowCounts = frozen(
  Type.Object({
    calls: calls('Calls that have left the flow.'),
    steps: Type.Array(
      Type.Object({
        stepId: Type.String(),
        calls: calls('Calls that reached the step.'),
        hungUp: calls('The caller hung up in this step.'),
        agent: calls('The caller pressed 0, or the flow could not continue.'),
        emergency: calls('The caller pressed the emergency key.'),
        routed: calls('The step queued, transferred or ended the call, or staff moved the call.'),
      }),
    ),
  }),
);
export type FlowCounts = Static<typeof FlowCounts>;

export const FlowNames = frozen(
  Type.Array(
    Type.Object({
      id: Type.String(),
      names: Type.Object({ zh: Type.String(), en: Type.String() }),
      steps: Type.Array(
        Type.Object({
          id: Type.String(),
          name: Type.Optional(Type.String()),
          departmentId: Type.Optional(Type.String()),
        }),
      ),
    }),
  ),
);
export type FlowNames = Static<typeof FlowNames>;
