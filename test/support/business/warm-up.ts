import { NO_READINGS } from '#appliance/business/telephony/triage-model/feature.js';
import { understand } from '#cluster/rules/assistant/model/understand.js';

/** Compiles the patterns and indexes the terms of every `BusinessNode`. On a busy machine, that could use up the first turn's deadline. */
export function warmUpAssistant(): void {
  understand('请问头疼挂什么科', { today: '2027-01-04' }, { readings: NO_READINGS });
}
