/**
 * Tests SRTP calls across planned moves and failovers. No audio may be lost, even after a sequence number rollover or
 * while the phone is unreachable.
 */
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { relayDatabaseOf } from '#firmware-config/derive/site-nodes.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import {
  runRedisCommand,
  clock,
  isEverythingInSync,
  makeTestBox,
  SERVICE_ADDRESSES,
  type SiteNodeId,
} from '#test/support/box/test-box.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const COMPLAINTS = '01065129315';
/** 136 packets before the sequence number wraps. */
const FIRST_SEQUENCE = 65_400;
const PACKETS_MIN = 300;
/** One packet every 800 ms. */
const SELDOM = 40;
const SITE = parseSite(exampleSite());
const { telephony, routing } = parseExampleCalls(SITE, true);
const seats = telephony.seats.map((one) =>
  one.extension === '8006' ? { ...one, media: 'srtp' as const } : one,
);
const { box } = makeTestBox({ calls: { routing, telephony: { ...telephony, seats } } });
/** Lua script that counts the replicated sessions that include SRTP counters (`ssrc_table`). */
const COUNT_COPIED = `
local copied = 0
for _, key in ipairs(redis.call('KEYS', '*')) do
  if string.find(redis.call('GET', key), '"ssrc_table":', 1, true) then copied = copied + 1 end
end
return copied`;

