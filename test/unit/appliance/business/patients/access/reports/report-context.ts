import { saveReportRelease } from '#appliance/business/patients/access/reports/release-settings.js';
import type { ReportRelease } from '#appliance/business/patients/access/schemas.js';
import { ProvenSettings } from '#cluster/store/config/proven-settings.js';
import { openTableContext } from '#test/support/business/table-context.js';
import type { TestContext } from '#test/support/spec.js';

/** @param rules Null for a site that has saved none. */
export async function openReportContext(t: TestContext, rules: ReportRelease | null) {
  const tables = await openTableContext(t, [
    'config_versions',
    'operations',
    'report_links',
    'audit_inbox',
    'his_items',
    'phone_bookings',
  ]);
  const settingsVersions = new ProvenSettings(tables.store.configVersions, tables.dataKey);
  const context = { ...tables, settingsVersions, timeZone: 'Asia/Shanghai', isServing: () => true };
  if (rules !== null) await saveReportRelease(context, { version: 0, settings: rules, by: 'li' });
  return context;
}
