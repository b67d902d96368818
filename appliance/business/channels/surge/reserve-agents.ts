/** Notifies the reserve agents. Each message and call has a key, so both nodes may notify them, and repeatedly. */
import { isOperatingError } from '#cluster/base/errors.js';
import type { ReserveAgent, SurgePlan } from '#cluster/schema/surge.js';
import type { FeatureContext } from '../../base/feature.js';
import type { DialerFeature } from '../dialer/feature.js';
import { outboundIdOf } from '../dialer/outbound-calls.js';
import type { SmsFeature } from '../sms/feature.js';
import { draftSms } from '../sms/model/sms-draft.js';
import { cancelMessages } from '../sms/sms-history.js';
import { smsIdOf } from '../sms/sms-rows.js';
import { END_MESSAGE, keyOf, KEYS } from './model/notices.js';

export interface SurgeContext extends FeatureContext {
  readonly sms: Pick<SmsFeature, 'canCarry' | 'queue' | 'status'>;
  readonly dialer: Pick<DialerFeature, 'cancel' | 'queue'>;
}

const VALID_MS = 30 * 60_000;
const QUESTION = '可以到岗请按一，不能到岗请按二。';

/** An agent who should get an SMS is called if SMS is disabled, its gateway is down, or its provider has no such template. */
export async function summonAgents(
  context: SurgeContext,
  surgeId: string,
  { agents, message }: SurgePlan,
): Promise<void> {
  const { sms, dialer } = context;
  const texted = agents.filter(({ way }) => way !== 'call');
  const hasSms =
    (await sendTexts(context, surgeId, texted, message)) &&
    sms.status.health !== 'down' &&
    texted.every(({ number }) => sms.canCarry(draftSms(number, { text: message })));
  const speech = [message, QUESTION].map((text) => ({ kind: 'text' as const, text }));
  const keys = Object.values(KEYS).join('');
  const calls = agents
    .filter(({ way }) => way !== 'sms' || !hasSms)
    .map((agent) => ({ key: keyOf(surgeId, agent), number: agent.number, speech, keys }));
  await dialer.queue({ purpose: 'surge', validMs: VALID_MS, calls });
}

/** Cancels the notices that are still waiting, and tells the agents who get SMS that the surge is over. */
export async function dismissAgents(
  context: SurgeContext,
  surgeId: string,
  { agents }: SurgePlan,
): Promise<void> {
  if (agents.length === 0) return;
  const keys = agents.map((agent) => keyOf(surgeId, agent));
  await context.dialer.cancel(keys.map(outboundIdOf));
  await cancelMessages(context, keys.map(smsIdOf));
  const texted = agents.filter(({ way }) => way !== 'call');
  await sendTexts(context, `${surgeId} end`, texted, END_MESSAGE);
}

/** @returns false if the messages were refused. */
async function sendTexts(
  context: SurgeContext,
  eventId: string,
  agents: readonly ReserveAgent[],
  text: string,
): Promise<boolean> {
  if (agents.length === 0) return true;
  const messages = agents.map((one) => ({ key: keyOf(eventId, one), ...draftSms(one.number, { text }) }));
  try {
    await context.sms.queue({ purpose: 'alert', validMs: VALID_MS, messages });
    return true;
  } catch (error) {
    if (!isOperatingError(error, 'SMS_DISABLED') && !isOperatingError(error, 'SMS_INVALID')) throw error;
    context.log.warn({ err: error }, 'failed to send SMS to the reserve agents');
    return false;
  }
}
