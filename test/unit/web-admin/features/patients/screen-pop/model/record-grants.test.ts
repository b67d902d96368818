import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { decideAccess } from '#web-admin/features/patients/screen-pop/model/record-grants.js';
import { exampleApproval } from '#test/support/business/example-access.js';
import { assert, spec } from '#test/support/spec.js';

const PENDING = exampleApproval('patientRecord', { details: { patient: 'mother' } });
const APPROVED = { ...PENDING, state: 'approved', decidedBy: 'wang', decidedWallMs: 4000 } as const;
const NONE = { state: 'none', untilWallMs: 0, grantId: '' };

const decide = (nowWallMs: number, ...records: ApprovalRecord[]) =>
  decideAccess(records, 'li', 'mother', nowWallMs);

spec("access to a patient's record", (it) => {
  it('lasts 15 minutes from the approval or the broken glass', () => {
    const untilWallMs = 4000 + 15 * 60_000;
    for (const record of [APPROVED, { ...APPROVED, kind: 'patientRecordBreakGlass' }]) {
      assert.equal(decide(untilWallMs - 1, record), { state: 'granted', untilWallMs, grantId: 'request-1' });
      assert.equal(decide(untilWallMs, record), NONE);
    }
  });

  it('is not given by the approval of another user, patient or kind, or by a withdrawn request', () => {
    for (const changes of [
      { requestedBy: 'wang', decidedBy: 'li' },
      { details: { patient: 'child' } },
      { kind: 'breakGlass' },
      { state: 'withdrawn' },
    ] as const)
      assert.equal(decide(5000, { ...APPROVED, ...changes }), NONE);
  });

  it('follows a valid grant, or else the latest request until it expires', () => {
    const refused = { ...APPROVED, state: 'refused' } as const;
    assert.is(decide(5000, refused, APPROVED).state, 'granted');
    assert.is(decide(8999, PENDING, refused).state, 'pending');
    assert.is(decide(9000, PENDING, refused).state, 'refused');
  });
});
