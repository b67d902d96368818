/** dialogue.test.ts plays whole calls through these moves. */
import type {
  Unconfirmed,
  World,
} from '#appliance/business/channels/programmes/call/model/dialogue-types.js';
import { handOver } from '#appliance/business/channels/programmes/call/model/moves.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import { cases } from '#test/support/cases.js';

const question = EXAMPLE_PLANS.get('example-hypertension')!.questions.find(({ kind }) => kind === 'number')!;
const WORLD = { step: { kind: 'question', question, maySkip: true } } as World;

cases<Unconfirmed | undefined>(
  'a read-back that was not confirmed',
  (unconfirmed) => {
    const move = handOver(unconfirmed, WORLD);
    return move?.kind === 'say' ? [move.ending?.outcome, move.turn.isEmergency === true] : move;
  },
  [
    ['of nothing', undefined, undefined],
    ['of a normal pressure', { kind: 'answer', value: '125' }, undefined],
    ['of a high pressure', { kind: 'answer', value: '172' }, ['unconfirmedFlag', false]],
    ['of a dangerous pressure', { kind: 'answer', value: '190' }, ['unconfirmedFlag', true]],
    ['of a death', { kind: 'wish', wish: 'died' }, ['doubt', false]],
  ],
);
