import type { ServiceContext } from '#appliance/business/base/context.js';
import { admit, findName, findRefs } from '#appliance/business/patients/access/admit.js';
import { NO_MAP } from '#appliance/business/patients/access/model/clinic-scope.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { exampleAccount, exampleAgentCall } from '#test/support/business/example-access.js';
import { findErrorCode } from '#test/support/error-code.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const actor = exampleAccount('wang');
const GRANT = {
  call: exampleAgentCall(),
  card: { ref: 'mother' } as PatientCard,
  chosenBy: 'patient',
  isGranted: true,
} as const;
const MOTHER = { patientRef: 'mother', refresh: false };

/** `events` has the requests to the business process and the audit entries, in their order. */
function open(result: object = {}) {
  const events: unknown[][] = [];
  const context = {
    audit: (...entry: unknown[]) => events.push(entry),
    business: async (...request: unknown[]) => {
      events.push(request);
      if (result instanceof Error) throw result;
      return result;
    },
  } as unknown as ServiceContext;
  return { context, events };
}

spec('admission to a patient', (it) => {
  it("enters a read in the patient's access report", async () => {
    const { context, events } = open();
    await admit(context, 'openRecord', GRANT, { detail: { grantId: 'g' } })('patientCard', MOTHER);
    assert.equal(events, [
      ['patientCard', MOTHER],
      ['li', 'patientRecordOpened', 'call-1', 'done', { patient: 'mother', grantId: 'g' }],
    ]);
  });

  it('enters a write once, before it is sent', async () => {
    const { context, events } = open();
    await admit(context, 'writeNote', GRANT)('writeCallNote', MOTHER as never);
    assert.equal(events, [
      ['li', 'callNoteWritten', 'call-1', 'done', { patient: 'mother' }],
      ['writeCallNote', MOTHER],
    ]);
  });

  it('enters every patient of a list', async () => {
    const { context, events } = open({ patients: [{ patientRef: 'b' }, { patientRef: 'c' }] });
    await admit(context, 'listFollowUp', { actor })('patientNames', { refs: ['a', 'b'] });
    assert.equal(events[1], ['wang', 'followUpPatientsListed', '', 'done', { candidates: 'a, b, c' }]);
  });

  it('reaches no other patient than that of the proof', async () => {
    for (const params of [{ patientRef: 'child' }, {}, undefined]) {
      const { context, events } = open();
      const business = admit(context, 'openRecord', GRANT);
      assert.is(await findErrorCode(() => business('patientCard', params as never)), 'PATIENT_NOT_SERVED');
      assert.equal(events, [['li', 'patientDenied', 'call-1', 'refused', {}]]);
    }
  });

  it('audits each refusal, and a missing grant under the action itself', async () => {
    const { context, events } = open();
    const outreach = { actor, map: NO_MAP, work: { clinics: [] } };
    assert.is(
      await findErrorCode(() => admit(context, 'openReport', { ...GRANT, isGranted: false })),
      'PATIENT_NO_GRANT',
    );
    assert.is(
      await findErrorCode(() => admit(context, 'previewCancellation', outreach, { subject: 'CARD' })),
      'PATIENT_CLINICS_NOT_MAPPED',
    );
    assert.equal(events, [
      ['li', 'patientReportOpened', 'call-1', 'refused', { patient: 'mother' }],
      ['wang', 'patientDenied', 'CARD', 'refused', { why: 'clinicsNotMapped' }],
    ]);
  });

  it("finds a record's refs and name in the index alone", async () => {
    const { context, events } = open({ cards: [{ ref: 'a', mergedRefs: ['b'] }], patient: { name: '王珅' } });
    assert.equal(await findRefs(context, actor, 'P1'), ['a', 'b']);
    assert.is(await findName(context, actor, 'mother'), '王珅');
    assert.equal(events, [
      ['patientCards', { identifier: 'P1', refresh: false }],
      ['patientCard', MOTHER],
    ]);
  });

  it('goes without a name, but not without a filter, while the index is unreachable', async () => {
    const { context } = open(new Error('down'));
    assert.is(await findName(context, actor, 'mother'), undefined);
    await assertRejects(findRefs(context, actor, 'P1'), /down/);
  });
});
