/**
 * The address of a call in which one party encrypts goes to the other node, by plan and without: nobody misses anything, also
 * when packets have been counted past the end of their numbers and the phone cannot be reached.
 */
import { exampleSite } from '../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../firmware-config/load/parse-site.js';
import { relayDatabaseOf } from '../../firmware-config/derive/site-nodes.js';
import type { CallReport } from '../../ops/softphone/ua-call.js';
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '../support/box/call-lab.js';
import {
  askRedis,
  clock,
  isEverythingInSync,
  makeTestBox,
  SERVICE_ADDRESSES,
  type SiteNodeId,
} from '../support/box/test-box.js';
import { parseExampleCalls } from '../support/example-calls.js';
import { assert, spec } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';

const COMPLAINTS = '01065129315';
/** 136 packets before the numbers begin anew. */
const FIRST_SEQUENCE = 65_400;
const PACKETS_MIN = 300;
/** A packet each 800 ms. */
const SELDOM = 40;
const SITE = parseSite(exampleSite());
const { telephony, routing } = parseExampleCalls(SITE, true);
const seats = telephony.seats.map((one) =>
  one.extension === '8006' ? { ...one, media: 'srtp' as const } : one,
);
const { box } = makeTestBox({ calls: { routing, telephony: { ...telephony, seats } } });
/** How many calls the relay of the partner would go on counting rightly. */
const COUNT_COPIED = `
local copied = 0
for _, key in ipairs(redis.call('KEYS', '*')) do
  if string.find(redis.call('GET', key), '"ssrc_table":', 1, true) then copied = copied + 1 end
end
return copied`;

