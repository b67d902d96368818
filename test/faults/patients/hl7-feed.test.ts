/** The HL7 feed on a lab site: through the firewall, to both service addresses, and during a node failure. */
import { encodeText } from '#appliance/business/base/hl7/charset.js';
import { frame } from '#appliance/business/base/hl7/mllp-frames.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { queryStore } from '#test/support/box/store-query.js';
import {
  clock,
  isEverythingInSync,
  makeTestBox,
  RELAXED_TIMERS,
  SERVICE_ADDRESSES,
  type SiteNodeId,
} from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ site: RELAXED_TIMERS });
const his = new LabHis(box, clock);
const SLOW = { deadlineMs: 60_000, intervalMs: 500 };
const PATIENTS = 300;

function message(event: string, ...segments: readonly string[]): Buffer {
  const header = `MSH|^~\\&|TEST||||||ADT^${event}|${event}|P|2.5`;
  return frame(encodeText([header, ...segments].join('\r'), 'gb18030'));
}

/** Sends bytes on one connection, and returns MSA-1 of each reply. */
async function send(from: string, node: SiteNodeId, ...frames: readonly Buffer[]): Promise<string> {
  const script = `echo "$0" | base64 -d | socat -t 20 - TCP:${SERVICE_ADDRESSES[node]}:2575 || true`;
  const replies = await box.runIn(
    from,
    ['sh', '-c', script, Buffer.concat(frames).toString('base64')],
    30_000,
  );
  return [...replies.matchAll(/MSA\|(\w+)/g)].map(([, code]) => code).join();
}

async function namesOf(node: SiteNodeId, number: string): Promise<string> {
  const { cards } = await box.requestBusiness(node, 'patientCards', { number, refresh: false });
  return cards.map(({ patient }) => patient.name).join();
}

async function countPatients(): Promise<number> {
  const [row] = await queryStore(box, 'SELECT COUNT(*) FROM his_patients', 'b');
  return Number(row?.[0]);
}

spec('the HL7 feed', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 150_000 }, async (t) => {
    t.defer(() => box.stop());
    t.defer(() => his.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), SLOW);
    await his.start();
    await his.ask('feed', { patients: 1 });
  });

  it('applies a message once, whichever node receives it, and only from an allowed source', async () => {
    const first = message('A04', 'PID|1||T1||葉^珅||||||||13700000001');
    const second = message('A08', 'PID|1||T1||葉^弢');
    assert.is(await send('trunk', 'a', first), '');
    assert.is(await send('his', 'a', frame(Buffer.from('garbage')), first, second), 'AR,AA,AA');
    await waitFor(
      'node b acknowledges the duplicate',
      async () => (await send('his', 'b', first)) === 'AA',
      SLOW,
    );
    assert.is(await send('his', 'b', message('A28', 'PID|1||T2||李^静||||||||13700000002')), 'AA');
    await waitFor('node b has the last patient', async () => (await namesOf('b', '13700000002')) === '李静');
    assert.is(await namesOf('b', '13700000001'), '葉弢');

    assert.is(await send('his', 'b', message('A40', 'PID|1||T1', 'MRG|T2')), 'AA');
    await waitFor('the duplicate record is gone', async () => (await namesOf('a', '13700000002')) !== '李静');
  });

  it('loses no acknowledged message when the receiving node fails', async () => {
    await his.untilIndexed();
    const before = await countPatients();
    let isDone = false;
    const feeding = his
      .ask('register', { from: 100, count: PATIENTS, connections: 1 })
      .then(() => (isDone = true));
    await waitFor('the feed has begun', async () => (await countPatients()) > before);
    assert.not(isDone, 'the feed is still running');
    await box.kill('a');
    await feeding;
    await his.untilIndexed();
    assert.is(await countPatients(), before + PATIENTS);
    const { family, given, phones } = demoPatient(99 + PATIENTS);
    await waitFor('node b finds the last patient', async () => {
      const names = await namesOf('b', phones[0] ?? '');
      return names === family + given || notYet(names);
    });
  });
});
