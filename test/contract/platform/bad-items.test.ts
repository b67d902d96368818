/** Messages that kill a real business process, which is restarted as systemd would. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { readChatSettings, saveChatSettings } from '#appliance/business/channels/chat/index.js';
import { conversationIdOf } from '#appliance/business/channels/chat/patient-chats.js';
import { readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { callRpc } from '#cluster/base/local-rpc.js';
import { DataKey } from '#cluster/store/data-key.js';
import { DEMO_CHARSET, DemoFeed } from '#ops/tooling/lab/his/demo-feed.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { archiveOutput } from '#test/support/daemon-logs.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { hl7, pid } from '#test/support/his/hl7-text.js';
import { phoneOf, readAppliedNumbers } from '#test/support/his/numbered-feed.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { query } from '#test/support/store/sample-rows.js';
import { waitFor } from '#test/support/wait.js';

const PROGRAM = fileURLToPath(new URL('../../support/business/fragile-node-main.js', import.meta.url));
const FAULTS = new URL('../../support/business/fragile-readers-main.js', import.meta.url).href;
const HOST = '127.0.0.1';
const SLOW = { deadlineMs: 120_000, intervalMs: 200 };
const EMERGENCY = '我爸胸痛，喘不上气';

async function open(t: TestContext) {
  const { client: store, port } = await startRqlited(t);
  const [folder, keyText] = [makeFolder(t), createDataKeyFile()];
  await writeFile(`${folder}/data.key`, keyText);
  const dataKey = DataKey.parse(keyText);
  await resetStore(store);
  // It only configures and reads.
  const observer = new BusinessNode(t, store, () => Promise.resolve({}), dataKey);
  observer.isServing = false;
  const hl7Port = await findFreePortRange(1);
  const counts = { deaths: 0 };
  let child: ChildProcess | undefined;
  const restart = (): void => {
    counts.deaths += 1;
    start();
  };
  const start = (): void => {
    child = archiveOutput(
      spawn(process.execPath, ['--import', FAULTS, PROGRAM, String(port), String(hl7Port), folder]),
      'business',
    ).on('exit', restart);
  };
  t.defer(async () => {
    if (child?.off('exit', restart).kill('SIGKILL') === true) await once(child, 'exit');
  });
  const count = async (from: string): Promise<number> => (await query(store, `SELECT 1 FROM ${from}`)).length;
  /** Fails as soon as the process has died too often. An item explains two deaths at each of two stages. */
  const until = async (what: string, probe: () => Promise<boolean>, deathsMax = 4): Promise<void> => {
    await waitFor(what, async () => counts.deaths > deathsMax || probe(), SLOW);
    assert.ok(counts.deaths <= deathsMax, 'the item keeps killing the process');
  };
  return { hl7Port, store, dataKey, folder, observer, counts, start, count, until };
}

