import { ALERT_TEXT } from '#appliance/business/channels/sms/model/abilities.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { CommandsPort } from '#web-admin/site-state/commands-port.js';
import type { DeliveryProblem } from './schemas.js';

/** Sends an alert through this node's business process. Resolves to null if every message was accepted. Never rejects. */
export async function sendSms(
  commands: CommandsPort,
  numbers: readonly string[],
  text: string,
): Promise<DeliveryProblem | null> {
  const values = [
    { name: 'text', value: text },
    { name: 'fallback', value: ALERT_TEXT },
  ];
  const problems: string[] = [];
  // One after the other, because a DR node on standby opens a session for each message.
  for (const number of numbers) {
    const problem = await commands
      .ask('business', 'sendSmsNow', { purpose: 'alert', number, values })
      .then((result) => result.problem, describeErrorChain);
    if (problem !== null) problems.push(problem);
  }
  const [detail] = problems;
  if (detail === undefined) return null;
  if (detail === 'noTemplate') return { kind: 'template', detail };
  return { kind: problems.length < numbers.length ? 'partial' : 'rejected', detail };
}