spec('an SRTP call', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let phone: Phone;
  let tcp: Phone;
  let secure: Phone;
  const ids = { patient: '', seat: '' };

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ firstSequence: FIRST_SEQUENCE });
    phone = await lab.plugIn('8012', {
      protocol: 'tls',
      isSecure: true,
      firstSequence: FIRST_SEQUENCE,
      // With a choice of codecs each rtpengine sends under its own SSRC, whose sequence numbers do not reveal loss.
      codecs: ['PCMA'],
      server: { address: SERVICE_ADDRESSES.a, port: 5061 },
    });
    await lab.logIn(phone, '1012');
    tcp = await lab.plugIn('8005', { protocol: 'tcp' });
    secure = await lab.plugIn('8006', { isSecure: true, firstSequence: FIRST_SEQUENCE, codecs: ['PCMA'] });
  });

  const patient = (): Party => [lab.trunk, 'carrier', ids.patient, CARRIER_HZ];
  const seat = (): Party => [lab.phones, phone.extension, ids.seat, phone.hz];

  const getReports = (): Promise<readonly CallReport[]> =>
    Promise.all(
      [patient(), seat()].map(([farm, agent, id]) =>
        lab.until(
          farm,
          agent,
          id,
          ({ audio }) => audio.received > PACKETS_MIN,
          `${agent} has received enough packets`,
        ),
      ),
    );

  /** Waits until the SRTP counters have been replicated, so that the next owner can continue the streams. */
  const waitForReplication = (from: SiteNodeId, to: SiteNodeId): Promise<unknown> =>
    waitFor(`${to} has a replica of the SRTP counters`, async () => {
      const database = String(relayDatabaseOf(SITE, from));
      const copied = await runRedisCommand(box, to, 6380, '-n', database, 'EVAL', COUNT_COPIED, '0');
      return Number(copied) === 1 || notYet(copied);
    });

  const missed = (calls: readonly CallReport[]): readonly object[] =>
    calls.map(({ audio: { lost, duplicates, refused, sources } }) => ({
      lost,
      duplicates,
      refused,
      sources,
    }));

  it('connects with two-way audio', async () => {
    ids.patient = await lab.trunk.call('carrier', COMPLAINTS, '13800137301');
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings');
    ids.seat = id;
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(patient(), seat());
  });

  it('loses no packet during a planned move and failback', async () => {
    const before = missed(await getReports());
    await waitForReplication('a', 'b');
    await box.move('a', 'a');
    await lab.waitForTwoWayAudio(patient(), seat());
    await waitForReplication('b', 'a');
    await box.move('a', 'b');
    await lab.waitForTwoWayAudio(patient(), seat());
    assert.equal(missed(await getReports()), before);
  });

  it('recovers on the other node when sequence numbers have jumped since the last replication', async () => {
    for (const [from, to, parties, numbers] of [
      ['a', 'b', [patient()], 80_000],
      ['b', 'a', [patient(), seat()], 65_536],
    ] as const) {
      await waitForReplication(from, to);
      for (const [farm, , call] of parties) await farm.command({ do: 'skip', call, numbers });
      await lab.waitForTwoWayAudio(patient(), seat());
      await box.move('a', from);
      await lab.waitForTwoWayAudio(patient(), seat());
    }
  });

  it("continues when its node's cable is pulled, before the phone has reconnected", async (t) => {
    await waitForReplication('a', 'b');
    const before = await getReports();
    const isBack = new Set<string>();
    // Re-register both phones now, so that they would not notice the failure on their own for ten seconds
    // (ops/softphone/sip-wire.ts).
    for (const { extension } of [phone, tcp]) await lab.phones.register(extension);
    // The partner learns of connected clients once per second (cluster/ownership/stranded-connections.ts).
    await clock.sleep(1500);
    t.defer(
      lab.phones.onEvent(({ event, agent }) => {
        if (event === 'registered') isBack.add(agent);
      }),
    );
    await box.unplug('a');
    await lab.waitForTwoWayAudio(patient(), seat());
    const refused = (calls: readonly CallReport[]): readonly number[] =>
      calls.map(({ audio }) => audio.refused);
    assert.equal(refused(await getReports()), refused(before), 'every packet could be decrypted');
    await waitFor('the phones have reconnected', () => isBack.size === 2 || notYet([...isBack]));
  });

  it('ends at the reconnected phone when the patient hangs up', async () => {
    await lab.trunk.command({ do: 'hangUp', call: ids.patient });
    await lab.until(lab.phones, phone.extension, ids.seat, isOver, 'the call ends at the phone');
    await box.plug('a');
    await box.failBackAll();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
  });

  it('survives an rtpengine restart when both parties use SRTP and the greeted caller has a key generated by rtpengine', async () => {
    const { extension, hz } = secure;
    assert.is(await lab.dialCode(phone, '*13'), 200);
    const id = await lab.phones.call(extension, COMPLAINTS);
    const there = await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings');
    await lab.hears(lab.phones, extension, id, 'music');
    await lab.phones.command({ do: 'answer', call: there.id });
    const parties: readonly [Party, Party] = [
      [lab.phones, extension, id, hz],
      [lab.phones, phone.extension, there.id, phone.hz],
    ];
    await lab.waitForTwoWayAudio(...parties);
    for (const [farm, agent, call] of parties)
      await lab.until(
        farm,
        agent,
        call,
        ({ audio }) => audio.received > PACKETS_MIN,
        'the sequence numbers have wrapped',
      );
    await box.killService('a', 'rtpengine');
    await lab.waitForTwoWayAudio(...parties);
    await lab.phones.command({ do: 'hangUp', call: id });
    await lab.until(lab.phones, phone.extension, there.id, isOver, 'the call ends at the seat');
  });

  it('has one closed CDR, regardless of which nodes handled it', async () => {
    assert.equal(await lab.closedRecords('', 2, 'b'), [
      ['13800137301', 'completed'],
      ['seat-8006', 'completed'],
    ]);
  });

  it('keeps its audio in a planned move after being transferred following a sequence number rollover', async () => {
    assert.is(await lab.dialCode(phone, '*13'), 200);
    ids.patient = await lab.trunk.call('carrier', COMPLAINTS, '13800137302');
    ids.seat = (await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings')).id;
    await lab.phones.command({ do: 'answer', call: ids.seat });
    await getReports();
    // rtpengine's rollover counter is 1 for the first agent and starts at 0 for the colleague.
    assert.is(await lab.phones.command({ do: 'refer', call: ids.seat, to: secure.extension }), 202);
    const { id } = await lab.until(lab.phones, secure.extension, undefined, rings, 'the colleague rings');
    await lab.phones.command({ do: 'answer', call: id });
    const hasTalked = ({ audio }: CallReport): boolean => audio.received > PACKETS_MIN;
    await lab.until(lab.phones, secure.extension, id, hasTalked, 'the colleague has received enough packets');
    await waitForReplication('a', 'b');
    await box.move('a', 'a');
    await lab.waitForTwoWayAudio(patient(), [lab.phones, secure.extension, id, secure.hz]);
    assert.is((await lab.phones.report(id)).audio.refused, 0, 'every packet could be decrypted');
    await lab.trunk.command({ do: 'hangUp', call: ids.patient });
    await box.failBackAll();
  });

  it('recovers when sequence numbers have jumped and the next packet arrives well after the node failure', async () => {
    assert.is(await lab.dialCode(phone, '*13'), 200);
    ids.patient = await lab.trunk.call('carrier', COMPLAINTS, '13800137303', { rtpEvery: SELDOM });
    ids.seat = (await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings')).id;
    await lab.phones.command({ do: 'answer', call: ids.seat });
    const sends = async (packets: number): Promise<void> => {
      const { sent } = (await lab.trunk.report(ids.patient)).audio;
      await lab.until(
        lab.trunk,
        'carrier',
        ids.patient,
        ({ audio }) => audio.sent >= sent + packets,
        'the caller sends RTP',
      );
    };
    await waitForReplication('a', 'b');
    // rtpengine saves the session once more when it has confirmed the sender's address.
    await sends(2);
    await lab.trunk.command({ do: 'skip', call: ids.patient, numbers: 40_000 });
    await sends(3);
    await box.kill('a');
    await lab.waitForTwoWayAudio(patient(), seat());
  });
});
