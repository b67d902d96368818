import { callPatientsOf } from '#appliance/business/patients/access/index.js';
import { recordRoutes } from '#web-admin/features/patients/screen-pop/record-routes.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';
import { AGENT, CALL, createContactParts } from './example-contact.js';

/** Ordinarily, the caller is on the line and has entered the patient's code, and the agent has no grant. */
interface Given {
  readonly request?: 'pending' | 'approved';
  readonly hasStandingGrant?: true;
  readonly isVerified?: false;
  readonly isSearched?: true;
  /** The agent's break-glass accesses that await a review. */
  readonly unreviewed?: number;
  readonly breakGlass?: true;
}

function open({ request, hasStandingGrant, isVerified, isSearched, unreviewed = 0 }: Given) {
  const base = createContactParts();
  const untilWallMs = base.clock.wallMs() + 1000;
  const steps: string[] = [];
  const own = {
    requestedBy: 'li',
    details: { patient: 'p' },
    decidedWallMs: null,
    expiresWallMs: untilWallMs,
  };
  const approvals: object[] = request
    ? [{ ...own, kind: 'patientRecord', approvalId: 'asked', state: request }]
    : [];
  const earlier = Array.from({ length: unreviewed }, (_, index) => ({
    json: JSON.stringify({ ...own, kind: 'patientRecordBreakGlass', approvalId: String(index) }),
  }));
  const card = { ref: 'p', mergedRefs: [], isVerified: isVerified ?? true };
  const context = {
    store: { readLatest: async () => [] },
    business: async () => ({}),
    audit: (...entry: [string, string, string, string, { grantId?: string }]) =>
      steps.push(`${entry[1]} ${entry[3]} ${entry[4].grantId ?? ''}`.trim()),
  };
  callPatientsOf(context as never).find = async () => ({ selected: card }) as never;
  const identity = {
    audit: (...entry: string[]) => steps.push(`${entry[1]} ${entry[3]}`),
    options: {
      nextId: () => 'new',
      journal: { approval: ({ kind, state }: Record<string, string>) => steps.push(`${kind} ${state}`) },
      cache: { approvals, findAccount: () => AGENT, nameOf: String, merge: () => true },
    },
  };
  const grant = {
    grant_id: 'standing',
    role: 'agent',
    access: 'recordByCode',
    revoked_wall_ms: null,
    expires_wall_ms: untilWallMs,
  };
  const seals = { listKnown: () => (hasStandingGrant ? [grant] : []), readWithHistory: async () => earlier };
  const parts = {
    ...base,
    context,
    identity,
    seals,
    vaults: { all: [] },
    credentials: async () => ({ ca: '' }),
  };
  const patients = {
    get: async () => ({
      call: { ...CALL, isCallerOnLine: true },
      card,
      chosenBy: isSearched ? 'agent' : 'patient',
    }),
  };
  const params = { callId: 'c', patientRef: 'p', reportRef: 'r' };
  const audit = (action: string) => steps.push(action);
  return { steps, input: { parts, identity, patients, account: AGENT, params, audit } };
}

const REFUSED = 'patientReportOpened refused, PATIENT_NO_GRANT';

cases(
  'opening a report',
  async (given: Given) => {
    const { steps, input } = open(given);
    const route = recordRoutes['GET /api/calls/:callId/patients/:patientRef/reports/:reportRef'];
    const code = await findErrorCode(() => route.handle(input as never));
    return [...steps, code].filter(Boolean).join(', ');
  },
  [
    ['needs a grant', {}, REFUSED],
    ['needs more than a request', { request: 'pending' }, REFUSED.replace(',', ' asked,')],
    ['names an approved request', { request: 'approved' }, 'patientReportOpened done asked'],
    ['names a standing grant', { hasStandingGrant: true }, 'patientReportOpened done standing'],
    [
      'prefers the request',
      { request: 'approved', hasStandingGrant: true },
      'patientReportOpened done asked',
    ],
    [
      'needs a standing grant that covers this caller',
      { hasStandingGrant: true, isVerified: false },
      REFUSED,
    ],
  ],
);

const REQUESTED = 'patientRecord pending, patientAccessRequested';
const BROKEN = 'patientRecordBreakGlass approved, breakGlassUsed';

cases(
  'asking for a medical record',
  async (given: Given) => {
    const { steps, input } = open(given);
    const body = { purpose: 'urgentCare', breakGlass: given.breakGlass };
    const route = recordRoutes['POST /api/calls/:callId/patients/:patientRef/access'];
    const code = await findErrorCode(() => route.handle({ ...input, body } as never));
    return [...steps, code].filter(Boolean).join(', ');
  },
  [
    ['waits for a second person', {}, REQUESTED],
    ['is not repeated', { request: 'pending' }, ''],
    ['is possible for a searched patient, and at the limit', { isSearched: true, unreviewed: 3 }, REQUESTED],
    ['breaks glass at once', { breakGlass: true, unreviewed: 2 }, BROKEN],
    ['breaks glass while a request waits', { breakGlass: true, request: 'pending' }, BROKEN],
    ['breaks none under a grant', { breakGlass: true, request: 'approved' }, ''],
    [
      'breaks none after three without a review',
      { breakGlass: true, unreviewed: 3 },
      'breakGlassUsed refused, PANEL_BREAK_GLASS_LIMIT',
    ],
    [
      'breaks none for a patient who was only searched',
      { breakGlass: true, isSearched: true },
      'patientDenied refused, PATIENT_ONLY_SEARCHED',
    ],
  ],
);
