/** Receives rule packs from the panel's form, an upload or the feed, and lists them. */
import type { DataContext, ServiceContext } from '../../base/context.js';
import { planOpenTicket } from '../../patients/tickets/open-ticket.js';
import { endOfDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { isSuccess, sendHttp } from '#cluster/outbound/http.js';
import { checkRule } from '#cluster/rules/risk/rule-schema.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import { ACTIVE_PACK_ID } from './applied-packs.js';
import type { Statement } from '#cluster/store/store-port.js';
import {
  BUILT_IN_PACK,
  BUILT_IN_PACK_ID,
  OWN_KEY_ID,
  RISK_DEPARTMENT,
  type PackState,
  type RegulatoryNotice,
  type RiskRule,
  type RulePack,
} from '#cluster/schema/risk.js';
import { riskErrors } from './errors.js';
import { PACK_BYTES_MAX } from './model/limits.js';
import type { Received, FeedCheck, PackSource, PackView, Trial } from './schemas.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'risk_packs.state': PackState;
  }
}

/** The users are account IDs, and `authors`, `trial` and `pack` are JSON. */
export type PackRow = ResultRow<typeof SELECT_PACKS>;

interface Settings {
  readonly source: PackSource;
  readonly feedCheck: FeedCheck | null;
}

const FEED_TIMEOUT_MS = 10_000;
const NO_SETTINGS: Settings = { source: { feedUrl: '', publishers: [] }, feedCheck: null };

/**
 * The hospital's own rules are edited as a copy, so a version also contains the unreviewed changes of those since the last
 * approved one. A rejected version does not count, unless its rules have been saved again.
 */
const AUTHORS = `(SELECT json_group_array(DISTINCT earlier.received_by) FROM risk_packs earlier
  WHERE risk_packs.key_id = '${OWN_KEY_ID}' AND earlier.key_id = risk_packs.key_id AND earlier.version < risk_packs.version
    AND (earlier.state <> 'rejected' OR earlier.pack -> 'rules' = risk_packs.pack -> 'rules')
    AND NOT EXISTS (SELECT 1 FROM risk_packs reviewed WHERE reviewed.key_id = earlier.key_id
      AND reviewed.approved_by IS NOT NULL AND reviewed.version BETWEEN earlier.version AND risk_packs.version))`;
export const SELECT_PACKS = `SELECT pack_id AS packId, key_id AS keyId, state, received_by AS receivedBy, shadow_by AS shadowBy,
  shadow_wall_ms AS shadowWallMs, approved_by AS approvedBy, trial, pack, version, received_wall_ms,
  ${AUTHORS} AS authors /* string */, pack_id = ${ACTIVE_PACK_ID} AS isActive /* number | null */ FROM risk_packs`;
/** The approved pack whose version one with the key `?1` must exceed. Own and signed packs are numbered separately. */
export const RIVAL_PACK_ID = `(SELECT pack_id FROM risk_packs WHERE state = 'approved'
  AND (key_id = '${OWN_KEY_ID}') = (?1 = '${OWN_KEY_ID}') ORDER BY approved_wall_ms DESC LIMIT 1)`;
/** The pack to beat: that one, or any of the same publisher. */
const NEWEST = `SELECT pack_id, version FROM risk_packs WHERE key_id = ?1 OR pack_id = ${RIVAL_PACK_ID} ORDER BY version DESC LIMIT 1`;
const ADD = `INSERT INTO risk_packs (key_id, pack_id, version, state, received_by, received_wall_ms, changed_wall_ms, pack)
  SELECT ?1, ?2, ?3, 'received', ?4, ?5, ?5, ?6 WHERE NOT EXISTS (SELECT 1 FROM (${NEWEST}) WHERE version >= ?3)`;
/** The statement chooses the version, so two users who save at once each get their own. */
const ADD_OWN = `INSERT INTO risk_packs (key_id, pack_id, version, state, received_by, received_wall_ms, changed_wall_ms, pack)
  SELECT ?1, ?2, next, 'received', ?3, ?4, ?4, json_set(?5, '$.version', next)
  FROM (SELECT IFNULL(MAX(version), 0) + 1 AS next FROM risk_packs WHERE key_id = ?1) WHERE true ON CONFLICT DO NOTHING`;
