/** The progress and result of "Check this phone". */
import Type, { type Static } from 'typebox';
import { PHONE_STEPS } from '#cluster/contracts/phone-check.js';
import { PHONE_FINDINGS } from './model/judge-step.js';

const StepResult = Type.Object({
  step: Type.Enum(PHONE_STEPS),
  node: Type.String({ description: 'The node that calls the phone.' }),
  state: Type.Enum(['pending', 'running', 'passed', 'failed', 'skipped']),
  dial: Type.Optional(Type.String({ description: 'What the installer is asked to dial.' })),
  finding: Type.Optional(Type.Enum(PHONE_FINDINGS)),
  status: Type.Optional(Type.Integer({ description: 'The SIP status of a failure.' })),
  dialled: Type.Optional(Type.String({ description: 'What the phone has sent of `dial`.' })),
});
export type StepResult = Static<typeof StepResult>;

export const PhoneCheckRun = Type.Object({
  state: Type.Enum(['running', 'passed', 'failed', 'stopped', 'notSaved'], {
    description: '`notSaved`: every step has passed, but the store did not accept the result.',
  }),
  model: Type.String({ description: "From the phone's User-Agent; empty if it sends none." }),
  steps: Type.Array(StepResult),
});
export type PhoneCheckRun = Static<typeof PhoneCheckRun>;
