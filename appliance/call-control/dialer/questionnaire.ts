/** The script of a programme's call. The business process conducts the dialogue, and stores each answer at once. */
import type { Client } from '#cluster/base/contract.js';
import type { ProgrammeCallContract } from '#cluster/contracts/programmes.js';
import type { CalleeInput } from '#cluster/rules/callees/model/call-turn.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { writeNumber } from '#firmware-config/derive/dialled-forms.js';
import type { CallState, CallStep } from '../calls/model/call-types.js';
import type { DialPlan } from '../routing/dial-plan.js';
import type { TrunkCapacity } from '../trunks/trunk-capacity.js';
import { isLineNeeded } from './model/decide-pace.js';
import type { Script, ScriptedTurn } from './model/script.js';

export interface QuestionnaireOptions {
  readonly business: Client<ProgrammeCallContract>;
  readonly telephony: Pick<Telephony, 'hospital' | 'trunks'>;
  readonly dialPlan: Pick<DialPlan, 'normalise' | 'routing'>;
  readonly lines: Pick<TrunkCapacity, 'countLines'>;
}

interface Saved {
  /** Encrypted by the business process. */
  readonly dialogue?: string;
}

export const QUESTIONNAIRE_APPLICATION = 'questionnaire';
/** The CDR has neither the answers nor how far the patient got. */
export const QUESTIONNAIRE_EXIT: CallStep = {
  kind: 'announcementEnded',
  detail: { purpose: 'followUp', outcome: 'answered' },
};

export class Questionnaire implements Script<Saved> {
  readonly name = QUESTIONNAIRE_APPLICATION;
  readonly #options: QuestionnaireOptions;

  constructor(options: QuestionnaireOptions) {
    this.#options = options;
  }

  exitStepOf(): CallStep {
    return QUESTIONNAIRE_EXIT;
  }

  takesEmergencies(): boolean {
    return true;
  }

  async take(
    saved: Saved,
    input: CalleeInput,
    canListen: boolean,
    { callId, automated, caller: { party } }: CallState,
  ): Promise<ScriptedTurn<Saved>> {
    const { business, telephony, dialPlan, lines } = this.#options;
    const trunkId = party.kind === 'trunk' ? party.trunkId : '';
    const callerId = dialPlan.normalise(telephony.trunks.find(({ id }) => id === trunkId)?.callerId ?? '');
    const { dialogue, turn } = await business('continueFollowUpCall', {
      outboundId: automated?.id ?? '',
      callId,
      ...saved,
      input,
      hospital: {
        name: telephony.hospital?.zh ?? '',
        number: writeNumber(callerId, dialPlan.routing.numberPlan, 'national'),
      },
      canListen,
      isLineNeeded: isLineNeeded(lines.countLines(trunkId)),
    });
    return { saved: { dialogue }, turn };
  }
}
