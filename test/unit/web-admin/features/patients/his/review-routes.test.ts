import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import { reviewRoutes } from '#web-admin/features/patients/his/review-routes.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';

const ACCOUNTS = [
  { accountId: 'approver', trust: CONFIRMED },
  { accountId: 'clerk', trust: CONFIRMED },
  { accountId: 'created', trust: { ...CONFIRMED, sponsorIds: ['approver'] } },
];

cases(
  "a file's held change",
  async ({ loadedBy = 'clerk', version = 'v1' }: { loadedBy?: string; version?: string }) => {
    const steps: string[] = [];
    const business = async (method: string, params: { action?: string; version?: string }) => {
      if (method === 'fileChanges') return { records: [{ id: 'h', version: 'v1', loadedBy, changes: [] }] };
      steps.push(`${params.action} ${params.version}`);
      return { patientRefs: ['p'] };
    };
    const cache = {
      nameOf: String,
      findAccount: (id: string) => ACCOUNTS.find(({ accountId }) => accountId === id),
    };
    const input = {
      context: { business },
      identity: { options: { cache }, audit: () => true },
      account: ACCOUNTS[0],
      params: { id: 'h' },
      body: { version },
      audit: (action: string) => steps.push(action),
    } as never;
    const shown: unknown = await reviewRoutes['GET /api/his/file-changes'].handle(input);
    const code = await findErrorCode(() =>
      reviewRoutes['POST /api/his/file-changes/:id/approve'].handle(input),
    );
    return [(shown as object[]).length > 0 ? 'shown' : 'hidden', ...steps, code].filter(Boolean).join(', ');
  },
  [
    ['is for a second person', {}, 'shown, hisFileChangesViewed, approve v1, hisFileChangeApproved'],
    ['is approved only as it was listed', { version: 'v0' }, 'shown, hisFileChangesViewed, PANEL_NOT_FOUND'],
    ['is not for the person who has loaded it', { loadedBy: 'approver' }, 'hidden, PANEL_APPROVAL_REFUSED'],
    ['is not for anyone if that person is unknown', { loadedBy: '' }, 'hidden, PANEL_APPROVAL_REFUSED'],
    ["is not for the creator of that person's account", { loadedBy: 'created' }, 'hidden, PANEL_SPONSOR'],
  ],
);
