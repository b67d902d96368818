/**
 * Tests trunks: registration of each service address with a carrier before and after a node failure, trunk selection
 * when lines run out, and external routing of unanswered emergency calls.
 */
import { chmod, writeFile } from 'node:fs/promises';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { CarrierRegistration } from '#ops/softphone/carrier-registrar.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { CallLab, CARRIER_HZ, isOver, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox, type TestBox } from '#test/support/box/test-box.js';
import { parseExampleCalls, plainTelephony } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const USER = '861065129000';
const PASSWORD = 'of the carrier';
const CONTACTS = ['10.77.0.11', '10.77.0.12'].map((address) => `sip:${USER}@${address}:5060`);

interface Trunk {
  readonly trunkId: string;
  readonly registrations: readonly {
    readonly homeNodeId: string;
    readonly isRegistered: boolean;
    readonly lastStatus: number;
  }[];
}

const PATIENT = '13800138000';
const BACKUP_HZ = 850;
/** One of these lines is reserved for emergency calls. */
const LINES = 3;
/**
 * Before the node failure: one call to a Contact, two queued, one outbound and two emergencies. After it: one call to
 * each Contact.
 */
const CALLS = { before: 6, after: 2 };

/**
 * The example hospital, modified: the main carrier requires a password and has few lines, the backup expects numbers in
 * national format, and emergency calls escalate quickly.
 */
function configs(passwordFile: string) {
  const site = parseSite(exampleSite());
  const { routing } = parseExampleCalls(site, true);
  const telephony = plainTelephony() as { readonly trunks: readonly object[] };
  const [main, backup] = telephony.trunks;
  const trunks = [
    { ...main, kind: 'registering', user: USER, passwordFile, callsMax: LINES },
    { ...backup, numberFormat: 'national', emergencyExternalNumber: '999' },
  ];
  const dispatch = { emergencyRingAllAfterMs: 1000, emergencyExternalAfterMs: 2000 };
  const emergencyExternal = { trunkIds: ['backup'], number: '120' };
  const changed = { ...telephony, trunks, dispatch, emergencyExternal, testCallsEverySeconds: 0 };
  return { routing, telephony: parseTelephony(changed, { routing, site }) };
}

