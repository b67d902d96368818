/** Validates every kind of response of the partner API with HL7's reference validator. */
import { validateFhir } from '#test/support/interop/fhir-peers.js';
import { startSharingSite } from '#test/support/sharing/sharing-site.js';
import { assert, spec } from '#test/support/spec.js';

/** The data of patient 2 is stale, which adds a warning to the bundle. Patient 3 has not consented. */
const REQUESTS = {
  metadata: 200,
  'Patient?identifier=P0000001': 200,
  'Patient/ref.1': 200,
  'Appointment?patient=ref.1': 200,
  'Appointment?patient=ref.2': 200,
  'DiagnosticReport?patient=ref.1': 200,
  'MedicationStatement?patient=ref.1': 200,
  'DocumentReference?patient=ref.1': 200,
  'DocumentReference?patient=ref.2': 200,
  'Patient/ref.3': 403,
  Patient: 400,
  Observation: 404,
};

spec('the partner API and HAPI FHIR', { deadlineMs: 240_000 }, (it) => {
  it('returns valid FHIR R4 resources', async (t) => {
    const site = await startSharingSite(t);
    await site.addPartner();
    const id = await site.agree();
    await site.consent(id, 2);
    await site.addRecording('call-1', 1);
    await site.grant('call-1', `sharing ${await site.consent(id, 1)}`);
    const texts: string[] = [];
    for (const [path, expected] of Object.entries(REQUESTS)) {
      const { status, text } = await site.read(id, path);
      assert.is(status, expected, path);
      texts.push(text);
    }
    const [control, ...errors] = await validateFhir(t, ['{"resourceType":"Appointment"}', ...texts]);
    assert.ok(control, 'the validator rejects an invalid resource');
    assert.equal(
      errors,
      texts.map(() => ''),
    );
  });
});
