/** Receives rule packs from an upload or the feed, and lists them. */
import { planOpenTicket } from '#appliance/business/patients/tickets/index.js';
import { endOfDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { isSuccess, sendHttp } from '#cluster/outbound/http.js';
import { ACTIVE_PACK_ID } from '#cluster/risk/packs.js';
import type { Statement } from '#cluster/store/store-port.js';
import {
  BUILT_IN_PACK,
  BUILT_IN_PACK_ID,
  RISK_DEPARTMENT,
  type PackState,
  type RegulatoryNotice,
  type RulePack,
} from '#firmware-config/schema/risk.js';
import { findRefusal } from '#web-admin/auth/approvals.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { PACK_BYTES_MAX, type FeedCheck, type PackSource, type PackView, type Trial } from './api.js';
import { riskErrors } from './errors.js';

export interface PackRow {
  readonly pack_id: string;
  readonly key_id: string;
  readonly version: number;
  readonly state: PackState;
  readonly received_by: string;
  readonly shadow_by: string | null;
  readonly shadow_wall_ms: number | null;
  readonly approved_by: string | null;
  readonly trial: string | null;
  readonly pack: string;
  readonly is_active: number | null;
}

interface Settings {
  readonly source: PackSource;
  readonly feedCheck: FeedCheck | null;
}

interface Received {
  readonly packId: string;
  readonly isNew: boolean;
}

const FEED_TIMEOUT_MS = 10_000;
const NO_SETTINGS: Settings = { source: { feedUrl: '', publishers: [] }, feedCheck: null };

export const SELECT_PACKS = `SELECT *, pack_id = ${ACTIVE_PACK_ID} AS is_active FROM risk_packs`;
/** The pack to beat: the active one, or any of the same publisher. */
const NEWEST = `SELECT pack_id, version FROM risk_packs WHERE key_id = ?1 OR pack_id = ${ACTIVE_PACK_ID} ORDER BY version DESC LIMIT 1`;
const ADD = `INSERT INTO risk_packs (key_id, pack_id, version, state, received_by, received_wall_ms, changed_wall_ms, pack)
  SELECT ?1, ?2, ?3, 'received', ?4, ?5, ?5, ?6 WHERE NOT EXISTS (SELECT 1 FROM (${NEWEST}) WHERE version >= ?3)`;
const EVENT_COUNTS = `SELECT pack_id, rule_id, SUM(is_shadow) AS shadow, SUM(NOT is_shadow) AS live FROM risk_events
  GROUP BY pack_id, rule_id`;
const BUILT_IN_ROW: Omit<PackRow, 'is_active'> = {
  pack_id: BUILT_IN_PACK_ID,
  key_id: '',
  version: BUILT_IN_PACK.version,
  state: 'approved',
  received_by: '',
  shadow_by: null,
  shadow_wall_ms: null,
  approved_by: null,
  trial: null,
  pack: JSON.stringify(BUILT_IN_PACK),
};

export async function readSettings(parts: RouteParts): Promise<Settings> {
  const rows = await parts.store.readLatest(['SELECT name, json FROM risk_settings']);
  return {
    ...NO_SETTINGS,
    ...Object.fromEntries(
      rows.map((row) => [String(row['name']), JSON.parse(String(row['json'])) as unknown]),
    ),
  };
}

export function planSetting<Name extends keyof Settings>(
  parts: RouteParts,
  name: Name,
  value: Settings[Name],
): Statement {
  const sql = `INSERT INTO risk_settings VALUES (?1, ?2, ?3)
    ON CONFLICT DO UPDATE SET json = ?2, changed_wall_ms = MAX(?3, changed_wall_ms + 1)`;
  return [sql, name, JSON.stringify(value), nowOf(parts.clock)];
}

/** A notice that a later pack repeats unchanged gets no second task. */
function ticketIdOf({ id, title, text, reviewBy }: RegulatoryNotice): string {
  return `notice-${sha256Of(JSON.stringify([id, title, text, reviewBy])).slice(0, 24)}`;
}

function planReviewTask(parts: RouteParts, notice: RegulatoryNotice): Statement {
  const dueWallMs = endOfDay(notice.reviewBy, parts.settings.zone);
  return planOpenTicket(
    parts.dataKey,
    () => ({ responseDueWallMs: dueWallMs, resolutionDueWallMs: dueWallMs }),
    {
      ticketId: ticketIdOf(notice),
      type: 'regulation',
      priority: 'normal',
      department: RISK_DEPARTMENT,
      channel: 'risk',
      phone: '',
      subject: notice.title,
      description: notice.text,
      createdBy: '',
      createdWallMs: nowOf(parts.clock),
    },
  );
}

async function storePack(parts: RouteParts, file: string, accountId: string): Promise<Received> {
  // The validator takes half a second to load.
  const { verifyPack } = await import('#ops/risk/pack-file.js');
  const trusted = (await readSettings(parts)).source.publishers.map((one) => one.publicKey);
  const { packId, publicKey, pack } = verifyPack(file, trusted, nowOf(parts.clock));
  const readNewest = async () => (await parts.store.read([NEWEST, publicKey]))[0] ?? { version: 0 };
  let newest = await readNewest();
  if (newest['pack_id'] === packId) return { packId, isNew: false };
  if (Number(newest['version']) < pack.version) {
    await parts.store.write([
      [ADD, publicKey, packId, pack.version, accountId, nowOf(parts.clock), JSON.stringify(pack)],
      ...(pack.notices ?? []).map((notice) => planReviewTask(parts, notice)),
    ]);
    newest = await readNewest();
  }
  if (newest['pack_id'] !== packId) throw riskErrors.RISK_PACK_OLD({ version: Number(newest['version']) });
  parts.identity.audit(accountId, 'riskPackReceived', packId, 'done', {
    riskPack: `${pack.name} ${String(pack.version)}`,
  });
  return { packId, isNew: true };
}

/**
 * Verifies and stores a pack, which has no effect on calls yet. A refusal is audited.
 * @param accountId Empty for the feed.
 * @throws RISK_PACK_OLD, and the errors of `verifyPack`.
 */
export function receivePack(parts: RouteParts, file: string, accountId: string): Promise<Received> {
  return storePack(parts, file, accountId).catch((error: unknown) => {
    if (isOperatingError(error) && error.code.startsWith('RISK_'))
      parts.identity.audit(accountId, 'riskPackReceived', '', 'refused', { riskRefusal: error.code });
    throw error;
  });
}

/** The signature protects the pack, so plain HTTP is acceptable. */
export async function downloadPack(connector: Connector, url: string): Promise<string> {
  try {
    if (url === '') throw new Error('no feed is configured');
    const signal = AbortSignal.timeout(FEED_TIMEOUT_MS);
    const { status, body } = await sendHttp(
      connector,
      { method: 'GET', url: new URL(url), headers: {}, signal },
      PACK_BYTES_MAX,
    );
    if (!isSuccess(status)) throw new Error(`HTTP ${String(status)}`);
    return body.toString();
  } catch (error) {
    throw riskErrors.RISK_FEED_UNAVAILABLE({ problem: describeErrorChain(error) });
  }
}

/**
 * Receives the feed's pack and records the result.
 * @throws RISK_FEED_UNAVAILABLE, and the errors of `receivePack`.
 */
export async function checkFeed(parts: RouteParts): Promise<Received> {
  const { feedUrl } = (await readSettings(parts)).source;
  let error: string | null = null;
  try {
    return await receivePack(parts, await downloadPack(parts.connector, feedUrl), '');
  } catch (problem) {
    error = isOperatingError(problem) ? problem.code : 'INTERNAL';
    throw problem;
  } finally {
    if (feedUrl !== '')
      await parts.store.write([planSetting(parts, 'feedCheck', { wallMs: nowOf(parts.clock), error })]);
  }
}

export function peopleOf(row: Pick<PackRow, 'received_by' | 'shadow_by'>, approverId: string) {
  return {
    decision: 'riskPack',
    ownError: riskErrors.RISK_SECOND_PERSON,
    approverId,
    requesterIds: [row.received_by, row.shadow_by ?? ''],
  } as const;
}

/** Returns the 50 newest packs, the active one in any case, and the built-in one. */
export async function listPacks(
  parts: RouteParts,
  { publishers }: PackSource,
  accountId: string,
): Promise<readonly PackView[]> {
  const sql = `SELECT * FROM (${SELECT_PACKS} ORDER BY is_active DESC, received_wall_ms DESC LIMIT 50) ORDER BY received_wall_ms DESC, version DESC`;
  const rows = (await parts.store.readLatest([sql])) as unknown as readonly PackRow[];
  const counts = await parts.store.readLatest([EVENT_COUNTS]);
  const nameOf = (id: string | null): string | null => (id ? parts.identity.options.cache.nameOf(id) : null);
  const builtIn = { ...BUILT_IN_ROW, is_active: Number(rows.every((row) => row.is_active !== 1)) };
  return [...rows, builtIn].map((row) => {
    const { name, version, expiresOn, rules, notices = [] } = JSON.parse(row.pack) as RulePack;
    return {
      packId: row.pack_id,
      name,
      version,
      expiresOn,
      rules,
      publisher: publishers.find(({ publicKey }) => publicKey === row.key_id)?.name ?? null,
      state: row.is_active === 1 ? 'active' : row.state,
      receivedBy: nameOf(row.received_by),
      shadowBy: nameOf(row.shadow_by),
      shadowWallMs: row.shadow_wall_ms,
      approvedBy: nameOf(row.approved_by),
      mayApprove: findRefusal(parts.identity, peopleOf(row, accountId)) === undefined,
      trial: row.trial === null ? null : (JSON.parse(row.trial) as Trial),
      events: counts
        .filter((count) => count['pack_id'] === row.pack_id)
        .map((count) => ({
          ruleId: String(count['rule_id']),
          shadow: Number(count['shadow']),
          live: Number(count['live']),
        })),
      notices: notices.map((notice) => ({
        title: notice.title,
        reviewBy: notice.reviewBy,
        ticketId: ticketIdOf(notice),
      })),
    };
  });
}
