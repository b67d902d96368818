/** The check at the moment of sending, for SMS, automated calls and call lists, on a test store. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { listMessages, setOptOut } from '#appliance/business/channels/sms/index.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { SmsPurpose } from '#cluster/schema/sms-states.js';
import { CampaignScene, HOUR_MS } from '#test/support/business/campaign-scene.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { inboundOn, openHl7Adapter, TIME_ZONE } from '#test/support/his/hl7-peer.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { notYet, waitFor } from '#test/support/wait.js';

const numberOf = (index: number): string => String(13_911_110_000 + index);
const receivedBy = ({ centre }: CampaignScene): string[] =>
  centre
    .smsReceived()
    .map(({ to }) => to)
    .toSorted();
const die = (scene: CampaignScene, id: string, isDeceased = true) =>
  scene.feed({ kind: 'patient', patient: { id, isDeceased } });

function queue(scene: CampaignScene, purpose: SmsPurpose, ...indexes: number[]) {
  const values = [{ name: 'text', value: purpose }];
  const messages = indexes.map((index) => ({ key: `${purpose} ${index}`, number: numberOf(index), values }));
  return scene.site.a.panel('queueSms', { purpose, validMs: HOUR_MS, messages });
}

/** Returns the last digit, the purpose and the outcome of each outgoing message. */
function readOutcomes(scene: CampaignScene): Promise<readonly string[]> {
  const probe = async () => {
    await scene.tick();
    const entries = (await listMessages(scene.site.a.admin)).filter(({ purpose }) => purpose !== null);
    if (entries.some(({ state }) => ['waiting', 'sending', 'sent'].includes(state))) return notYet(entries);
    return entries
      .map((one) => [one.number.at(-1), one.purpose, one.problem ?? one.state].join(' '))
      .toSorted();
  };
  return waitFor('every message has ended', probe, { intervalMs: 100 });
}

let store: StorePort;

