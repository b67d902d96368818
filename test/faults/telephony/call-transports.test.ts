/** Tests calls of phones that signal over TCP and TLS, including across a node failure. */
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import { clock, isEverythingInSync, makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const COMPLAINTS = '01065129315';
const UNKNOWN_NUMBER = '77777';
const PATIENT = '13800138000';

spec('phones over TCP and TLS', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  let tcp: Phone;
  /** This phone also uses SRTP. */
  let tls: Phone;
  let calls = 0;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    tcp = await lab.plugIn('8005', { protocol: 'tcp' });
    tls = await lab.plugIn('8012', {
      protocol: 'tls',
      isSecure: true,
      firstSequence: 65_400,
      server: { address: SERVICE_ADDRESSES.a, port: 5061 },
    });
    await lab.logIn(tcp, '1005');
    await lab.logIn(tls, '1012');
  });

  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];
  const party = (phone: Phone, id: string): Party => [lab.phones, phone.extension, id, phone.hz];

  async function talkTo(phone: Phone, dialled: string): Promise<{ patient: string; seat: string }> {
    const patient = await lab.trunk.call('carrier', dialled, PATIENT);
    calls += 1;
    const { extension } = phone;
    const { id: seat } = await lab.until(lab.phones, extension, undefined, rings, `${extension} rings`);
    await lab.phones.command({ do: 'answer', call: seat });
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
    return { patient, seat };
  }

  it('can answer, hold and hang up calls', async (t) => {
    t.defer(() => lab.reset([tcp, tls]));
    for (const [phone, dialled] of [[tcp, MAIN] as const, [tls, COMPLAINTS] as const]) {
      const { patient, seat } = await talkTo(phone, dialled);
      assert.is(await lab.phones.command({ do: 'hold', call: seat, isHolding: true }), 200);
      await lab.hears(lab.trunk, 'carrier', patient, 'music');
      assert.is(await lab.phones.command({ do: 'hold', call: seat, isHolding: false }), 200);
      await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
      await lab.phones.command({ do: 'hangUp', call: seat });
      await lab.until(lab.trunk, 'carrier', patient, isOver, 'the call ends for the patient');
    }
  });

  it('can call each other', async (t) => {
    t.defer(() => lab.reset([tcp, tls]));
    const id = await lab.phones.call(tls.extension, tcp.extension);
    calls += 1;
    const there = await lab.until(lab.phones, tcp.extension, undefined, rings, 'the colleague rings');
    await lab.phones.command({ do: 'answer', call: there.id });
    await lab.waitForTwoWayAudio(party(tls, id), party(tcp, there.id));
    await lab.phones.command({ do: 'hangUp', call: id });
    await lab.until(lab.phones, tcp.extension, there.id, isOver, 'the call ends for the colleague');
  });

  it('keep their calls when their node fails, and either side can hang up', async () => {
    const one = await talkTo(tcp, MAIN);
    const other = await talkTo(tls, COMPLAINTS);
    await box.kill('a');
    await lab.waitForTwoWayAudio(carrier(one.patient), party(tcp, one.seat));
    await lab.waitForTwoWayAudio(carrier(other.patient), party(tls, other.seat));
    await lab.trunk.command({ do: 'hangUp', call: one.patient });
    await lab.until(lab.phones, tcp.extension, one.seat, isOver, 'the call ends at the phone');
    await lab.phones.command({ do: 'hangUp', call: other.seat });
    await lab.until(lab.trunk, 'carrier', other.patient, isOver, 'the call ends for the patient');
  });

  it('can receive and place calls after the takeover', async () => {
    await lab.reset([tcp, tls], 'b');
    const { patient, seat } = await talkTo(tcp, MAIN);
    await lab.phones.command({ do: 'hangUp', call: seat });
    await lab.until(lab.trunk, 'carrier', patient, isOver, 'the call ends for the patient');
    assert.is(await lab.dialCode(tls, '*13'), 200);
  });

  it('leave one closed CDR for every call', async () => {
    await lab.waitUntilIdle('b');
    const rows = await lab.closedRecords('', calls, 'b');
    for (const [caller, reason] of rows) assert.is(reason, 'completed', String(caller));
  });

  it('get a response from the partner to a request sent just as their node stalls', async () => {
    const phones = [tcp, tls];
    for (const extension of ['8006', '8007', '8008', '8009', '8010', '8011'])
      phones.push(await lab.plugIn(extension, { protocol: 'tcp' }, 'b'));
    await box.powerOn('a');
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 20_000 });
    const thawed = box.freeze('b', 9000);
    // Each phone sends its INVITE once. The stalled node's kernel acknowledges the data, but no process reads it before
    // the partner takes the addresses.
    const asked: (readonly [extension: string, id: string])[] = [];
    for (const { extension } of phones) {
      asked.push([extension, await lab.phones.call(extension, UNKNOWN_NUMBER, undefined, { rtpEvery: 0 })]);
      await clock.sleep(20);
    }
    for (const [extension, id] of asked)
      assert.is(
        (await lab.until(lab.phones, extension, id, isOver, 'the INVITE gets a final response')).status,
        404,
      );
    await thawed;
  });
});
