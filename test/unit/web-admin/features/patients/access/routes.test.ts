import { readReportRelease } from '#appliance/business/patients/access/index.js';
import { laboratoryRules } from '#test/support/business/released-reports.js';
import { cases } from '#test/support/cases.js';
import { routes } from '#web-admin/features/patients/access/routes.js';
import { openReportContext } from '../../../../appliance/business/patients/access/reports/report-context.js';

const RULES = laboratoryRules();
const RELEASES_NOTHING = {
  kinds: Object.fromEntries(
    Object.entries(RULES.kinds).map(([kind, rule]) => [kind, { ...rule, isReleased: false }]),
  ),
};
const NO_APPROVAL = new Error('a second person was asked for');
const identity = {
  get options(): never {
    throw NO_APPROVAL;
  },
};

cases(
  'saving the rules for reports',
  async (changes: object, t) => {
    const context = await openReportContext(t, RULES);
    const body = { ...RULES, version: 1, ...changes };
    const input = { context, identity, account: { name: 'li' }, body, audit: () => true };
    try {
      await routes['POST /api/report-release'].handle(input as never);
    } catch (error) {
      if (error !== NO_APPROVAL) throw error;
      return `needs an approval, version ${(await readReportRelease(context)).version}`;
    }
    return 'saved';
  },
  [
    ['takes one person if the address stays', {}, 'saved'],
    [
      'takes two if patients are to be sent elsewhere',
      { publicUrl: 'https://other.example' },
      'needs an approval, version 1',
    ],
    ['takes two for a version that was not compared', { version: 2 }, 'needs an approval, version 1'],
    ['takes one to release nothing', { ...RELEASES_NOTHING, publicUrl: '' }, 'saved'],
  ],
);
