/**
 * Schema of the surge plan. It is edited in the panel and kept, encrypted, in the store. A field's `description` is the
 * fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { count, name, strict } from './fields.js';
import { configHints } from './hints.js';
import { requestHints } from '../base/request-hints.js';

const ReserveAgentSchema = Type.Object(
  {
    name,
    number: Type.String({
      pattern: '^\\+?\\d{7,15}$',
      description: configHints.wholeNumber.en,
    }),
    way: Type.Enum(['sms', 'call', 'both'], { description: configHints.surgeChannels.en }),
  },
  strict,
);

export const SurgePlanSchema = Type.Object(
  {
    /** If false, the plan starts only by hand. */
    isAutomatic: Type.Boolean({ description: requestHints.boolean.en }),
    /** The threshold of the predicted wait in any department in which at least `waitingMin` callers wait. */
    waitSeconds: count(10, 3600),
    waitingMin: count(1, 500),
    /** The threshold of trunk use. Reminders and broadcasts alone stay below its minimum. */
    trunkPercent: count(70, 100),
    /** How long a threshold must be passed before the plan starts. */
    startAfterSeconds: count(5, 3600),
    /** How long the load must be low before the plan ends. */
    endAfterSeconds: count(5, 7200),
    agents: Type.Array(ReserveAgentSchema, {
      maxItems: 100,
      description: configHints.surgeReserves.en,
    }),
    /** Sent and spoken to the reserve agents. */
    message: Type.String({
      pattern: '\\S',
      maxLength: 200,
      description: configHints.surgeMessage.en,
    }),
    /** The backup trunks that outgoing calls try first. */
    trunkIds: Type.Array(Type.String({ maxLength: 32, description: configHints.backupTrunks.en }), {
      maxItems: 64,
      description: configHints.backupTrunks.en,
    }),
    /** If absent, each department offers callbacks as usual. */
    callbackAfterSeconds: Type.Optional(count(0, 3600)),
    /** The ID of the prompt that each waiting caller hears once. */
    announcement: Type.Optional(
      Type.String({ minLength: 1, maxLength: 64, description: configHints.optionalPrompt.en }),
    ),
  },
  strict,
);

export type SurgePlan = Static<typeof SurgePlanSchema>;
export type ReserveAgent = SurgePlan['agents'][number];
