/** Runs one turn of a programme's automated call. The dialogue decides, and this reads and writes the contact. */
import { dayOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import type { ParamsOf, ResultOf } from '#cluster/base/contract.js';
import type { ProgrammeCallContract } from '#cluster/contracts/programmes.js';
import { prompt } from '#cluster/rules/callees/model/call-turn.js';
import { answer, findCurrent, verify } from '../answers.js';
import { stepOf, type Respondent } from '../model/step.js';
import { finishCall } from '../call-outcomes.js';
import type { Contact } from '../contact-store.js';
import { isClinical, maySkip } from '../model/plan.js';
import type { ProgrammeParts } from '../parts.js';
import type { Dialogue, World } from './model/dialogue-types.js';
import { advance } from './model/dialogue.js';
import { askPressureAgain, proceed } from './model/moves.js';

type Method = ProgrammeCallContract['continueFollowUpCall'];

/** The field under which the assistant encrypts the state of its dialogues. */
const STATE_FIELD = 'conversations.bot';

/** @throws STORE_REFUSED if the contact has changed meanwhile. */
export async function continueCall(
  parts: ProgrammeParts,
  { outboundId, callId, dialogue: sealed, input, ...line }: ParamsOf<Method>,
): Promise<ResultOf<Method>> {
  const { patients, readings, dataKey, clock, timeZone } = parts;
  const respondent: Respondent = { channel: 'call', secret: callId, language: 'zh' };
  const found = await findCurrent(parts, 'delivery_id = ?', outboundId);
  if (found === undefined) return { dialogue: sealed ?? '', turn: { speech: [prompt('dialerGoodbye')] } };
  const patientName = (await patients.find(found.patientRef))?.patient.name ?? '';
  const worldOf = (contact: Contact): World => {
    const step = stepOf(contact, respondent, nowOf(clock));
    return {
      ...line,
      step: step.kind === 'question' ? { ...step, maySkip: maySkip(contact.plan, step.question) } : step,
      programme: isClinical(contact.plan) ? { kind: 'clinical', patientName } : { kind: 'satisfaction' },
      year: Number(dayOf(nowOf(clock), timeZone).slice(0, 'YYYY'.length)),
      readings,
    };
  };
  const saved = sealed
    ? (JSON.parse(dataKey.decrypt(STATE_FIELD, sealed)) as {
        readonly callId: string;
        readonly dialogue: Dialogue;
      })
    : undefined;
  let contact = found;
  let move = advance(saved?.callId === callId ? saved.dialogue : undefined, input, worldOf(contact));
  while (move.kind !== 'say') {
    const before = contact;
    contact = await (move.kind === 'verify'
      ? verify(parts, contact, respondent, move.digits)
      : answer(parts, contact, respondent, move));
    // Without this, an answer that the store does not take would be offered for ever.
    if (move.kind === 'answer' && contact === before)
      throw new Error('the questionnaire has refused an answer');
    const isWithdrawn = contact.answers.length < before.answers.length;
    move = (isWithdrawn ? askPressureAgain : proceed)(move.dialogue, worldOf(contact));
  }
  const { dialogue, turn, ending } = move;
  if (ending !== undefined) await finishCall(parts, contact, ending.outcome, ending.note);
  return { dialogue: dataKey.encrypt(STATE_FIELD, JSON.stringify({ callId, dialogue })), turn };
}
