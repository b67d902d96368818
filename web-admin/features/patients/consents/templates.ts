/** Stores the templates. A change adds a version, and no version is ever changed or deleted. */
import type { Row, Statement } from '#cluster/store/store-port.js';
import type { ConsentText } from '#firmware-config/schema/consents.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { ConsentTemplate, TemplateChange } from './api.js';
import { consentRouteErrors } from './errors.js';

const CURRENT = `SELECT * FROM consent_templates t
  WHERE version = (SELECT MAX(version) FROM consent_templates WHERE id = t.id) ORDER BY id`;
const ADD = `INSERT OR IGNORE INTO consent_templates SELECT ?1, ?2 + 1, ?3, ?4, ?5, ?6
  WHERE ?2 = (SELECT COALESCE(MAX(version), 0) FROM consent_templates WHERE id = ?1)`;

function templateOf(row: Row): ConsentTemplate {
  return {
    ...(JSON.parse(String(row['json'])) as ConsentText),
    id: String(row['id']),
    version: Number(row['version']),
    isEnabled: row['is_enabled'] === 1,
    changedBy: String(row['changed_by']),
    changedWallMs: Number(row['changed_wall_ms']),
  };
}

async function read({ store }: RouteParts, statement: Statement): Promise<readonly ConsentTemplate[]> {
  const rows = await store.readLatest(statement);
  return rows.map(templateOf);
}

export const listTemplates = (parts: RouteParts): Promise<readonly ConsentTemplate[]> =>
  read(parts, [CURRENT]);

export const listVersions = (parts: RouteParts, id: string): Promise<readonly ConsentTemplate[]> =>
  read(parts, ['SELECT * FROM consent_templates WHERE id = ? ORDER BY version DESC', id]);

/** @throws CONSENT_TEMPLATE_CHANGED */
export async function saveTemplate(
  parts: RouteParts,
  change: TemplateChange,
  by: string,
): Promise<ConsentTemplate> {
  const { store, clock } = parts;
  const { id, version, isEnabled, ...content } = change;
  const wallMs = Math.floor(clock.wallMs());
  const statement: Statement = [ADD, id, version, Number(isEnabled), JSON.stringify(content), by, wallMs];
  await store.write([statement]);
  const saved = (await listVersions(parts, id)).find((one) => one.version === version + 1);
  const isOurs =
    saved?.changedWallMs === wallMs && saved.changedBy === by && saved.texts.zh === content.texts.zh;
  if (!isOurs) throw consentRouteErrors.CONSENT_TEMPLATE_CHANGED();
  return saved;
}
