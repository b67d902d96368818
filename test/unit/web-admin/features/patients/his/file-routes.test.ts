import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import { fileRoutes } from '#web-admin/features/patients/his/file-routes.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';

const APPROVER = { accountId: 'approver', roles: ['dutyManager'], trust: CONFIRMED, founderCodes: [] };
const OTHERS = [
  { accountId: 'clerk', trust: CONFIRMED },
  { accountId: 'created', trust: { ...CONFIRMED, sponsorIds: ['approver'] } },
];

cases(
  'a waiting file',
  async ({ loadedBy = 'clerk', isSetUp = false }: { loadedBy?: string; isSetUp?: boolean }) => {
    const steps: string[] = [];
    const accounts = isSetUp ? [APPROVER] : [APPROVER, ...OTHERS];
    const cache = {
      accounts,
      nameOf: String,
      findAccount: (id: string) => accounts.find(({ accountId }) => accountId === id),
    };
    const input = {
      commands: { ask: async () => ({ files: [{ id: 'f', state: 'waiting', loadedBy, approverName: '' }] }) },
      context: {
        business: async (method: string, { withDoubts }: { withDoubts?: boolean }) => {
          if (withDoubts !== false) steps.push(method);
          return {};
        },
      },
      identity: { options: { cache }, audit: () => true },
      account: APPROVER,
      params: { id: 'f' },
      query: {},
      body: { version: 'v' },
      audit: (action: string) => steps.push(action),
    } as never;
    await fileRoutes['GET /api/his/files/:id/problems'].handle(input);
    await findErrorCode(() => fileRoutes['GET /api/his/files/:id/preview'].handle(input));
    const code = await findErrorCode(() => fileRoutes['POST /api/his/files/:id/approve'].handle(input));
    return [...steps, code].filter(Boolean).join(', ');
  },
  [
    ['is for a second person', {}, 'fileProblems, filePreview, approveFile, hisFileChangeApproved'],
    ['is not for the person who has loaded it', { loadedBy: 'approver' }, 'PANEL_APPROVAL_REFUSED'],
    [
      'is not even if that is the sole founder',
      { loadedBy: 'approver', isSetUp: true },
      'PANEL_APPROVAL_REFUSED',
    ],
    ["is not for the creator of that person's account", { loadedBy: 'created' }, 'PANEL_SPONSOR'],
  ],
);
