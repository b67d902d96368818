/** How the outboxes of SMS, calls and HIS writes mark the work that a promotion holds (cluster/dr/held-work.ts). */

/** The `problem` of an entry that was waiting. */
export const HELD = "'heldAtPromotion'";

/** The same for a campaign's entry. Its recipient is released instead, and then gets a new entry. */
export const HELD_BY_CAMPAIGN = "'heldByCampaign'";

/** The `problem` of an entry that was being sent, or that an operator has decided not to release. */
export const UNCERTAIN = "'uncertainAtPromotion'";

/** Orders the versions of an SMS, a call or a HIS write. The version that knows more about the outcome is higher. */
export const OUTBOX_RANK = `CASE
  WHEN state = 'unknown' AND problem IN (${HELD}, ${HELD_BY_CAMPAIGN}) THEN 0
  WHEN state = 'waiting' THEN 1
  WHEN state IN ('sending', 'calling') THEN 3
  WHEN state = 'unknown' THEN iif(problem = ${UNCERTAIN}, 2, 4)
  WHEN state IN ('expired', 'cancelled', 'optedOut', 'limited', 'dead') THEN 3
  WHEN state = 'sent' THEN 5
  WHEN state IN ('delivered', 'answered', 'done') THEN 7
  ELSE 6 END`;
