/** The view of the emergency keywords that speech recognition has found. */
import Type, { type Static } from 'typebox';
import { nullable, type Frozen } from '../../base/schemas.js';

const FIGURES = {
  hits: Type.Number({
    description: 'Emergency keywords that raised a call, raised an alert, or came too late for either.',
  }),
  falseAlarms: Type.Number({ description: 'Those that a user marked as false.' }),
  tooLate: Type.Number({ description: 'Those that were recognised after the call had ended.' }),
  answered: Type.Number({
    description: 'Those that made the call an emergency, which an agent then answered.',
  }),
  answerMedianMs: nullable(Type.Number({ description: 'From the keyword to that answer.' })),
  answerP95Ms: nullable(Type.Number()),
};

export const KeywordQuality = Type.Object({
  total: Type.Object(FIGURES),
  days: Type.Array(Type.Object({ day: Type.String(), ...FIGURES })),
  places: Type.Array(
    Type.Object({ place: Type.String({ description: 'ivr, queue or conversation' }), ...FIGURES }),
  ),
  phrases: Type.Array(Type.Object({ phrase: Type.String(), ...FIGURES }), {
    description: 'Most hits first.',
  }),
  routed: Type.Number({ description: 'Calls that speech sent to an ordinary department.' }),
});
export type KeywordQuality = Frozen<Static<typeof KeywordQuality>>;
