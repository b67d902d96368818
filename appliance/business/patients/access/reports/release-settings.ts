/** Stores which reports patients may read. The rules are read for each view, so a change applies at once on every node. */
import type { Report } from '#cluster/contracts/patient.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import { listReleaseWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import type { DataContext } from '../../../base/context.js';
import { defineSettings } from '../../../base/settings.js';
import { decryptFields } from '../../patient-index/index-rows.js';
import { accessHints } from '../model/hints.js';
import { decideRelease, isReady, releasesAny } from '../model/report-release.js';
import type { ReleasePreview, ReportRelease } from '../schemas.js';

const WITHHELD = { isReleased: false, flagsAllCritical: false, examinations: [] };
/** The inner limit bounds the search at a site that has few reports. */
const RECENT_REPORTS = `SELECT json_remove(fields, '$.state') AS fields /* string */ FROM his_items
  WHERE ref IN (SELECT ref FROM his_items INDEXED BY his_items_changed ORDER BY changed_wall_ms DESC LIMIT 20000)
  AND +kind = 'report' ORDER BY +changed_wall_ms DESC LIMIT 300`;

export const { readLatest: readReportRelease, save: saveReportRelease } = defineSettings<ReportRelease>({
  kind: 'report-release',
  initial: {
    publicUrl: '',
    kinds: { laboratory: WITHHELD, imaging: WITHHELD, functional: WITHHELD, pathology: WITHHELD },
    sensitiveWords: [],
  },
  findProblems: (rules) =>
    releasesAny(rules) && !URL.canParse(rules.publicUrl)
      ? [{ path: 'publicUrl', problem: 'is missing or invalid', fix: accessHints.reportUrl.en }]
      : [],
  listWeakenings: listReleaseWeakenings,
});

/** Counts the latest finished reports by examination and verdict. It names no patient, date or finding. */
export async function previewReportRelease(context: DataContext): Promise<ReleasePreview[]> {
  const { store, dataKey } = context;
  const [rules, rows] = await Promise.all([readReportRelease(context), store.readReplica([RECENT_REPORTS])]);
  const reports = openGenuine(rows, (row) => decryptFields(dataKey, 'his_items.fields', row) as Report);
  const counts = new Map<string, ReleasePreview>();
  for (const report of reports.filter(isReady)) {
    const verdict = decideRelease(report, rules);
    const key = `${verdict} ${report.title}`;
    counts.set(key, { title: report.title, verdict, count: (counts.get(key)?.count ?? 0) + 1 });
  }
  return [...counts.values()].toSorted((a, b) => b.count - a.count || a.title.localeCompare(b.title));
}
