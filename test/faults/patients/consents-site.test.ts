/** A signed consent form on a lab site, through the loss of both nodes and at the promoted DR site. */
import { enableDemoConsents } from '#ops/tooling/lab/chat/demo-consents.js';
import { LabChat } from '#ops/tooling/lab/chat/lab-chat.js';
import { seedDemo } from '#ops/tooling/lab/demo/lab-demo.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import type { ConsentRow } from '#web-admin/features/patients/consents/schemas.js';
import { clock, isEverythingInSync, makeTestBox, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { ConsentPatient, SIGNING_LINK } from '#test/support/business/consent-patient.js';
import { PanelClient } from '#test/support/panel/panel-client.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ hasPublicListener: true, hasDemoLogin: true, site: RELAXED_TIMERS });
const SLOW = { deadlineMs: 60_000, intervalMs: 1000 };

spec('consent forms in the lab', { deadlineMs: 150_000 }, (it, before) => {
  const his = new LabHis(box, clock);
  const readTexts = async (): Promise<string[]> => (await his.ask('smsReceived')).map(({ text }) => text);
  const untilFiled = (count: number): Promise<unknown> =>
    waitFor(
      'the HIS has the document',
      async () => (await his.ask('received')).filter(({ type }) => type === 'MDM^T02').length === count,
      SLOW,
    );
  let id = '';
  let pdf = '';

  before({ deadlineMs: 180_000 }, async (t) => {
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), SLOW);
    const chat = new LabChat(box, clock);
    t.defer(() => Promise.all([chat.stop(), his.stop()]));
    await his.start();
    await his.connectSms();
    const url = await chat.start();
    await enableDemoConsents(box, url);
    await seedDemo(box, ['consentTemplates', 'consents']);

    const panel = await PanelClient.logInDemo(box, 'a', 'clinician');
    const search = async (body: object) =>
      JSON.parse(await panel.post('consents/search', body)) as ConsentRow[];
    await waitFor('the demo forms exist', async () => (await search({})).length === 2, SLOW);
    const link = await waitFor(
      'a link arrives',
      async () => SIGNING_LINK.exec((await readTexts()).join('\n'))?.[0] ?? notYet('no SMS'),
      SLOW,
    );
    const patient = new ConsentPatient(url, link, readTexts);
    await patient.sign();
    id = (await search({ state: 'signed' }))[0]!.id;
    await panel.post(`consents/${id}/countersign`, {});
    await untilFiled(1);
    ({ pdf } = await box.runService('a', 'readSignedPdf', { id, kind: 'consent' }));
    await waitFor('every node has the signed form', () => isEverythingInSync(box), SLOW);
  });

  it('has the PDF at the partner and at the promoted DR site, which signs the withdrawal', async () => {
    const readAt = async (node: string): Promise<string> =>
      (await box.runService(node, 'readSignedPdf', { id, kind: 'consent' })).pdf;
    await box.kill('a');
    assert.ok((await readAt('b')) === pdf);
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
    const withdrawal = { id, kind: 'withdrawn', staff: { accountId: 'test', name: 'test' } } as const;
    await waitFor(
      'the withdrawal is recorded',
      () => box.requestBusiness('d', 'changeConsent', withdrawal),
      SLOW,
    );
    assert.ok((await readAt('d')) === pdf);
    await waitFor(
      'the withdrawal is signed',
      () => box.runService('d', 'readSignedPdf', { id, kind: 'withdrawal' }),
      SLOW,
    );
  });
});
