import { NO_READINGS } from '#appliance/business/telephony/triage-model/feature.js';
import { understand } from '#cluster/rules/assistant/model/understand.js';

/**
 * Trains the classifier of every `BusinessNode`, as the business process does after its start. On a busy machine, the training
 * would otherwise use up the deadline of the first turn.
 */
export function warmUpAssistant(): void {
  understand('请问头疼挂什么科', { today: '2027-01-04' }, { readings: NO_READINGS });
}