spec('an item that kills its process', { deadlineMs: 240_000 }, (it) => {
  it('is listed for a person if it is an SMS, and the emergency behind it is served', async (t) => {
    const { store, dataKey, observer, counts, start, count, until } = await open(t);
    const centre = new DemoSmsCentre();
    t.defer(() => centre.close());
    const gateway = {
      kind: 'smpp',
      host: HOST,
      port: await centre.listen(HOST, 0),
      ...DEMO_SMS_LOGIN,
    } as const;
    const { settings, version } = await readSmsSettings(observer.admin);
    await saveSmsSettings(observer.admin, {
      settings: { ...settings, isEnabled: true, gateway },
      version,
      by: 'test',
    });
    for (const [index, text] of ['deadly', 'faulty', EMERGENCY].entries())
      await centre.smsReply({ from: phoneOf(index), text });
    const damaged =
      "INSERT INTO sms_messages (id, number_hash, state, created_wall_ms, sealed) VALUES ('x', '', 'received', ?, 'x')";
    await store.execute([[damaged, Date.now()]], 10_000);
    start();
    // SMPP gives a reply no ID, so one that was stored but not acknowledged before a death is stored again.
    const areAllHandled = async (): Promise<boolean> =>
      centre.hasDeliveredAll &&
      (await count("sms_messages WHERE state = 'received' AND claim IS NULL")) === 0;
    await until('all are handled', areAllHandled, 8);

    const listed = await query(
      store,
      "SELECT phone, text FROM emergencies WHERE reason = 'unreadable' AND outcome IS NULL",
    );
    const shown = listed.map(({ phone, text }) =>
      typeof text !== 'string'
        ? ''
        : `${dataKey.decrypt('emergencies.phone', String(phone))} ${dataKey.decrypt('emergencies.text', text)}`,
    );
    assert.equal([...new Set(shown)].toSorted(), ['', `+86${phoneOf(0)} deadly`, `+86${phoneOf(1)} faulty`]);
    assert.is(await count("conversations WHERE state = 'queued' AND emergency_wall_ms"), 1);
    const copies = shown.filter((entry) => entry.endsWith('deadly')).length;
    assert.ok(counts.deaths <= 2 + 2 * copies, 'only another copy explains more deaths');
    assert.ok(counts.deaths >= 3, 'it has killed both the receiver and the inbox');
  });

  it("is queued as an emergency if it is a chat message, and the patient's next one is served", async (t) => {
    const { folder, observer, counts, start, count, until } = await open(t);
    const { settings, version } = await readChatSettings(observer.admin);
    const enabled = { ...settings, isEnabled: true, publicUrl: 'https://chat.hospital.example' };
    await saveChatSettings(observer.admin, { settings: enabled, version, by: 'test' });
    start();
    for (const word of ['deadly', 'faulty']) {
      const token = word.padEnd(32, '0');
      // The widget repeats a message until it is answered, and only then sends the next.
      for (const text of [word, 'hello']) {
        const params = { token, id: text, text, language: 'en', mayOpen: true };
        await until('the message is answered', () =>
          callRpc({
            path: `${folder}/public.sock`,
            method: 'chatSend',
            params,
            clock: observer.clock,
            deadlineMs: 30_000,
          }).then(
            () => true,
            () => false,
          ),
        );
      }
      const id = conversationIdOf(token);
      assert.is(
        await count(`conversations WHERE id = '${id}' AND state = 'queued' AND emergency_wall_ms`),
        1,
      );
      assert.is(
        await count(`conversation_messages WHERE conversation_id = '${id}' AND sender = 'patient'`),
        2,
      );
    }
    assert.is(counts.deaths, 2);
  });

  it("goes to the review list if it is an HL7 message, and the patient's others keep their order", async (t) => {
    const { store, dataKey, observer, counts, start, count, until, hl7Port } = await open(t);
    const config = {
      kind: 'hl7',
      id: 'his',
      name: 'HIS',
      charset: DEMO_CHARSET,
      inbound: { isTls: false, sources: [HOST] },
    };
    await observer.panel('putInterface', { config, by: 'test' });
    const stopping = new AbortController();
    const feed = new DemoFeed([{ host: HOST, port: hl7Port }], observer.clock, stopping.signal);
    t.defer(() => {
      stopping.abort();
      feed.disconnect();
    });
    start();
    const codes: string[] = [];
    const phones = [0, 1, 2, 666, 4, 5].map(phoneOf);
    const sendAll = async (): Promise<void> => {
      for (const [minute, phone] of phones.entries()) {
        const update = hl7(
          minute,
          'ADT^A08',
          pid('N', '赵^东', { 7: minute === 0 ? 'deadly' : '', 13: phone }),
        );
        codes.push((await feed.send(update.replace(`|M${minute}|`, `|N${minute}|`))).code);
      }
    };
    sendAll().catch(() => undefined);
    await until(
      'all are handled',
      async () => codes.length === phones.length && (await count('his_queue')) === 0,
    );

    assert.is(codes.join(), 'AE,AA,AA,AA,AA,AA');
    assert.equal([await readAppliedNumbers(store, dataKey), counts.deaths], [[1, 2, 4, 5], 4]);
    const { entries } = await observer.panel('reviews');
    assert.equal(
      entries.map(({ reason }) => reason),
      ['unapplied', 'unapplied'],
    );
    // A replay on a process without the fault does not undo the later messages.
    observer.isServing = true;
    await observer.tick();
    await observer.panel('resolveReview', { id: entries[1]!.id, action: 'replay' });
    const { cards } = await observer.panel('patientCards', { identifier: 'N', refresh: false });
    assert.equal(cards[0]?.patient.phones, [phoneOf(5)]);
  });
});
