/**
 * Takes a pack through its steps. Each is one conditional transaction, so two users cannot skip a step between them.
 *
 *     received --trial--> received --shadow--> shadow --approve--> approved --rollback--> rolledBack
 *         \-------------------reject-------------/--> rejected
 */
import { nowOf } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { detect } from '#cluster/risk/detect.js';
import { ACTIVE_PACK_ID, isExpired } from '#cluster/risk/packs.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { PackState, RulePack } from '#firmware-config/schema/risk.js';
import { packErrors } from '#ops/risk/errors.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { PackStep, Trial } from './api.js';
import { riskErrors } from './errors.js';
import { getNumberPlan } from './numbers.js';
import { peopleOf, readSettings, SELECT_PACKS, type PackRow } from './packs.js';

interface Step {
  readonly from: readonly PackState[];
  readonly to?: PackState;
  readonly audit: string;
  /** The parameters are the pack ID, the time, and the user or, for a trial, its result. */
  readonly set?: string;
  readonly condition?: string;
  readonly followUp?: string;
}

/** Identity checks are kept this long. */
const TRIAL_MS = 7 * 24 * 60 * MINUTE_MS;
const TRIAL_TIMEOUT_MS = 20_000;
const TOUCH = 'changed_wall_ms = MAX(?2, changed_wall_ms + 1)';
const isNow = (state: PackState): string => `(SELECT state FROM risk_packs WHERE pack_id = ?1) = '${state}'`;

const STEPS: Readonly<Record<PackStep, Step>> = {
  trial: { from: ['received', 'shadow'], audit: 'riskPackTried', set: 'trial = ?3' },
  shadow: {
    from: ['received'],
    to: 'shadow',
    audit: 'riskPackShadowed',
    set: 'shadow_by = ?3, shadow_wall_ms = ?2',
    condition: 'trial IS NOT NULL',
    followUp: `UPDATE risk_packs SET state = 'received', ${TOUCH} WHERE state = 'shadow' AND pack_id <> ?1 AND ${isNow('shadow')}`,
  },
  approve: {
    from: ['shadow'],
    to: 'approved',
    audit: 'riskPackApproved',
    set: 'approved_by = ?3, approved_wall_ms = MAX(?2, (SELECT COALESCE(MAX(approved_wall_ms), 0) + 1 FROM risk_packs))',
    condition: '?3 NOT IN (received_by, shadow_by)',
  },
  reject: { from: ['received', 'shadow'], to: 'rejected', audit: 'riskPackRejected' },
  rollback: {
    from: ['approved'],
    to: 'rolledBack',
    audit: 'riskPackRolledBack',
    condition: `pack_id = ${ACTIVE_PACK_ID}`,
    // The pack's restrictions end with it.
    followUp: `UPDATE risk_events SET until_wall_ms = ?2, ${TOUCH} WHERE pack_id = ?1 AND until_wall_ms > ?2 AND ${isNow('rolledBack')}`,
  },
};

async function getPack(parts: RouteParts, packId: string): Promise<PackRow> {
  const [row] = await parts.store.read([`${SELECT_PACKS} WHERE pack_id = ?`, packId]);
  if (row === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'rule pack', id: packId });
  return row as unknown as PackRow;
}

async function tryOnHistory(parts: RouteParts, { rules }: RulePack): Promise<Trial> {
  const { store, dataKey } = parts;
  const read = (statement: Statement) => store.within(TRIAL_TIMEOUT_MS).readReplica(statement);
  const source = { read, dataKey, numberPlan: getNumberPlan(parts) };
  const period = {
    fromWallMs: nowOf(parts.clock) - TRIAL_MS,
    nowWallMs: nowOf(parts.clock),
    quietUntil: new Map<string, number>(),
  };
  const results = [];
  for (const rule of rules) {
    const { hits, isPartial } = await detect(source, rule, period);
    results.push({
      ruleId: rule.id,
      events: hits.length,
      subjects: new Set(hits.map(({ subject }) => subject)).size,
      isPartial,
    });
  }
  return results;
}

/** Repeats the checks of a pack's arrival whose result may have changed since. */
async function checkStillValid(parts: RouteParts, row: PackRow, pack: RulePack): Promise<void> {
  const { publishers } = (await readSettings(parts)).source;
  if (publishers.every(({ publicKey }) => publicKey !== row.key_id)) throw packErrors.RISK_PACK_UNTRUSTED();
  if (isExpired(pack, nowOf(parts.clock))) throw packErrors.RISK_PACK_EXPIRED({ date: pack.expiresOn });
  const [active] = await parts.store.read([
    `SELECT version FROM risk_packs WHERE pack_id = ${ACTIVE_PACK_ID}`,
  ]);
  const version = Number(active?.['version'] ?? 0);
  if (version >= pack.version) throw riskErrors.RISK_PACK_OLD({ version });
}

/** @throws RISK_PACK_STATE, RISK_SECOND_PERSON, RISK_PACK_UNTRUSTED, RISK_PACK_EXPIRED, RISK_PACK_OLD, PANEL_NOT_FOUND */
export async function takeStep(
  parts: RouteParts,
  accountId: string,
  packId: string,
  name: PackStep,
): Promise<void> {
  const { from, to, audit, set, condition = 'true', followUp } = STEPS[name];
  const row = await getPack(parts, packId);
  const pack = JSON.parse(row.pack) as RulePack;
  const detail = { riskPack: `${pack.name} ${String(pack.version)}` };
  if (!from.includes(row.state)) throw riskErrors.RISK_PACK_STATE();
  if (name === 'approve')
    assertSecondPerson(parts.identity, { ...peopleOf(row, accountId), subject: packId, detail });
  if (name === 'shadow' || name === 'approve') await checkStillValid(parts, row, pack);
  const value = name === 'trial' ? JSON.stringify(await tryOnHistory(parts, pack)) : accountId;
  const changes = [TOUCH, `state = '${to ?? row.state}'`, ...(set === undefined ? [] : [set])];
  const update = `UPDATE risk_packs SET ${changes.join(', ')} WHERE pack_id = ?1 AND state = '${row.state}' AND ${condition}`;
  await parts.store.write([
    [update, packId, nowOf(parts.clock), ...(set === undefined ? [] : [value])],
    ...(followUp === undefined ? [] : [[followUp, packId, nowOf(parts.clock)] as const]),
  ]);
  if ((await getPack(parts, packId)).state !== (to ?? row.state)) throw riskErrors.RISK_PACK_STATE();
  parts.identity.audit(accountId, audit, packId, 'done', detail);
}