spec('the check before a contact', { deadlineMs: 40_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('reminds only the living patient after an A08 with PID-29 and PID-30', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const port = await findFreePortRange(1);
    const [sink] = scene.site.his.sinks;
    await openHl7Adapter(t, { inbound: inboundOn(port) }).listen(sink!);
    const socket = connect(port, '127.0.0.1');
    t.defer(() => void socket.destroy());
    const at = (hours: number): string =>
      new Timestamps(TIME_ZONE).format(scene.nowWallMs + hours * HOUR_MS).slice(0, 14);
    const messages = [1, 2].flatMap((n) => [
      ['ADT^A04', `PID|1||P${n}||测^${n === 1 ? '甲' : '乙'}||||||||${numberOf(n)}`],
      ['SIU^S12', `SCH||A-P${n}${'|'.repeat(23)}Booked`, `TQ1|||||||${at(23)}`, `PID|||P${n}`, 'AIL|1||CARD'],
    ]);
    messages.push(['ADT^A08', `PID|1||P1||测^甲${'|'.repeat(24)}${at(-2)}|Y`]);
    for (const [index, [type = '', ...segments]] of messages.entries()) {
      const header = `MSH|^~\\&|HIS|DEMO|||${at(index / 60 - 1)}||${type}|M${index}|P|2.5||||||UNICODE UTF-8`;
      socket.write(`\v${[header, ...segments].join('\r')}\r\x1c\r`);
      assert.match(String(await once(socket, 'data')), 'MSA|AA');
    }
    await scene.site.indexMessages();
    await scene.until(await scene.start({}), { delivered: 1, 'cancelled deceased': 1 });
    assert.equal(receivedBy(scene), [numberOf(2)]);
  });

  it('honours opt-outs as people write them, and still sends a code', async (t) => {
    const scene = await CampaignScene.open(t, store);
    for (const [index, text] of ['TD 谢谢', '退訂', '我要退订', '不要退订', '退订，我已经搬家了'].entries())
      await scene.centre.smsReply({ from: numberOf(index), text });
    await scene.untilTrue('the replies are read', async () => {
      return (
        (await store.query(["SELECT 1 FROM sms_messages WHERE claim = 'inbox'"], 'weak', 5000)).length === 5
      );
    });
    await queue(scene, 'reminder', 0, 1, 2, 3, 4);
    await queue(scene, 'code', 0);
    assert.equal(await readOutcomes(scene), [
      '0 code delivered',
      '0 reminder optedOut',
      '1 reminder optedOut',
      '2 reminder optedOut',
      '3 reminder delivered',
      '4 reminder optedOut',
    ]);
    assert.is((await store.query(['SELECT 1 FROM conversations'], 'weak', 5000)).length, 2);
  });

  it('stops waiting messages after a death, but not those to a relative with the same number', async (t) => {
    const scene = await CampaignScene.open(t, store);
    await scene.centre.setSmsMode({ mode: 'down' });
    for (const index of [1, 2, 3, 4]) await scene.book(index, 0);
    await scene.book(5, 0, 'booked', { name: '李弢', phones: [numberOf(2)] });
    const id = await scene.start({ kind: 'list', smsText: '{name}请复诊' }, [
      `${numberOf(2)},王 珅`,
      `${numberOf(2)},李弢`,
    ]);
    await scene.until(id, { queued: 2 });
    await queue(scene, 'survey', 1, 2, 3, 4);
    await queue(scene, 'reply', 1);
    for (const patientId of ['P1', 'P2', 'P3', 'P4']) await die(scene, patientId);
    await die(scene, 'P3', false);
    await scene.feed({ kind: 'merge', patientId: 'P9', mergedId: 'P4' });
    await scene.centre.setSmsMode({ mode: 'up' });
    assert.equal(await readOutcomes(scene), [
      '1 reply delivered',
      '1 survey deceased',
      '2 reminder deceased',
      '2 reminder delivered',
      '2 survey delivered',
      '3 survey delivered',
      '4 survey deceased',
    ]);
    assert.not.match(JSON.stringify(scene.centre.smsReceived()), '珅');
    await scene.until(id, { delivered: 1, 'cancelled deceased': 1 });
  });

  it('stops automated calls that are already queued, and tells an agent who has taken the patient', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const { a } = scene.site;
    const startWallMs = scene.nowWallMs + 5 * HOUR_MS;
    for (const index of [1, 2, 3, 4]) await scene.book(index, startWallMs + index);
    const [calls, list] = [
      await scene.start({ channels: ['call'] }),
      await scene.start({ channels: ['agent'] }),
    ];
    await scene.until(calls, { queued: 4 });
    await scene.until(list, { waiting: 4 });
    const take = async () => (await a.panel('takeCallTask', { id: list, agent: 'li' })).task!;
    const task = { id: (await take()).id, agent: 'li' };
    await die(scene, 'P1');
    await setOptOut(a.admin, { number: numberOf(2), isOptedOut: true, by: 'test' });
    await scene.book(3, startWallMs, 'cancelled');

    const claimed = await scene.dialer('claimOutboundCalls', { lines: 9, bulkLines: 9 });
    assert.equal(
      claimed.calls.map(({ number }) => number),
      [`+86${numberOf(4)}`],
    );
    await assertRejects(a.panel('dialCallTask', task), /must not be called/);
    assert.is((await a.panel('callLists', { agent: 'li' })).task?.bar, 'deceased');
    await a.panel('finishCallTask', task);
    assert.is((await take()).number, `+86${numberOf(4)}`);
    for (const id of [calls, list])
      await scene.until(id, {
        queued: 1,
        'cancelled deceased': 1,
        'cancelled doNotContact': 1,
        'cancelled appointmentChanged': 1,
      });
  });

  it('sends only codes while the check cannot be made', async (t) => {
    let isBroken = true;
    const scene = await CampaignScene.open(t, {
      execute: (...request) => store.execute(...request),
      query: (statement, ...rest) =>
        isBroken && statement[0].includes('is_deceased')
          ? Promise.reject(new Error('broken'))
          : store.query(statement, ...rest),
    });
    await queue(scene, 'notice', 1);
    await queue(scene, 'code', 2);
    await waitFor('the notice waits again', async () => {
      await scene.tick();
      const entries = await listMessages(scene.site.a.admin, { state: 'waiting' });
      return receivedBy(scene).length > 0 && entries[0]?.problem === 'the recipient could not be checked';
    });
    assert.equal(receivedBy(scene), [numberOf(2)]);
    isBroken = false;
    scene.skip(60_000);
    assert.equal(await readOutcomes(scene), ['1 notice delivered', '2 code delivered']);
  });
});
