/** The callback list. It is a query over the CDRs, so a later conversation with the caller clears an entry by itself. */
import { maskNumber } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { showNumber } from '#cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { callerScopeOf } from '#web-admin/auth/model/roles.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { seesFullNumbers } from '#web-admin/auth/model/mask-numbers.js';
import type { MissedCall } from './api.js';
import { markCall } from './voicemail-store.js';

const LISTED_MS = 7 * 24 * 3_600_000;
/** An automated call, such as a reminder, does not return a missed call. */
const SAME_PARTY = `later.party_hash = missed.party_hash AND later.opened_wall_ms >= missed.opened_wall_ms
  AND NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = later.call_id AND kind = 'announcementEnded')`;

/** A caller who has left a message, or is due for an automatic callback, is followed up there. */
const MISSED = `SELECT call_id, MAX(opened_wall_ms) AS wall_ms, department, caller, end_reason, COUNT(*) AS calls,
    (SELECT COUNT(*) FROM calls later WHERE ${SAME_PARTY} AND direction = 'outbound') AS attempts
  FROM calls missed INDEXED BY calls_opened
  WHERE opened_wall_ms > ?1 AND direction = 'inbound' AND answered_wall_ms IS NULL AND party_hash IS NOT NULL
    AND end_reason NOT IN ('selfService', 'transferred') AND department IS NOT NULL
    AND (?2 IS NULL OR department IN (SELECT value FROM json_each(?2)))
    AND NOT EXISTS (SELECT 1 FROM calls later WHERE ${SAME_PARTY} AND (later.answered_wall_ms IS NOT NULL
      OR EXISTS (SELECT 1 FROM queue_entries WHERE call_id = later.call_id AND +state IN ('waiting', 'calling'))
      OR later.department = missed.department AND EXISTS (SELECT 1 FROM call_steps
        WHERE call_id = later.call_id AND kind IN ('voicemailStarted', 'missedCallDismissed'))))
  GROUP BY party_hash, department ORDER BY wall_ms DESC LIMIT 1000`;

/** Returns the list with full numbers. */
async function readMissedCalls(parts: RouteParts, account: AccountRecord): Promise<readonly MissedCall[]> {
  const scope = callerScopeOf(account);
  const departments = scope.kind === 'all' ? null : JSON.stringify([...scope.ids]);
  const rows = await parts.store.readLatest([
    MISSED,
    Math.floor(parts.clock.wallMs()) - LISTED_MS,
    departments,
  ]);
  return rows.map((row) => ({
    callId: String(row['call_id']),
    wallMs: Number(row['wall_ms']),
    department: String(row['department']),
    caller: showNumber(parts.dataKey, 'calls.caller', String(row['caller'])),
    endReason: String(row['end_reason']),
    calls: Number(row['calls']),
    attempts: Number(row['attempts']),
  }));
}

async function getMissedCall(parts: RouteParts, account: AccountRecord, callId: string): Promise<MissedCall> {
  const found = (await readMissedCalls(parts, account)).find((one) => one.callId === callId);
  if (found === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'missed call', id: callId });
  return found;
}

export function addMissedCallRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { store, identity, clock } = parts;
  routes.add('GET /api/missed-calls', async ({ session: { account } }) =>
    (await readMissedCalls(parts, account)).map((call) =>
      seesFullNumbers(account.roles) ? call : { ...call, caller: maskNumber(call.caller) },
    ),
  );
  routes.add('POST /api/missed-calls/:callId/call', async ({ params: { callId }, session }) => {
    const { caller: number } = await getMissedCall(parts, session.account, callId);
    return controlOwnPhone(parts, session, { action: 'dial', to: { number } });
  });
  routes.add(
    'POST /api/missed-calls/:callId/dismiss',
    async ({ params: { callId }, session: { account } }) => {
      await getMissedCall(parts, account, callId);
      await markCall(store, callId, 'missedCallDismissed', account.accountId, clock.wallMs());
      identity.audit(account.accountId, 'missedCallDismissed', callId, 'done', {});
      return { done: true };
    },
  );
}
