import { findRemedy } from '#appliance/business/channels/sms/model/refusals.ts';
import { codeText, type Texts } from '#web-admin/ui/i18n.tsx';

/** Says why a message was not sent. A provider's own code stands beside the advice, for its support and its documentation. */
export function problemText(t: Texts, problem: string | null | undefined): string {
  const remedy = findRemedy(problem ?? '');
  return remedy === undefined
    ? codeText(t, 'sendProblem', problem ?? '')
    : `${problem ?? ''}: ${t(`smsRemedy.${remedy}`)}`;
}