const EVENT_COUNTS = `SELECT pack_id AS packId, rule_id AS ruleId, SUM(is_shadow) AS shadow /* number */, SUM(NOT is_shadow) AS live /* number */
  FROM risk_events GROUP BY pack_id, rule_id`;
const BUILT_IN_ROW: Omit<PackRow, 'isActive' | 'version' | 'received_wall_ms'> = {
  packId: BUILT_IN_PACK_ID,
  keyId: '',
  state: 'approved',
  receivedBy: '',
  shadowBy: null,
  shadowWallMs: null,
  approvedBy: null,
  authors: '[]',
  trial: null,
  pack: JSON.stringify(BUILT_IN_PACK),
};

export async function readSettings(context: ServiceContext): Promise<Settings> {
  const sql = 'SELECT json_group_object(name, json(json)) AS json /* string */ FROM risk_settings';
  const [row] = await context.store.readLatest([sql]);
  return { ...NO_SETTINGS, ...(JSON.parse(row?.json ?? '{}') as Partial<Settings>) };
}

function planSetting(context: DataContext, name: keyof Settings, value: object | null): Statement {
  const sql = `INSERT INTO risk_settings VALUES (?1, ?2, ?3)
    ON CONFLICT DO UPDATE SET json = ?2, changed_wall_ms = MAX(?3, changed_wall_ms + 1)`;
  return [sql, name, JSON.stringify(value), nowOf(context.clock)];
}

export function saveSource(context: DataContext, source: PackSource): Promise<void> {
  return context.store.write([
    planSetting(context, 'source', source),
    planSetting(context, 'feedCheck', null),
  ]);
}

/** A notice that a later pack repeats unchanged gets no second task. */
function ticketIdOf({ id, title, text, reviewBy }: RegulatoryNotice): string {
  return `notice-${sha256Of(JSON.stringify([id, title, text, reviewBy])).slice(0, 24)}`;
}

function planReviewTask(context: ServiceContext, notice: RegulatoryNotice): Statement {
  const dueWallMs = endOfDay(notice.reviewBy, context.timeZone);
  return planOpenTicket(
    context.dataKey,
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
      createdWallMs: nowOf(context.clock),
    },
  );
}

async function storePack(context: ServiceContext, file: string, accountId: string): Promise<Received> {
  // The validator takes half a second to load.
  const { verifyPack } = await import('#cluster/rules/risk/pack-file.js');
  const trusted = (await readSettings(context)).source.publishers.map((one) => one.publicKey);
  const { packId, publicKey, pack } = verifyPack(file, trusted, nowOf(context.clock));
  const readNewest = async () =>
    (await context.store.read([NEWEST, publicKey]))[0] ?? { pack_id: undefined, version: 0 };
  let newest = await readNewest();
  if (newest.pack_id === packId) return { packId, isNew: false };
  if (newest.version < pack.version) {
    await context.store.write([
      [ADD, publicKey, packId, pack.version, accountId, nowOf(context.clock), JSON.stringify(pack)],
      ...(pack.notices ?? []).map((notice) => planReviewTask(context, notice)),
    ]);
    newest = await readNewest();
  }
  if (newest.pack_id !== packId) throw riskErrors.RISK_PACK_OLD({ version: newest.version });
  context.audit(accountId, 'riskPackReceived', packId, 'done', {
    riskPack: `${pack.name} ${String(pack.version)}`,
  });
  return { packId, isNew: true };
}

/**
 * Verifies and stores a pack, which has no effect on calls yet. A refusal is audited.
 * @param accountId Empty for the feed.
 * @throws RISK_PACK_OLD, and the errors of `verifyPack`.
 */
