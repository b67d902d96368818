/** The decision table of the Cedar policies that an agreement's form produces. */
import { buildPolicies, type Terms } from '#appliance/business/governance/sharing/model/terms.js';
import { loadSharingPolicy, type Question } from '#appliance/business/governance/sharing/policy.js';
import { assert, spec } from '#test/support/spec.js';

const TERMS: Terms = {
  data: ['patient', 'recordings'],
  purposes: ['TREAT'],
  firstDay: '2027-01-01',
  lastDay: '2027-01-31',
  consentMethods: ['paper'],
  condition: 'context.hour < 18',
};
const [START, END] = [Date.parse('2027-01-01T00:00+08:00'), Date.parse('2027-02-01T00:00+08:00')];
const ALLOWED: Question = {
  partnerId: 'p',
  action: 'readPatient',
  purpose: 'TREAT',
  nowWallMs: START,
  hour: 9,
  address: '192.0.2.1',
  consentMethod: 'paper',
  hasRecordingGrant: false,
};

const policiesWith = (condition: string) => buildPolicies('p', { ...TERMS, condition }, 'Asia/Shanghai');

spec("an agreement's policies", { deadlineMs: 30_000 }, (it) => {
  it('allow only what every term allows, and report the reason that reveals least', async () => {
    const policy = await loadSharingPolicy();
    const cases: readonly (readonly [Partial<Question>, string | undefined])[] = [
      [{}, undefined],
      [{ nowWallMs: START - 1 }, 'period'],
      [{ nowWallMs: END - 1 }, undefined],
      [{ nowWallMs: END }, 'period'],
      [{ partnerId: 'q' }, 'data'],
      [{ action: 'readReports', consentMethod: undefined }, 'data'],
      [{ purpose: 'HRESCH', consentMethod: undefined }, 'purpose'],
      [{ hour: 18 }, 'condition'],
      [{ consentMethod: undefined }, 'consent'],
      [{ consentMethod: 'verbal' }, 'consent'],
      [{ action: 'downloadRecording' }, 'grant'],
      [{ action: 'downloadRecording', hasRecordingGrant: true }, undefined],
    ];
    const policies = policiesWith(TERMS.condition);
    for (const [change, expected] of cases)
      assert.is(policy.findDenial(policies, { ...ALLOWED, ...change }), expected, JSON.stringify(change));
  });

  it('deny everything if the condition is invalid, adds a policy, is too deep or fails', async () => {
    const policy = await loadSharingPolicy();
    const invalid = [
      'context.colour == 1',
      'context.hour',
      '1 +',
      'true }; permit (principal, action, resource) when { true',
      `${'('.repeat(90)}true${')'.repeat(90)}`,
      `${'1+'.repeat(97)}1>0`,
    ];
    for (const condition of invalid) assert.ok(policy.findProblem(policiesWith(condition)), condition);
    for (const condition of [...invalid, 'context.hour * 9223372036854775807 > 0'])
      assert.is(policy.findDenial(policiesWith(condition), ALLOWED), 'invalid', condition);
  });
});
