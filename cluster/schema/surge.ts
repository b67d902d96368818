/**
 * Schema of the surge plan. It is edited in the panel and kept, encrypted, in the store. A field's `description` is the
 * fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { count, name, strict } from './fields.js';

const ReserveAgentSchema = Type.Object(
  {
    name,
    number: Type.String({
      pattern: '^\\+?\\d{7,15}$',
      description: 'Enter a whole telephone number, without spaces.',
    }),
    way: Type.Enum(['sms', 'call', 'both'], { description: 'Choose SMS, a call or both.' }),
  },
  strict,
);

export const SurgePlanSchema = Type.Object(
  {
    /** If false, the plan starts only by hand. */
    isAutomatic: Type.Boolean({ description: 'Use true or false.' }),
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
      description: 'List at most 100 reserve agents.',
    }),
    /** Sent and spoken to the reserve agents. */
    message: Type.String({
      pattern: '\\S',
      maxLength: 200,
      description: 'Enter a message of at most 200 characters.',
    }),
    /** The backup trunks that outgoing calls try first. */
    trunkIds: Type.Array(Type.String({ maxLength: 32, description: 'Choose among the backup trunks.' }), {
      maxItems: 64,
      description: 'Choose among the backup trunks.',
    }),
    /** If absent, each department offers callbacks as usual. */
    callbackAfterSeconds: Type.Optional(count(0, 3600)),
    /** The ID of the prompt that each waiting caller hears once. */
    announcement: Type.Optional(
      Type.String({ minLength: 1, maxLength: 64, description: 'Choose a prompt, or leave it empty.' }),
    ),
  },
  strict,
);

export type SurgePlan = Static<typeof SurgePlanSchema>;
export type ReserveAgent = SurgePlan['agents'][number];
