/**
 * Reads the programmes that follow a call or chat, and migrates those of release 1.4 (docs/adr/0183). Until a survey has
 * been migrated, it is derived from that release's settings, so both releases ask the same questions during an upgrade.
 */
import { nowOf } from '#cluster/base/clock.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { isProven, prove } from '#cluster/store/proofs.js';
import type { Statement } from '#cluster/store/store-port.js';
import { RUNNING_UPGRADE } from '#cluster/store/tables/operations.js';
import type { DataContext } from '../../../base/context.js';
import { DEFAULT_INHERITED, inheritSurveys, STANDARD_SURVEY } from '../model/inherited-surveys.js';
import { SURVEY_PREFIX } from '../model/survey.js';
import type { Version } from '../model/versions.js';
import type { Plan } from '../schemas.js';
import type { ActiveSurveySettings } from './survey-settings.js';

export interface Survey {
  readonly id: string;
  readonly versionId: string;
  /** The version in force. */
  readonly plan: Plan & Version;
  readonly isRunning: boolean;
  /** It has no row among the programmes yet. */
  readonly isInherited: boolean;
}

const STORED = `SELECT p.id AS planId, enrols_since_wall_ms AS sinceWallMs, v.id, content, approved_by, proof
  FROM follow_up_plans p JOIN follow_up_versions v ON v.id = version_id WHERE p.id GLOB '${SURVEY_PREFIX}*'` as const;
const ADD_VERSION = `INSERT INTO follow_up_versions (id, plan_id, version, content, approved_by, wall_ms, proof)
  SELECT ?1, ?2, COUNT(*) + 1, ?3, '', ?4, ?5 FROM follow_up_versions WHERE plan_id = ?2 ON CONFLICT DO NOTHING`;
/** Its time of change is 0, so that any user's edit wins in a merge or a restore. */
const ADD_PROGRAMME = `INSERT INTO follow_up_plans (id, revision, draft, version_id, enrols_since_wall_ms, changed_wall_ms)
  VALUES (?, 1, ?, ?, 0, 0) ON CONFLICT DO NOTHING`;

/** Both nodes and both sites derive the same ID. */
const versionIdOf = (id: string, plan: Plan): string =>
  sha256Of(`${id} ${JSON.stringify(plan)}`).slice(0, 32);

/** Lists the surveys in the settings of release 1.4, whether or not they have been migrated. */
export function listInherited({ inherited = DEFAULT_INHERITED }: ActiveSurveySettings): readonly Survey[] {
  return inheritSurveys(inherited).map(([id, plan]) => ({
    id,
    versionId: versionIdOf(id, plan),
    plan,
    isRunning: true,
    isInherited: true,
  }));
}

/** Reads the replica by default, so that a call does not depend on the leader. */
export async function listSurveys(
  { store, dataKey }: DataContext,
  settings: ActiveSurveySettings,
  read: 'readReplica' | 'read' = 'readReplica',
): Promise<readonly Survey[]> {
  const rows = await store[read]([STORED]);
  const stored = rows
    .filter((row) => isProven(dataKey, 'follow_up_versions', row))
    .map(({ planId, id, content, sinceWallMs }) => ({
      id: planId,
      versionId: id,
      plan: JSON.parse(content) as Plan,
      isRunning: sinceWallMs !== null,
      isInherited: false,
    }));
  return [...stored, ...listInherited(settings).filter(({ id }) => rows.every((row) => row.planId !== id))];
}

/** Records the wording of an inherited survey, so that its answers stay with it. Release 1.4 ignores the row. */
export function planInheritedVersion(
  { dataKey, clock }: DataContext,
  { id, plan }: Pick<Survey, 'id' | 'plan'>,
): Statement {
  const row = { id: versionIdOf(id, plan), content: JSON.stringify(plan), approved_by: '' };
  return [ADD_VERSION, row.id, id, row.content, nowOf(clock), prove(dataKey, 'follow_up_versions', row)];
}

/** Stores a survey as a running programme, unless one has its ID. Release 1.4 must have stopped, because it would list the row. */
export function storeSurvey(context: DataContext, { id, plan }: Pick<Survey, 'id' | 'plan'>): Promise<void> {
  return context.store.write([
    planInheritedVersion(context, { id, plan }),
    [ADD_PROGRAMME, id, JSON.stringify(plan), versionIdOf(id, plan)],
  ]);
}

/**
 * Migrates the inherited surveys once the last node has switched. The unchanged standard survey gets its row when it is
 * first edited, so that it does not displace a hospital's own when a backup of release 1.4 is restored onto new machines.
 * @returns Whether any still waits.
 */
export async function migrateSurveys(context: DataContext, surveys: readonly Survey[]): Promise<boolean> {
  const waiting = surveys.filter(
    ({ id, versionId, isInherited }) => isInherited && versionId !== versionIdOf(id, STANDARD_SURVEY),
  );
  if (waiting.length === 0) return false;
  if ((await context.store.read([RUNNING_UPGRADE])).length > 0) return true;
  for (const survey of waiting) await storeSurvey(context, survey);
  return false;
}
