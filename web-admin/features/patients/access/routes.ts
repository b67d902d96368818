import Type from 'typebox';
import { editedSettings, SavedVersion } from '#appliance/business/base/schemas.js';
import {
  previewReportRelease,
  readReportRelease,
  readSelfServiceLimits,
  saveClinicMap,
  saveReportRelease,
  saveSelfServiceLimits,
  viewClinicMap,
} from '#appliance/business/patients/access/index.js';
import { REPORT_KINDS } from '#appliance/business/patients/access/model/report-release.js';
import {
  CLINIC_MAP_READERS,
  CLINIC_MAPPERS,
  LIMIT_EDITORS,
  LIMIT_READERS,
  REPORT_RELEASE_READERS,
  REPORT_RELEASERS,
} from '#appliance/business/patients/access/model/roles.js';
import {
  ClinicMapView,
  EditedClinicMap,
  ReleasePreview,
  ReportRelease,
  SelfServiceLimits,
  type ClinicMap,
} from '#appliance/business/patients/access/schemas.js';
import { withWeakeningApproval } from '#web-admin/http/approve-weakening.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';

/** Returns the departments of each clinic as text, keyed by its code, or by `*` for all clinics. */
function linesOf({ allClinics, clinics }: ClinicMap): ReadonlyMap<string, string> {
  const all = [{ code: '*', departments: allClinics }, ...clinics];
  return new Map(all.map(({ code, departments }) => [code, departments.toSorted().join(', ')]));
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/clinic-map': route({
    summary: 'Get which departments may reach the patients of each clinic or ward of the HIS',
    access: CLINIC_MAP_READERS,
    response: ClinicMapView,
    handle: ({ context }) => viewClinicMap(context),
  }),
  'POST /api/clinic-map': route({
    summary: 'Replace the map; it applies at once, also to running campaigns and plans; audited',
    access: CLINIC_MAPPERS,
    body: EditedClinicMap,
    response: SavedVersion,
    async handle({ context, account, body, audit }) {
      const saved = await saveClinicMap(context, body, account.name);
      const [before, after] = [linesOf(saved.before), linesOf(body)];
      for (const code of new Set([...before.keys(), ...after.keys()]))
        if (before.get(code) !== after.get(code))
          audit('clinicMapped', code, { clinicDepartments: after.get(code) || '–' });
      return { version: saved.version };
    },
  }),
  'GET /api/report-release': route({
    summary: 'Get which reports patients may read online',
    access: REPORT_RELEASE_READERS,
    response: editedSettings(ReportRelease),
    handle: ({ context }) => readReportRelease(context),
  }),
  'GET /api/report-release/preview': route({
    summary: 'Count the latest reports by examination and by why they are withheld, without patients',
    access: REPORT_RELEASE_READERS,
    response: Type.Array(ReleasePreview),
    handle: ({ context }) => previewReportRelease(context),
  }),
  'POST /api/report-release': route({
    summary:
      'Replace the rules at once, also for links that have been sent; a new address or a wider release needs approval; audited',
    access: REPORT_RELEASERS,
    body: editedSettings(ReportRelease),
    response: SavedVersion,
    async handle({ parts, context, account, body: { version, ...rules }, audit }) {
      const saved = await withWeakeningApproval(parts, account, (approved) =>
        saveReportRelease(context, { settings: rules, version, by: account.name, approved }),
      );
      audit('reportReleaseChanged', rules.publicUrl);
      for (const kind of REPORT_KINDS)
        if (rules.kinds[kind].isReleased) audit('reportKindReleased', '', { releasedKind: kind });
      return { version: saved };
    },
  }),
  'GET /api/risk/limits': route({
    summary: 'Read the budgets of SMS codes and the limits of self-service bookings',
    access: LIMIT_READERS,
    response: editedSettings(SelfServiceLimits),
    handle: ({ context }) => readSelfServiceLimits(context),
  }),
  'POST /api/risk/limits': route({
    summary:
      'Set the budgets of SMS codes and the limits of self-service bookings; a larger budget needs approval; audited',
    access: LIMIT_EDITORS,
    body: editedSettings(SelfServiceLimits),
    response: SavedVersion,
    async handle({ parts, context, account, body: { version, ...settings }, audit }) {
      const saved = await withWeakeningApproval(parts, account, (approved) =>
        saveSelfServiceLimits(context, { settings, version, by: account.name, approved }),
      );
      const detail = Object.fromEntries(
        Object.entries(settings).map(([name, value]) => [name, String(value)]),
      );
      audit('selfServiceLimitsChanged', '', detail);
      return { version: saved };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
