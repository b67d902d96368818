import type { Grant } from '#cluster/contracts/key-vault.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import {
  covers,
  requestsFor,
  requestsIn,
  stateOf,
} from '#web-admin/features/recording/recordings/model/access-request.js';
import { exampleApproval } from '#test/support/business/example-access.js';
import { assert, spec } from '#test/support/spec.js';
import { createGrant } from '#test/support/vault/test-approver.js';

const RECORDING = { callId: 'call-1', startedWallMs: 100, endedWallMs: 200 };

/** Alice has signed the request, unless the changes have other details. */
function requestOf(
  { details = { signature: '{}' }, ...changes }: Partial<ApprovalRecord>,
  terms: Partial<Grant> = {},
) {
  const grant = JSON.stringify(createGrant(0, terms));
  return requestsIn([exampleApproval('recordingAccess', { ...changes, details: { ...details, grant } })])[0]!;
}

spec('a request for recordings', (it) => {
  it('is read only from an approval of its own kind', () => {
    assert.is(requestOf({ kind: 'reboot' }), undefined);
    assert.equal(requestsIn([exampleApproval('breakGlassReview')]), []);
    const read = (details: Record<string, string>) => {
      const { approval, departments, recordedWallMs } = requestOf({ details });
      return [approval, departments, recordedWallMs];
    };
    assert.equal(read({ signature: '{}' }), [undefined, [], undefined]);
    assert.equal(read({ approval: '{}', departments: '["heart"]', recordedWallMs: '100' }), [
      {},
      ['heart'],
      100,
    ]);
  });

  it('is approved only while it is signed, unrevoked and unexpired', () => {
    for (const [request, before, atExpiry] of [
      [requestOf({}), 'pending', 'expired'],
      [requestOf({ state: 'approved' }), 'approved', 'expired'],
      [requestOf({ state: 'approved', details: {} }), 'unsigned', 'expired'],
      [requestOf({ state: 'approved', details: {} }, { isBreakGlass: true }), 'approved', 'expired'],
      [
        requestOf({ state: 'approved', details: { signature: '{}', revokedBy: 'wang' } }),
        'revoked',
        'revoked',
      ],
      [requestOf({ state: 'refused' }), 'refused', 'refused'],
    ] as const)
      assert.equal([stateOf(request, 8999), stateOf(request, 9000)], [before, atExpiry]);
  });

  it('covers a recording that overlaps its range, if it lists the call or none', () => {
    assert.ok(covers({ fromWallMs: 0, toWallMs: 101 }, RECORDING));
    assert.not(covers({ fromWallMs: 0, toWallMs: 100 }, RECORDING));
    assert.ok(covers({ fromWallMs: 199, toWallMs: 900, callIds: ['call-1'] }, RECORDING));
    assert.not(covers({ fromWallMs: 200, toWallMs: 900, callIds: ['call-1'] }, RECORDING));
    assert.not(covers({ fromWallMs: 0, toWallMs: 900, callIds: ['call-2'] }, RECORDING));
  });

  it('is offered only to its requester and for its recording, the most usable first', () => {
    const own = [
      requestOf({ state: 'approved', requestedWallMs: 2 }),
      requestOf({ state: 'approved', requestedWallMs: 1 }),
      requestOf({}),
      requestOf({ details: {} }),
      requestOf({ state: 'refused' }),
    ];
    const others = [
      requestOf({}, { requesterId: 'bob' }),
      requestOf({}, { callIds: ['call-2'] }),
      requestOf({}, { kind: 'voicemail' }),
    ];
    assert.equal(requestsFor([...others, ...own.toReversed()], 'alice', RECORDING, 5000), own);
  });
});
