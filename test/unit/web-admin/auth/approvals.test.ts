/** The two-person rule (docs/administrator/two-people.md). */
import { DAY_MS } from '#cluster/base/durations.js';
import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import { assertSecondPerson, findRefusal, withApproval } from '#web-admin/auth/approvals.js';
import { exampleAccount, exampleApproval } from '#test/support/business/example-access.js';
import { findErrorCode } from '#test/support/error-code.js';
import { createFakeIdentity } from '#test/support/fakes/fake-identity.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const RULE = {
  requesters: ['agent', 'supervisor'],
  approvers: ['dutyManager'],
  isRepeated: true,
  summary: (subject: string) => `Send ${subject}`,
};
const APPROVED = exampleApproval('send', {
  state: 'approved',
  decidedBy: 'wang',
  details: { subject: 'text' },
});
const PEOPLE = {
  decision: 'approval',
  approverId: 'wang',
  requesterIds: ['zhao', 'li'],
  request: APPROVED,
} as const;
const REQUIRED = 'PANEL_APPROVAL_REQUIRED';
const SPONSORED = { trust: { ...CONFIRMED, sponsorIds: ['wang'] } };

/** Li requests and Wang approves. */
function open({ li = {}, wang = {}, zhao = {}, rule = {} } = {}) {
  const requester = exampleAccount('li', li);
  const fake = createFakeIdentity(requester, exampleAccount('wang', wang), exampleAccount('zhao', zhao));
  for (const kind of ['send', 'other']) fake.approvalRules.set(kind, { ...RULE, ...rule });
  const done: unknown[] = [];
  const send = (work = (approverId?: string): unknown => done.push(approverId)) =>
    findErrorCode(() =>
      withApproval(fake.identity, requester, { kind: 'send' as never, subject: 'text' }, work),
    );
  return { ...fake, done, send };
}

spec('a second person', (it) => {
  for (const [when, changes, why, code] of [
    [
      'is unconfirmed',
      { wang: { trust: { ...CONFIRMED, state: 'unconfirmed' } } },
      'unconfirmed',
      'PANEL_NOT_CONFIRMED',
    ],
    ['is disabled', { wang: { isDisabled: true } }, 'unconfirmed', 'PANEL_NOT_CONFIRMED'],
    ['is unknown', { wang: { accountId: 'other' } }, 'unconfirmed', 'PANEL_NOT_CONFIRMED'],
    ["has created or reset a requester's account", { li: SPONSORED }, 'sponsor', 'PANEL_SPONSOR'],
    [
      'approves for an unknown requester',
      { li: { accountId: 'other' } },
      'requesterChanged',
      'PANEL_REQUESTER_CHANGED',
    ],
    [
      'approves for a disabled requester',
      { li: { isDisabled: true } },
      'requesterChanged',
      'PANEL_REQUESTER_CHANGED',
    ],
    [
      'approves for a requester without the role',
      { li: { roles: ['auditor'] } },
      'requesterChanged',
      'PANEL_REQUESTER_CHANGED',
    ],
    [
      'approves for an account that was reset since',
      { li: { reset: { wallMs: 1000 } } },
      'requesterChanged',
      'PANEL_REQUESTER_CHANGED',
    ],
  ] as const)
    it(`does not count who ${when}`, async () => {
      const { identity, audited } = open(changes);
      assert.is(
        await findErrorCode(() => {
          assertSecondPerson(identity, { ...PEOPLE, subject: 's' });
        }),
        code,
      );
      assert.equal(audited, [['wang', 'approvalGiven', 's', 'refused', { why }]]);
    });

  it('is none of those who have prepared the request', () => {
    assertSecondPerson(open().identity, { ...PEOPLE, request: undefined, subject: 's' });
    for (const approverId of PEOPLE.requesterIds)
      assert.throws(() => {
        assertSecondPerson(open().identity, { ...PEOPLE, approverId, subject: 's' });
      }, /requester cannot approve/);
  });

  it('counts after an earlier reset, for a kind without a rule, and as the sponsor in a confirmation', () => {
    assert.is(findRefusal(open({ li: { reset: { wallMs: 999 } } }).identity, PEOPLE), undefined);
    assert.is(
      findRefusal(open().identity, { ...PEOPLE, request: exampleApproval('recordingAccess') }),
      undefined,
    );
    assert.is(
      findRefusal(open({ li: SPONSORED }).identity, { ...PEOPLE, decision: 'confirmation' }),
      undefined,
    );
  });
});