spec('trunks', { deadlineMs: 90_000 }, (it, before) => {
  let test: TestBox;
  let lab: CallLab;
  let seat: Phone;

  before(async (t) => {
    const folder = makeFolder(t);
    await chmod(folder, 0o755);
    await writeFile(`${folder}/carrier.password`, `${PASSWORD}\n`, { mode: 0o644 });
    test = makeTestBox({ calls: configs(`${folder}/carrier.password`) });
    const { box } = test;
    lab = await CallLab.start(t, box);
    // The carrier grants a shorter lifetime than requested, so the registration is refreshed every ten seconds.
    await lab.openCarrier({ subscriber: { username: USER, password: PASSWORD, expiresSeconds: 20 } });
    seat = await lab.plugIn('8005');
    await lab.logIn(seat, '1005');
  });

  const registrations = (): Promise<readonly CarrierRegistration[]> =>
    lab.trunk.command({ do: 'registrations', agent: 'carrier' }) as Promise<readonly CarrierRegistration[]>;
  const areRegistered = (node: 'a' | 'b', homeNodeIds: readonly string[]): Promise<unknown> =>
    waitFor(
      `${node} has registered ${homeNodeIds.join(' and ')}`,
      async () => {
        const trunks = await lab.request<readonly Trunk[]>(node, 'trunks');
        const main = trunks.find(({ trunkId }) => trunkId === 'main')?.registrations ?? [];
        const done = main.filter(({ isRegistered }) => isRegistered).map(({ homeNodeId }) => homeNodeId);
        return done.join() === homeNodeIds.join() || notYet(main);
      },
      { deadlineMs: 15_000 },
    );

  /** Calls one of the registered Contacts from the carrier, with the dialled number in the To header. */
  async function callContact(contact: string): Promise<void> {
    const request = { agent: 'carrier', to: contact, dialled: '01065129000', from: PATIENT };
    const id = (await lab.trunk.command({ do: 'call', ...request })) as string;
    const { id: there, caller } = await lab.until(lab.phones, '8005', undefined, rings, 'the seat rings');
    assert.is(caller, PATIENT);
    await lab.phones.command({ do: 'answer', call: there });
    await lab.waitForTwoWayAudio(
      [lab.trunk, 'carrier', id, CARRIER_HZ],
      [lab.phones, '8005', there, seat.hz],
    );
    await lab.trunk.command({ do: 'hangUp', call: id });
    await lab.until(lab.phones, '8005', there, ({ progress }) => progress === 'over', 'the seat is free');
    await lab.dialCode(seat, '*13');
  }

  it('register each service address from that address and receive calls on it', async () => {
    await areRegistered('a', ['a']);
    await areRegistered('b', ['b']);
    const all = await registrations();
    assert.equal([...new Set(all.map(({ contact }) => contact))].sort(), CONTACTS);
    for (const { contact, from } of all)
      assert.ok(contact.includes(from.address), `${contact} from ${from.address}`);
    await callContact(CONTACTS[0] ?? '');
  });

  it('refresh a registration in time with the same Call-ID and a higher CSeq', async () => {
    // On a busy machine the carrier answers late and the request is retransmitted (RFC 3261 17.1.2); count it once.
    const ofA = async (): Promise<readonly CarrierRegistration[]> => [
      ...new Map(
        (await registrations())
          .filter(({ contact }) => contact === CONTACTS[0])
          .map((one) => [`${one.sipCallId} ${one.cseq}`, one]),
      ).values(),
    ];
    await waitFor('a has registered again', async () => (await ofA()).length > 1, { deadlineMs: 15_000 });
    const [first, second] = await ofA();
    assert.is(first?.sipCallId, second?.sipCallId);
    assert.ok(Number.parseInt(second?.cseq ?? '', 10) > Number.parseInt(first?.cseq ?? '', 10));
  });

  it('reserve lines for emergencies and reject other calls or send them over the backup', async () => {
    await lab.openCarrier({ agent: 'backup', port: 5070, hz: BACKUP_HZ });
    await lab.dialCode(seat, '*14');
    const callIn = (dialled: string): Promise<string> => lab.trunk.call('carrier', dialled, PATIENT);
    for (let line = 1; line < LINES; line += 1)
      await lab.hears(lab.trunk, 'carrier', await callIn('01065129000'), 'music');
    const { status } = await lab.until(
      ...([lab.trunk, 'carrier', await callIn('01065129000'), isOver, 'one more is refused'] as const),
    );
    assert.is(status, 503);
    const external = await lab.phones.call('8005', '01088880000');
    const there = await lab.until(lab.trunk, 'backup', undefined, rings, 'the backup trunk rings');
    assert.equal([there.dialled, there.caller], ['01088880000', '01065129000']);
    await lab.phones.command({ do: 'hangUp', call: external });
    const urgent = await callIn('01065129120');
    const isRinging = ({ progress }: CallReport): boolean => progress === 'ringing';
    await lab.until(lab.trunk, 'carrier', urgent, isRinging, 'an emergency call is accepted');
    await lab.reset([seat]);
  });

  it("carry an unanswered emergency call to the trunk's own emergency number", async () => {
    const urgentSeat = await lab.plugIn('8001');
    await lab.logIn(urgentSeat, '1001');
    const patient = await lab.trunk.call('carrier', '01065129120', PATIENT);
    for (const extension of ['8001', '8005'])
      await lab.until(lab.phones, extension, undefined, rings, `${extension} rings`);
    const external = await lab.until(lab.trunk, 'backup', undefined, rings, 'the external line rings');
    assert.equal([external.dialled, external.caller], ['999', PATIENT]);
    await lab.trunk.command({ do: 'answer', call: external.id });
    await lab.waitForTwoWayAudio(
      [lab.trunk, 'carrier', patient, CARRIER_HZ],
      [lab.trunk, 'backup', external.id, BACKUP_HZ],
    );
    for (const extension of ['8001', '8005'])
      await lab.until(lab.phones, extension, undefined, isOver, `${extension} stops ringing`);
    await lab.reset([seat, urgentSeat]);
    await lab.dialCode(urgentSeat, '*12');
  });

  it('are registered by the partner after a node failure and receive calls on both addresses', async () => {
    // Wait for the CDRs first: those that a node has not written when it fails arrive only when it returns.
    await lab.closedRecords('', CALLS.before, 'a');
    await test.box.kill('a');
    await areRegistered('b', ['a', 'b']);
    for (const contact of CONTACTS) await callContact(contact);
  });

  it('leave one closed CDR for every inbound and outbound call', async () => {
    const rows = await lab.closedRecords('', CALLS.before + CALLS.after, 'b');
    assert.is(rows.filter(([caller]) => caller === 'seat-8005').length, 1);
  });
});
