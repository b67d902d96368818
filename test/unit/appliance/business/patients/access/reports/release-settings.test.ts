import {
  readReportRelease,
  saveReportRelease,
} from '#appliance/business/patients/access/reports/release-settings.js';
import type { ReportRelease } from '#appliance/business/patients/access/schemas.js';
import { laboratoryRules } from '#test/support/business/released-reports.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';
import { openReportContext } from './report-context.js';

cases(
  'the kinds of report that are released',
  async (saved: readonly ReportRelease[], t) => {
    const context = await openReportContext(t, null);
    let code;
    for (const rules of saved)
      code = await findErrorCode(() => saveReportRelease(context, { version: 0, settings: rules, by: 'li' }));
    const { kinds } = await readReportRelease(context);
    const trusted = Object.entries(kinds).filter(
      ([, one]) => one.isReleased || one.flagsAllCritical || one.examinations.length > 0,
    );
    return [code, ...trusted.map(([kind]) => kind)];
  },
  [
    ['are none by default', [], [undefined]],
    ['are those that were saved', [laboratoryRules()], [undefined, 'laboratory']],
    ['need a public address', [{ ...laboratoryRules(), publicUrl: '' }], ['CONFIG_INVALID']],
    [
      'can be none without an address',
      [{ ...laboratoryRules({ isReleased: false }), publicUrl: '' }],
      [undefined],
    ],
    [
      'do not return with an outdated form',
      [laboratoryRules({ isReleased: false }), laboratoryRules()],
      ['PANEL_CONFLICT'],
    ],
  ],
);