export function receivePack(context: ServiceContext, file: string, accountId: string): Promise<Received> {
  return storePack(context, file, accountId).catch((error: unknown) => {
    if (isOperatingError(error) && error.code.startsWith('RISK_'))
      context.audit(accountId, 'riskPackReceived', '', 'refused', { riskRefusal: error.code });
    throw error;
  });
}

/**
 * Stores the rules as the next version of the hospital's own pack, which never expires. It has no effect on calls yet.
 * @returns The pack's ID.
 * @throws PANEL_BAD_REQUEST
 */
export async function saveOwnRules(
  context: ServiceContext,
  rules: readonly RiskRule[],
  accountId: string,
): Promise<string> {
  const problems = rules.flatMap(checkRule);
  if (problems.length > 0) throw requestErrors.PANEL_BAD_REQUEST({ problem: 'a rule is invalid', problems });
  const pack = JSON.stringify({ ...BUILT_IN_PACK, name: '本院规则 Own rules', rules });
  const packId = sha256Of(context.nextId()).slice(0, 24);
  await context.store.write([[ADD_OWN, OWN_KEY_ID, packId, accountId, nowOf(context.clock), pack]]);
  return packId;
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
export async function checkFeed(context: ServiceContext, connector: Connector): Promise<Received> {
  const { feedUrl } = (await readSettings(context)).source;
  let error: string | null = null;
  try {
    return await receivePack(context, await downloadPack(connector, feedUrl), '');
  } catch (problem) {
    error = isOperatingError(problem) ? problem.code : 'INTERNAL';
    throw problem;
  } finally {
    if (feedUrl !== '')
      await context.store.write([planSetting(context, 'feedCheck', { wallMs: nowOf(context.clock), error })]);
  }
}

/** Returns the accounts that must not approve the pack. */
export const requestersOf = ({
  receivedBy,
  shadowBy,
  authors,
}: Pick<PackRow, 'receivedBy' | 'shadowBy' | 'authors'>): string[] => [
  receivedBy,
  shadowBy ?? '',
  ...(JSON.parse(authors) as string[]),
];

/** Returns the 50 newest packs, the active one in any case, and the built-in one. */
export async function listPacks(
  context: ServiceContext,
  { publishers }: PackSource,
  mayApprove: (requesterIds: readonly string[]) => boolean,
): Promise<readonly PackView[]> {
  const sql = `${SELECT_PACKS} WHERE pack_id IN
    (SELECT packId FROM (${SELECT_PACKS} ORDER BY isActive DESC, received_wall_ms DESC LIMIT 50))
    ORDER BY received_wall_ms DESC, version DESC`;
  const [rows, counts] = await Promise.all([
    context.store.readLatest([sql]),
    context.store.readLatest([EVENT_COUNTS]),
  ]);
  const nameOf = (id: string | null): string | null => (id ? context.accounts.nameOf(id) : null);
  const builtIn = { ...BUILT_IN_ROW, isActive: Number(rows.every((row) => row.isActive !== 1)) };
  return [...rows, builtIn].map((row) => {
    const { name, version, expiresOn, rules, notices = [] } = JSON.parse(row.pack) as RulePack;
    return {
      packId: row.packId,
      name,
      version,
      expiresOn,
      rules,
      isOwn: row.keyId === OWN_KEY_ID,
      publisher: publishers.find(({ publicKey }) => publicKey === row.keyId)?.name ?? null,
      state: row.isActive === 1 ? 'active' : row.state,
      receivedBy: nameOf(row.receivedBy),
      shadowBy: nameOf(row.shadowBy),
      shadowWallMs: row.shadowWallMs,
      approvedBy: nameOf(row.approvedBy),
      mayApprove: mayApprove(requestersOf(row)),
      trial: row.trial === null ? null : (JSON.parse(row.trial) as Trial),
      events: counts.flatMap(({ packId, ...count }) => (packId === row.packId ? count : [])),
      notices: notices.map((notice) => ({
        title: notice.title,
        reviewBy: notice.reviewBy,
        ticketId: ticketIdOf(notice),
      })),
    };
  });
}
