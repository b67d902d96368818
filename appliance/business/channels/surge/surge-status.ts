/** Reads the runs of the surge plan, and the reserve agents' answers. */
import { LISTED } from '#cluster/store/store.js';
import type { SmsState } from '#cluster/schema/sms-states.js';
import type { SurgePlan } from '#cluster/schema/surge.js';
import type { BusinessClientContext, DataContext } from '../../base/context.js';
import { outboundIdOf, readOutboundResults } from '../dialer/outbound-calls.js';
import { smsIdOf } from '../sms/sms-rows.js';
import { keyOf, KEYS } from './model/notices.js';
import type { ReserveAgentStatus, Surge, SurgeStatus } from './schemas.js';
import { surgePlan } from './surge-plan-store.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'surges.cause': Surge['cause'];
    'surges.notified': 'none' | 'start' | 'end';
  }
}

const LISTED_MAX = 20;

export const NEWEST = `SELECT id, cause, wait_seconds AS waitSeconds, trunk_percent AS trunkPercent, started_wall_ms AS startedWallMs,
  until_wall_ms AS untilWallMs, ended_wall_ms AS endedWallMs, started_by AS startedBy, ended_by AS endedBy, notified
  FROM surges ORDER BY started_wall_ms DESC LIMIT ?`;

export async function readSurgeStatus(context: BusinessClientContext): Promise<SurgeStatus> {
  const [rows, { load }] = await Promise.all([
    context.store.readLatest([NEWEST, LISTED_MAX]),
    context.business('surgeLoad'),
  ]);
  const surges = rows.map(({ notified, ...surge }) => surge);
  const [newest] = surges;
  if (newest === undefined) return { load, surges, agents: [] };
  const { settings: plan } = await surgePlan.readReplica(context);
  return { load, surges, agents: await describeAgents(context, newest.id, plan) };
}

async function describeAgents(
  context: DataContext,
  surgeId: string,
  { agents }: SurgePlan,
): Promise<readonly ReserveAgentStatus[]> {
  const keys = agents.map((agent) => keyOf(surgeId, agent));
  const sql = `SELECT id, state FROM sms_messages WHERE id IN ${LISTED}`;
  const [calls, messages] = await Promise.all([
    readOutboundResults(context, keys.map(outboundIdOf)),
    context.store.readLatest([sql, JSON.stringify(keys.map(smsIdOf))]),
  ]);
  const smsStates = new Map(messages.map(({ id, state }) => [id, state as SmsState]));
  return agents.map((agent) => {
    const key = keyOf(surgeId, agent);
    const { state = null, pressedKey = null } = calls.get(outboundIdOf(key)) ?? {};
    return {
      name: agent.name,
      sms: smsStates.get(smsIdOf(key)) ?? null,
      call: state,
      isComing: pressedKey === null ? null : pressedKey === KEYS.coming,
    };
  });
}
