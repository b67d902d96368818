/** The partner API on a lab site: the packet filter, the real patient index, a node failure and the promoted DR site. */
import type { AgreementView } from '#appliance/business/governance/sharing/schemas.js';
import { seedDemo } from '#ops/tooling/lab/demo/lab-demo.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import {
  clock,
  makeTestBox,
  NODE_ADDRESSES,
  RELAXED_TIMERS,
  SERVICE_ADDRESSES,
} from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { concludeAgreement } from '#test/support/sharing/lab-agreement.js';
import { TestPartner } from '#test/support/sharing/test-partner.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SLOW = { deadlineMs: 60_000, intervalMs: 700 };
const OFFICER = 'complianceOfficer';

spec('data sharing on a lab site', { deadlineMs: 150_000 }, (it, before) => {
  const { box } = makeTestBox({ site: RELAXED_TIMERS, hasDemoLogin: true });
  const his = new LabHis(box, clock);
  const urls = ['a', 'b', 'd'].map((id) => `https://${NODE_ADDRESSES[id]!}:8445`).join(' ');
  let partner: TestPartner;
  let staff: RecordingClient;
  let agreementId: string;
  let withdrawnId: string;

  const read = (address = '', patientId = 'P0000001', type = 'Appointment') =>
    partner.curl(`https://${address}:8445/fhir/${agreementId}/${type}?patient.identifier=${patientId}`);
  const until = (expected: string, ...request: Parameters<typeof read>) =>
    waitFor(
      `${request.join(' ')} answers ${expected}`,
      async () => {
        const answer = await read(...request);
        return answer.summary === expected ? answer : notYet(answer);
      },
      SLOW,
    );

  before({ deadlineMs: 200_000 }, async (t) => {
    t.defer(() => box.stop());
    t.defer(() => his.stop());
    await box.start();
    await his.start();
    await his.ask('feed', { patients: 4 });
    partner = await TestPartner.create(t);
    staff = await waitFor(
      'the panel answers',
      () => RecordingClient.logIn(box, SERVICE_ADDRESSES.a).catch(() => undefined),
      SLOW,
    );
    const post = <T>(path: string, body: object): Promise<T> => staff.call(OFFICER, path, body);
    agreementId = await concludeAgreement(box, staff, partner);
    const path = `sharing/agreements/${agreementId}`;
    for (const identifier of ['P0000001', 'P0000002'])
      ({ consentId: withdrawnId } = await post<{ consentId: string }>(`${path}/consents`, {
        identifier,
        method: 'paper',
        reference: 'test',
      }));
  });

  it('serves on both nodes but not at the standby, and applies a withdrawal at once', async () => {
    await until('200', SERVICE_ADDRESSES.a);
    assert.match(
      (await until('200', SERVICE_ADDRESSES.b, 'P0000002', 'DiagnosticReport')).text,
      '"conclusion"',
    );
    await until('503', NODE_ADDRESSES['d']);
    await staff.call(OFFICER, `sharing/consents/${withdrawnId}/withdraw`, {});
    assert.is((await read(SERVICE_ADDRESSES.b, 'P0000002')).summary, '403 consent');
    const { code, output } = await partner.witness(urls);
    assert.is(code, 0, output);
  });

  it("adds the demo data beside the site's own", async () => {
    await seedDemo(box, ['sharing']);
    const { agreements } = await staff.call<{ agreements: AgreementView[] }>(OFFICER, 'sharing');
    assert.equal(agreements.map(({ state }) => state).sort(), ['active', 'active', 'unsigned']);
    const readReport = async () =>
      JSON.stringify(await staff.call(OFFICER, 'access-report', { identifier: 'P0000001' }));
    await waitFor(
      'the report names the demo partner',
      async () => (await readReport()).includes('Demo health centre'),
      SLOW,
    );
  });

  it('continues after a node has failed, and at the promoted DR site', async () => {
    await box.kill('a');
    await until('200', SERVICE_ADDRESSES.a);
    await box.kill('b');
    await waitFor(
      'the promotion is accepted',
      () => box.requestNode('d', 'promote', { promotionId: 'test', isOverride: false }),
      SLOW,
    );
    await waitFor(
      'the store is ready',
      async () => (await box.requestNode('d', 'drStatus')).own.isStoreReady,
      SLOW,
    );
    await box.requestNode('d', 'advanceDr', { phase: 'serving' });
    await until('200', NODE_ADDRESSES['d']);
    assert.is((await read(NODE_ADDRESSES['d'], 'P0000002')).summary, '403 consent');
  });
});
