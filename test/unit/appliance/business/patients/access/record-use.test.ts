import { recordUse, type Use } from '#appliance/business/patients/access/record-use.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { readLines } from '#test/support/store/test-tables.js';

const USE: Use = {
  action: 'selfServiceUsed',
  subject: 'call-1',
  patientRef: 'wang',
  request: 'reports',
  proof: 'verified',
};

async function record(t: TestContext, ...changes: readonly Partial<Use>[]): Promise<readonly string[]> {
  const context = await openTableContext(t, ['audit_inbox']);
  const keys = { hash: (...parts: string[]) => parts.join('/') };
  for (const change of changes) await recordUse(context, keys as never, { ...USE, ...change });
  return readLines(context.port, 'SELECT * FROM audit_inbox');
}

cases('a second use of a record', async (change: Partial<Use>, t) => (await record(t, {}, change)).length, [
  ['adds no entry if it repeats the request', {}, 1],
  ['has its own entry in another contact', { subject: 'call-2' }, 2],
  ['has its own entry on another occasion', { occasion: 'again' }, 2],
  ['has its own entry for another patient', { patientRef: 'li' }, 2],
  ['has its own entry for another request', { request: 'appointments' }, 2],
  ['has its own entry with another proof', { proof: 'matched' }, 2],
]);

spec('the entry about a use', (it) => {
  it('names the patient, the request, the proof and the key of a sign-in', async (t) => {
    const [line = ''] = await record(t, { signInKey: 'app' });
    assert.match(line, /selfServiceUsed.*call-1.*done/);
    assert.match(
      line,
      '{"patient":"wang","patientRequest":"reports","accessProof":"verified","signInKey":"app"}',
    );
  });
});
