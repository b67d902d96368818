import { signValue } from '#cluster/pki/signature.js';
import { BreakGlassMonitor, PURPOSE } from '#web-admin/features/recording/recordings/break-glass-monitor.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';

const issue = createTestCa();
const [PANEL, RECORDER] = [issue('admin.a'), issue('recorder.a')];

const opened = (approvalId: string, requestedBy = 'li') => ({
  kind: 'patientRecordBreakGlass',
  approvalId,
  requestedBy,
  details: {},
});
const played = (grantId: string) => ({ grantId, requesterId: 'li' });
const asked = (grantId: string, details: object) => ({
  kind: 'breakGlass',
  details: { grant: JSON.stringify(played(grantId)), ...details },
});

function review(grantId: string, signer = PANEL, signedId = grantId) {
  const details = signValue(signer, PURPOSE, { approvalId: `review-${signedId}`, decidedBy: 'wang' });
  return {
    kind: 'breakGlassReview',
    approvalId: `review-${grantId}`,
    revision: 1,
    decidedBy: 'wang',
    details,
  };
}

interface Given {
  readonly cached?: readonly object[];
  /** The records that are too old for the identity cache. */
  readonly stored?: readonly object[];
  /** The status of each vault. */
  readonly vaults?: readonly (object | undefined)[];
}

async function open({ cached = [], stored = [], vaults = [] }: Given): Promise<BreakGlassMonitor> {
  const monitor = new BreakGlassMonitor({
    credentials: async () => PANEL,
    identity: { options: { cache: { approvals: cached } } },
    seals: { readWithHistory: async () => stored.map((record) => ({ json: JSON.stringify(record) })) },
    vaults: { all: vaults.map((status) => ({ status })) },
  } as never);
  await monitor.load();
  return monitor;
}

cases(
  'the break-glass accesses that await a review',
  async (given: Given) => (await open(given)).unreviewed().map(({ grantId }) => grantId),
  [
    ['include that to a medical record', { cached: [opened('g')] }, ['g']],
    ['include an old one', { stored: [opened('g')] }, ['g']],
    ['include a signed one to a recording', { cached: [asked('g', { approval: '{}' })] }, ['g']],
    ['leave out one that was never signed', { cached: [asked('g', {})] }, []],
    ['leave out an ordinary request', { cached: [{ ...opened('g'), kind: 'patientRecord' }] }, []],
    ['include one that only a vault knows', { vaults: [{ breakGlass: [played('g')] }] }, ['g']],
    ['leave out a reviewed one', { cached: [opened('g'), opened('h'), review('g')] }, ['h']],
    ['leave out one with an old review', { cached: [opened('g')], stored: [review('g')] }, []],
    ['include one whose review no panel has signed', { cached: [opened('g'), review('g', RECORDER)] }, ['g']],
    [
      "include one with a copy of another's review",
      { cached: [opened('g'), review('g', PANEL, 'h')] },
      ['g'],
    ],
    [
      'include a reviewed one that a vault still counts',
      { cached: [review('g')], vaults: [{ unreviewedBreakGlass: [played('g')] }] },
      ['g'],
    ],
  ],
);

const TWO = [opened('1'), opened('2')];
const LIMIT = 'PANEL_BREAK_GLASS_LIMIT';

cases(
  'another break-glass access',
  async (given: Given) => {
    const monitor = await open(given);
    return findErrorCode(() => {
      monitor.assertBelowLimit('li');
    });
  },
  [
    ['is allowed after two', { cached: TWO }, undefined],
    ['is refused after three', { cached: [...TWO, opened('3')] }, LIMIT],
    [
      'counts recordings and records together',
      { cached: TWO, vaults: [{ breakGlass: [played('3')] }] },
      LIMIT,
    ],
    ["does not count another person's", { cached: [...TWO, opened('3', 'wang')] }, undefined],
    ['is allowed again after a review', { cached: [...TWO, opened('3'), review('1')] }, undefined],
    [
      "has the lowest of the vaults' limits",
      { cached: TWO, vaults: [{ breakGlassLimit: 5 }, { breakGlassLimit: 2 }] },
      LIMIT,
    ],
    [
      'has a higher limit if the vaults do',
      { cached: [...TWO, opened('3')], vaults: [{ breakGlassLimit: 4 }, undefined] },
      undefined,
    ],
    [
      'has the usual limit while they are down',
      { cached: [...TWO, opened('3')], vaults: [undefined] },
      LIMIT,
    ],
  ],
);