spec('a call that one party encrypts', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let phone: Phone;
  let tcp: Phone;
  let sealed: Phone;
  const ids = { patient: '', seat: '' };

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ firstSequence: FIRST_SEQUENCE });
    phone = await lab.plugIn('8012', {
      protocol: 'tls',
      isSecure: true,
      firstSequence: FIRST_SEQUENCE,
      // With a choice of codecs each relay sends under a name of its own, whose numbers say nothing of a loss.
      codecs: ['PCMA'],
      server: { address: SERVICE_ADDRESSES.a, port: 5061 },
    });
    await lab.logIn(phone, '1012');
    tcp = await lab.plugIn('8005', { protocol: 'tcp' });
    sealed = await lab.plugIn('8006', { isSecure: true, firstSequence: FIRST_SEQUENCE, codecs: ['PCMA'] });
  });

  const patient = (): Party => [lab.trunk, 'carrier', ids.patient, CARRIER_HZ];
  const seat = (): Party => [lab.phones, phone.extension, ids.seat, phone.hz];

  const look = (): Promise<readonly CallReport[]> =>
    Promise.all(
      [patient(), seat()].map(([farm, agent, id]) =>
        lab.until(farm, agent, id, ({ audio }) => audio.received > PACKETS_MIN, `${agent} has heard enough`),
      ),
    );

  /** So that whoever has it next goes on as its partner did. */
  const isCopied = (from: SiteNodeId, to: SiteNodeId): Promise<unknown> =>
    waitFor(`the relay of ${to} knows how far the call is`, async () => {
      const database = String(relayDatabaseOf(SITE, from));
      const copied = await askRedis(box, to, 6380, '-n', database, 'EVAL', COUNT_COPIED, '0');
      return Number(copied) === 1 || notYet(copied);
    });

  const missed = (calls: readonly CallReport[]): readonly object[] =>
    calls.map(({ audio: { lost, duplicates, refused, sources } }) => ({
      lost,
      duplicates,
      refused,
      sources,
    }));

  it('talks', async () => {
    ids.patient = await lab.trunk.call('carrier', COMPLAINTS, '13800137301');
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings');
    ids.seat = id;
    await lab.phones.order({ do: 'answer', call: id });
    await lab.talk(patient(), seat());
  });

  it('loses no packet while its address moves there and back', async () => {
    const before = missed(await look());
    await isCopied('a', 'b');
    await box.move('a', 'a');
    await lab.talk(patient(), seat());
    await isCopied('b', 'a');
    await box.move('a', 'b');
    await lab.talk(patient(), seat());
    assert.equal(missed(await look()), before);
  });

  it('is heard again at the other node when numbers have leapt since the copy was made', async () => {
    for (const [from, to, parties, numbers] of [
      ['a', 'b', [patient()], 80_000],
      ['b', 'a', [patient(), seat()], 65_536],
    ] as const) {
      await isCopied(from, to);
      for (const [farm, , call] of parties) await farm.order({ do: 'skip', call, numbers });
      await lab.talk(patient(), seat());
      await box.move('a', from);
      await lab.talk(patient(), seat());
    }
  });

  it('goes on when the cable of a node that lives is pulled, before anybody can reach the phone', async (t) => {
    await isCopied('a', 'b');
    const before = await look();
    const isBack = new Set<string>();
    // Both have just spoken: by themselves they would notice after ten seconds (ops/softphone/sip-wire.ts).
    for (const { extension } of [phone, tcp]) await lab.phones.register(extension);
    // The partner hears each second who is connected (cluster/ownership/stranded-connections.ts).
    await clock.sleep(1500);
    t.defer(
      lab.phones.onEvent(({ event, agent }) => {
        if (event === 'registered') isBack.add(agent);
      }),
    );
    await box.unplug('a');
    await lab.talk(patient(), seat());
    const refused = (calls: readonly CallReport[]): readonly number[] =>
      calls.map(({ audio }) => audio.refused);
    assert.equal(refused(await look()), refused(before), 'nothing came that could not be decrypted');
    await waitFor('the phones have connected anew', () => isBack.size === 2 || notYet([...isBack]));
  });

  it('ends for the phone when the patient hangs up: it can be reached again', async () => {
    await lab.trunk.order({ do: 'hangUp', call: ids.patient });
    await lab.until(lab.phones, phone.extension, ids.seat, isOver, 'the phone hears that it is over');
    await box.plug('a');
    await box.returnHome();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
  });

  it('that both encrypt, and the relay with a key of its own for who was greeted, outlives the relay', async () => {
    const { extension, hz } = sealed;
    assert.is(await lab.dialCode(phone, '*13'), 200);
    const id = await lab.phones.call(extension, COMPLAINTS);
    const there = await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings');
    await lab.hears(lab.phones, extension, id, 'music');
    await lab.phones.order({ do: 'answer', call: there.id });
    const parties: readonly [Party, Party] = [
      [lab.phones, extension, id, hz],
      [lab.phones, phone.extension, there.id, phone.hz],
    ];
    await lab.talk(...parties);
    for (const [farm, agent, call] of parties)
      await lab.until(
        farm,
        agent,
        call,
        ({ audio }) => audio.received > PACKETS_MIN,
        'its numbers begin anew',
      );
    await box.killService('a', 'rtpengine');
    await lab.talk(...parties);
    await lab.phones.order({ do: 'hangUp', call: id });
    await lab.until(lab.phones, phone.extension, there.id, isOver, 'the seat hears that it is over');
  });

  it('has one record, closed, wherever it was', async () => {
    assert.equal(await lab.closedRecords('', 2, 'b'), [
      ['13800137301', 'completed'],
      ['seat-8006', 'completed'],
    ]);
  });

  it('that was handed on after its numbers had begun anew is heard by the colleague at the other node', async () => {
    assert.is(await lab.dialCode(phone, '*13'), 200);
    ids.patient = await lab.trunk.call('carrier', COMPLAINTS, '13800137302');
    ids.seat = (await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings')).id;
    await lab.phones.order({ do: 'answer', call: ids.seat });
    await look();
    // The relay has counted one turn for her, and begins with none for the colleague.
    assert.is(await lab.phones.order({ do: 'refer', call: ids.seat, to: sealed.extension }), 202);
    const { id } = await lab.until(lab.phones, sealed.extension, undefined, rings, 'the colleague rings');
    await lab.phones.order({ do: 'answer', call: id });
    const hasTalked = ({ audio }: CallReport): boolean => audio.received > PACKETS_MIN;
    await lab.until(lab.phones, sealed.extension, id, hasTalked, 'the colleague has heard enough');
    await isCopied('a', 'b');
    await box.move('a', 'a');
    await lab.talk(patient(), [lab.phones, sealed.extension, id, sealed.hz]);
    assert.is((await lab.phones.report(id)).audio.refused, 0, 'nothing came that could not be decrypted');
    await lab.trunk.order({ do: 'hangUp', call: ids.patient });
    await box.returnHome();
  });

  it('is heard again when the first packet of who has leapt comes some time after his node has died', async () => {
    assert.is(await lab.dialCode(phone, '*13'), 200);
    ids.patient = await lab.trunk.call('carrier', COMPLAINTS, '13800137303', { rtpEvery: SELDOM });
    ids.seat = (await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings')).id;
    await lab.phones.order({ do: 'answer', call: ids.seat });
    const sends = async (packets: number): Promise<void> => {
      const { sent } = (await lab.trunk.report(ids.patient)).audio;
      await lab.until(
        lab.trunk,
        'carrier',
        ids.patient,
        ({ audio }) => audio.sent >= sent + packets,
        'he sends',
      );
    };
    await isCopied('a', 'b');
    // The relay writes once more when it is sure where he sends from.
    await sends(2);
    await lab.trunk.order({ do: 'skip', call: ids.patient, numbers: 40_000 });
    await sends(3);
    await box.kill('a');
    await lab.talk(patient(), seat());
  });
});