spec('work that needs an approval', (it) => {
  it('files one request, which is valid for a day', async () => {
    const { send, done, journalled, audited, clock } = open();
    assert.equal([await send(), await send(), done], [REQUIRED, REQUIRED, []]);
    assert.equal(journalled, [
      exampleApproval('send', {
        approvalId: 'id-0',
        summary: 'Send text',
        details: { subject: 'text' },
        requestedWallMs: 5000,
        expiresWallMs: 5000 + DAY_MS,
      }),
    ]);
    assert.equal(audited.slice(0, 2), [
      [
        'li',
        'approvalRequested',
        'id-0',
        'done',
        { kind: 'send', subject: 'text', summary: 'Send text', requestedBy: 'LI' },
      ],
      ['li', 'approvalUsed', 'id-0', 'refused', { kind: 'send', subject: 'text', why: 'notApproved' }],
    ]);
    clock.jumpWall(DAY_MS);
    await send();
    assert.is(journalled.length, 2);
  });

  it('runs once for an approval, also under concurrent requests', async () => {
    const { send, done, cache } = open();
    cache.approvals = [APPROVED];
    assert.equal(await Promise.all([send(), send()]), [undefined, REQUIRED]);
    assert.equal(done, ['wang']);
    assert.equal(cache.approvals.at(-1)!.details, { subject: 'text', usedOn: 'a' });
  });

  it('keeps its approval if it fails', async () => {
    const { send, cache, audited } = open();
    cache.approvals = [APPROVED];
    await assertRejects(
      send(() => Promise.reject(new Error('down'))),
      /down/,
    );
    assert.is(await send(), undefined);
    assert.equal(
      audited,
      ['failed', 'done'].map((outcome) => [
        'li',
        'approvalUsed',
        'request-1',
        outcome,
        { kind: 'send', subject: 'text' },
      ]),
    );
  });

  it('accepts only a valid approval of exactly this request', async () => {
    for (const changes of [
      { kind: 'other' },
      { requestedBy: 'zhao' },
      { details: { subject: 'other' } },
      { state: 'refused' },
      { expiresWallMs: 5000 },
      { decidedBy: 'li' },
    ] as const) {
      const { send, cache } = open();
      cache.approvals = [{ ...APPROVED, ...changes }];
      assert.is(await send(), REQUIRED, JSON.stringify(changes));
    }
  });

  it('checks both people again when the approval is used', async () => {
    for (const [changes, code] of [
      [{ wang: { isDisabled: true } }, REQUIRED],
      [{ li: { reset: { wallMs: 2000 } } }, REQUIRED],
      [{ rule: { isRepeated: false } }, REQUIRED],
      [{ li: { roles: ['auditor'] } }, 'PANEL_NOT_ALLOWED'],
      [
        { li: { roles: [], trust: { ...CONFIRMED, pendingRoles: ['auditor', 'supervisor'] } } },
        'PANEL_NOT_CONFIRMED',
      ],
    ] as const) {
      const { send, cache } = open(changes);
      cache.approvals = [APPROVED];
      assert.is(await send(), code, JSON.stringify(changes));
    }
  });

  it('needs none only from the sole founder, and only if its rule says so', async () => {
    const [founder, newcomer] = [{ founderCodes: [] }, { trust: { ...CONFIRMED, wasConfirmed: false } }];
    const setUp = { li: founder, wang: newcomer, zhao: newcomer, rule: { isAllowedInSetUp: true } };
    const { send, audited } = open(setUp);
    assert.is(await send(), undefined);
    assert.equal(audited, [['li', 'approvalWaived', '', 'done', { kind: 'send', subject: 'text' }]]);
    for (const changes of [{ rule: {} }, { wang: {} }, { li: newcomer, wang: founder }])
      assert.is(await open({ ...setUp, ...changes }).send(), REQUIRED);
  });
});
