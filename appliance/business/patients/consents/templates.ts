/** Stores the templates. A change adds a version, and no version is ever changed or deleted. */
import { nowOf } from '#cluster/base/clock.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { ConsentText } from '#cluster/schema/consents.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { DataContext } from '../../base/context.js';
import { consentErrors } from './errors.js';
import type { ConsentTemplate, TemplateChange } from './schemas.js';

const CURRENT = `SELECT * FROM consent_templates t
  WHERE version = (SELECT MAX(version) FROM consent_templates WHERE id = t.id) ORDER BY id`;
const ADD = `INSERT OR IGNORE INTO consent_templates SELECT ?1, ?2 + 1, ?3, ?4, ?5, ?6
  WHERE ?2 = (SELECT COALESCE(MAX(version), 0) FROM consent_templates WHERE id = ?1)`;

type TemplateRow = TableRow<'consent_templates'>;

function templateOf(row: TemplateRow): ConsentTemplate {
  return {
    ...(JSON.parse(row.json) as ConsentText),
    id: row.id,
    version: row.version,
    isEnabled: row.is_enabled === 1,
    changedBy: row.changed_by,
    changedWallMs: row.changed_wall_ms,
  };
}

async function read(
  { store }: DataContext,
  statement: Statement<`SELECT * FROM consent_templates ${string}`>,
): Promise<readonly ConsentTemplate[]> {
  const rows = await store.readLatest(statement);
  return rows.map(templateOf);
}

export const listTemplates = (context: DataContext): Promise<readonly ConsentTemplate[]> =>
  read(context, [CURRENT]);

export const listVersions = (context: DataContext, id: string): Promise<readonly ConsentTemplate[]> =>
  read(context, ['SELECT * FROM consent_templates WHERE id = ? ORDER BY version DESC', id]);

/** @throws CONSENT_TEMPLATE_CHANGED */
export async function saveTemplate(
  context: DataContext,
  change: TemplateChange,
  by: string,
): Promise<ConsentTemplate> {
  const { store, clock } = context;
  const { id, version, isEnabled, ...content } = change;
  const wallMs = nowOf(clock);
  const statement: Statement = [ADD, id, version, Number(isEnabled), JSON.stringify(content), by, wallMs];
  await store.write([statement]);
  const saved = (await listVersions(context, id)).find((one) => one.version === version + 1);
  const isOurs =
    saved?.changedWallMs === wallMs && saved.changedBy === by && saved.texts.zh === content.texts.zh;
  if (!isOurs) throw consentErrors.CONSENT_TEMPLATE_CHANGED();
  return saved;
}
