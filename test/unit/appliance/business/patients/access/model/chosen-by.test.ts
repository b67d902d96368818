import {
  decideCardChoice,
  decideConversationChoice,
  type ChosenBy,
} from '#appliance/business/patients/access/model/chosen-by.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { cases } from '#test/support/cases.js';

const [FOUND, SEARCHED, VERIFIED] = [false, false, true].map((isVerified) => ({ isVerified }) as PatientCard);

cases(
  'the patient on the card',
  ([ofNumber, card]: readonly [ChosenBy, PatientCard | undefined]) =>
    decideCardChoice(ofNumber, [FOUND!, VERIFIED!], card),
  [
    ["is the patient's choice if the caller's number has led to it", ['patient', FOUND], 'patient'],
    ["is the agent's choice after a search", ['patient', SEARCHED], 'agent'],
    ["is the agent's choice after dialling", ['agent', FOUND], 'agent'],
    ["is the list's choice in a campaign's call", ['list', FOUND], 'list'],
    ["is the agent's choice after a search in a campaign's call", ['list', SEARCHED], 'agent'],
    ["is the patient's choice once the patient has entered a code", ['list', VERIFIED], 'patient'],
    ['follows the number while there is none', ['patient', undefined], 'patient'],
  ],
);

cases(
  'the number of a conversation',
  (conversation: Parameters<typeof decideConversationChoice>[0]) => decideConversationChoice(conversation),
  [
    ["is the sender's choice", { id: 'sms-1', callback: null }, 'patient'],
    ["is the list's choice after a follow-up answer", { id: 'follow-up-1-1', callback: null }, 'list'],
    ['stays so while a callback is only offered', { id: 'follow-up-1-1', callback: 'offered' }, 'list'],
    ["is the patient's choice after a request", { id: 'follow-up-1-1', callback: 'queued' }, 'patient'],
  ],
);
