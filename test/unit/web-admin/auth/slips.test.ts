import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { CONFIRMED, isConfirmed, isRestricted, trustOf } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { listVoters } from '#web-admin/auth/confirmations.js';
import type { Identity } from '#web-admin/auth/identity.js';
import {
  issueConfirmationSlip,
  listSlipIssuers,
  redeemSlip,
  takesConfirmationSlip,
  takesEnrolmentSlip,
  withEnrolmentSlip,
} from '#web-admin/auth/slips.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';

const WAITING = { ...CONFIRMED, state: 'unconfirmed', isRestricted: true, sponsorIds: ['importer'] } as const;
const accountOf = (accountId: string, changes: object = {}) =>
  ({
    accountId,
    name: accountId,
    displayName: accountId,
    roles: ['agent'],
    departments: ['eye'],
    passkeys: [],
    isDisabled: false,
    trust: WAITING,
    ...changes,
  }) as unknown as AccountRecord;
const CODE = { text: 'code', stored: { hash: 'new' } } as never;

function open() {
  const clock = new FakeClock();
  const accounts = ['importer', 'wu'].map((id) =>
    accountOf(id, { roles: ['securityAdministrator'], trust: CONFIRMED }),
  );
  const audited: string[] = [];
  let draws = 0;
  const site = { agent: accountOf('agent') };
  const identity = {
    options: {
      clock,
      rng: { bytes: (length: number) => Buffer.alloc(length, (draws += 1)) },
      cache: {
        accounts,
        findAccount: (id: string) => [...accounts, site.agent].find(({ accountId }) => accountId === id),
      },
    },
    change: async (account: AccountRecord, changes: object) => (site.agent = { ...account, ...changes }),
    replace: async (account: AccountRecord) => (site.agent = account),
    audit: (_by: string, action: string, _subject: string, outcome: string) =>
      audited.push(`${action} ${outcome}`),
  } as unknown as Identity;
  site.agent = {
    ...withEnrolmentSlip(identity, site.agent, 'importer', CODE),
    totpKey: 'key',
    passwordHash: 'hash',
  };
  return { identity, clock, accounts, audited, site };
}

cases(
  'an enrolment slip',
  (changes: object) => takesEnrolmentSlip(accountOf('agent', { enrolment: {}, ...changes })),
  [
    ['is for an agent who has not enrolled', {}, true],
    ['is not for an account without a code', { enrolment: undefined }, false],
    ['is not for an account with a password', { passwordHash: 'hash' }, false],
    ["is not for a directory's account", { origin: {} }, false],
    ['is not for a disabled account', { isDisabled: true }, false],
    ['is not for another role', { roles: ['wallBoard'] }, false],
    ['is not for an agent with a second role', { roles: ['agent', 'supervisor'] }, false],
    ['is not for an agent who awaits one', { trust: { ...WAITING, pendingRoles: ['supervisor'] } }, false],
  ],
);

cases(
  'a new enrolment slip',
  (changes: object) => {
    const { identity, site } = open();
    const account = withEnrolmentSlip(
      identity,
      { ...site.agent, enrolment: undefined, ...changes },
      'wu',
      CODE,
    );
    const voters = listVoters(identity, account).map(({ name }) => name);
    return [
      voters,
      trustOf(account).sponsorIds.includes('wu'),
      isRestricted(account),
      isConfirmed(account),
      account.enrolment,
    ];
  },
  [
    ['ends the earlier votes', {}, [['wu'], true, true, false, { hash: 'new' }]],
    ['ends a confirmation', { trust: CONFIRMED }, [['wu'], true, true, false, { hash: 'new' }]],
  ],
);

cases(
  'a confirmation slip is issued',
  ({ by = 'wu', ...changes }: { by?: string; trust?: object; roles?: readonly string[] }) => {
    const { identity, site } = open();
    return takesConfirmationSlip(identity, { ...site.agent, ...changes } as AccountRecord, by);
  },
  [
    ['by a second person', {}, true],
    ['as the first vote', { trust: WAITING }, true],
    ['not by the person who has voted', { by: 'importer' }, false],
    ['not for a confirmed account', { trust: CONFIRMED }, false],
    ['not for an account with another role', { roles: ['agent', 'supervisor'] }, false],
  ],
);

interface Given {
  readonly issuers?: readonly string[];
  readonly typed?: (code: string) => string;
  readonly afterMs?: number;
  readonly agent?: object;
  readonly issuer?: object;
}

const WRONG = ['PANEL_WRONG_CONFIRMATION_CODE', false, 'confirmationSlipUsed refused'];
const DONE = [undefined, true, 'confirmationSlipUsed done'];

cases(
  'the code of the first confirmation slip',
  async ({ issuers = ['wu'], typed = String, afterMs = 0, agent, issuer }: Given) => {
    const { identity, clock, accounts, audited, site } = open();
    const codes: string[] = [];
    for (const by of issuers) codes.push(await issueConfirmationSlip(identity, site.agent, by));
    clock.jumpWall(afterMs);
    Object.assign(accounts[1]!, issuer);
    const code = await findErrorCode(() =>
      redeemSlip(identity, { ...site.agent, ...agent }, typed(codes[0] ?? '')),
    );
    return [code, isConfirmed(site.agent), audited.find((line) => line.includes('Used'))];
  },
  [
    ['confirms the account for seven days', { afterMs: 7 * DAY_MS - 1 }, DONE],
    ['expires then', { afterMs: 7 * DAY_MS }, WRONG],
    [
      'has twelve characters, however they are typed',
      { typed: (code) => /^\w{12}$/.exec(code.replaceAll('-', '').toLowerCase())?.[0] ?? '' },
      DONE,
    ],
    ['must be whole', { typed: (code) => code.slice(0, -1) }, WRONG],
    ['must not be empty', { typed: () => '' }, WRONG],
    ["ends with its issuer's next slip", { issuers: ['wu', 'wu'] }, WRONG],
    ['works in no other account', { agent: { accountId: 'other' } }, WRONG],
    ['ends with a change of departments', { agent: { departments: ['icu'] } }, WRONG],
    ['ends with a reset', { agent: { reset: { wallMs: 1 } } }, WRONG],
    ['ends if its issuer is disabled', { issuer: { isDisabled: true } }, WRONG],
  ],
);

cases(
  'a slip that has not been entered',
  async (by: string) => {
    const { identity, site, audited } = open();
    await issueConfirmationSlip(identity, site.agent, by);
    return [
      [listSlipIssuers, listVoters].map((list) => list(identity, site.agent).map(({ name }) => name)),
      audited,
    ];
  },
  [
    [
      'is listed and audited, and is no vote',
      'wu',
      [[['wu'], ['importer']], ['confirmationSlipIssued done']],
    ],
  ],
);
