import { CallPatients } from '#appliance/business/patients/access/call-patients.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';

const CALL = {
  account: { accountId: 'li' },
  callId: 'c',
  number: '138',
  isAnswered: true,
  chosenBy: 'patient',
  isFromPatient: true,
};

cases(
  'a search for the caller',
  async ({ refs, isStale }: { refs: readonly string[]; isStale: boolean }, t) => {
    const business = async (_method: string, { isSearch }: { isSearch?: boolean }) => ({
      cards: isSearch === true ? refs.map((ref) => ({ ref })) : [],
      isStale,
    });
    const context = { ...(await openTableContext(t, ['call_patients'])), business, audit: () => true };
    const patients = new CallPatients(context as never);
    const results: boolean[] = [];
    const code = await findErrorCode(async () => results.push(await patients.search(CALL as never, 'P1')));
    return code ?? results[0];
  },
  [
    ['finds the patient', { refs: ['p'], isStale: false }, true],
    ['finds an indexed patient while the HIS is down', { refs: ['p'], isStale: true }, true],
    ['says that there is none', { refs: [], isStale: false }, false],
    ['does not say so while the HIS is down', { refs: [], isStale: true }, 'HIS_UNAVAILABLE'],
  ],
);
