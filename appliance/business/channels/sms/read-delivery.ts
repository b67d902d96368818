/** Reads what has become of the latest messages, for the alarm and for the states of the gateway and the campaigns. */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { DataContext } from '../../base/context.js';
import { findDeliveryFault, type DeliveryFault, type Outcome } from './delivery-rules.js';
import { usesCallbacks } from './model/providers.js';
import { abilitiesOf, type ActiveSettings } from './sms-settings.js';

const SAMPLE = 50;
/** A message that a retry has got out within this time has met no fault worth reporting. */
export const GRACE_MS = 2 * MINUTE_MS;
const RECEIPT_MS = 15 * MINUTE_MS;

/** A message that has not been tried is only queueing, unless the queue has stopped. */
const RETRIED = `SELECT iif(parts = 0, 'refused', 'missing') AS result /* string */, IFNULL(problem, 'notTried') AS problem /* string */
  FROM sms_messages INDEXED BY sms_messages_state WHERE state IN ('waiting', 'sending') AND created_wall_ms <= ?1
    AND (problem IS NOT NULL OR NOT EXISTS (SELECT 1 FROM sms_messages WHERE claimed_wall_ms > ?1))
  LIMIT ?2`;
/** Some gateways send no receipts. One that has sent any since the settings were saved must keep sending them. */
const ENDED = `WITH receipts (are_expected) AS MATERIALIZED (SELECT ?3 OR EXISTS (SELECT 1 FROM sms_submissions WHERE status IS NOT NULL
    AND wall_ms >= (SELECT activated_wall_ms FROM config_versions WHERE kind = 'sms' AND is_active)))
  SELECT iif(state = 'delivered' OR (state = 'sent' AND NOT (SELECT are_expected FROM receipts)), 'arrived', 'missing') AS result /* string */,
    problem
  FROM sms_messages INDEXED BY sms_messages_claimed WHERE claimed_wall_ms > ?1
    AND (state IN ('delivered', 'failed', 'unknown', 'expired')
      OR (state = 'sent' AND (claimed_wall_ms <= ?2 OR NOT (SELECT are_expected FROM receipts))))
  ORDER BY claimed_wall_ms DESC LIMIT ?4`;

export async function readDeliveryFault(
  { store, clock }: Pick<DataContext, 'store' | 'clock'>,
  active: ActiveSettings,
): Promise<DeliveryFault | undefined> {
  const { isEnabled, gateway } = active.settings;
  if (!isEnabled) return undefined;
  const now = nowOf(clock);
  // A mistyped URL or a broken proxy loses replies too, and shows in no request.
  const promisesReceipts =
    usesCallbacks(gateway.kind) && gateway.kind !== 'http' && abilitiesOf(active).includes('receipts');
  const rows = await Promise.all([
    store.readReplica([RETRIED, now - GRACE_MS, SAMPLE]),
    store.readReplica([ENDED, now - DAY_MS, now - RECEIPT_MS, Number(promisesReceipts), SAMPLE]),
  ]);
  return findDeliveryFault(
    rows
      .flat()
      .slice(0, SAMPLE)
      .map(({ result, problem }) => ({ result, problem }) as Outcome),
  );
}
