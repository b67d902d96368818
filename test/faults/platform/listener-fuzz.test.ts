/**
 * Fuzzes every listener over real sockets on loopback. Each test sends mutated bytes and mutated values, and then checks
 * that a valid request is still served. An uncaught exception or rejection fails the test that is running.
 */
import { randomUUID } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { HospitalFolder } from '#appliance/survey-service/hospital-folder.js';
import { createSurveyServer } from '#appliance/survey-service/survey-server.js';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import { KEY_VAULT_CONTRACT } from '#cluster/contracts/key-vault.js';
import { MllpConnection } from '#appliance/business/base/hl7/mllp-client.js';
import { frame } from '#appliance/business/base/hl7/mllp-frames.js';
import { encodeParts } from '#appliance/business/base/smpp/smpp-text.js';
import { listMessages } from '#appliance/business/channels/sms/index.js';
import { saveConsentSettings } from '#appliance/business/patients/consents/index.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { createAnswerKeys, hashToken } from '#cluster/rules/surveys/answers.js';
import { STANDARD_SURVEY } from '#appliance/business/channels/programmes/model/inherited-surveys.js';
import { configErrors } from '#cluster/schema/errors.js';
import { ChatClient } from '#ops/tooling/lab/chat/chat-client.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { openChatScene } from '#test/support/business/chat-scene.js';
import { catchSms, CODE, SIGNING_LINK } from '#test/support/business/consent-patient.js';
import { exampleConsent } from '#test/support/business/example-consent.js';
import { NUMBER } from '#test/support/business/his-scene.js';
import { SmsScene } from '#test/support/business/sms-scene.js';

import { mutated, mutatedValue } from '#test/support/fuzz/mutate.js';
import { HOST, httpSample, post, sendMutations, tally, type Target } from '#test/support/fuzz/send.js';
import { pduOf } from '#test/support/fuzz/smpp-centre.js';
import { isFault, openWholePanel } from '#test/support/fuzz/whole-panel.js';
import { inboundOn } from '#test/support/his/hl7-peer.js';
import { connector } from '#test/support/loopback-connector.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { startSharingSite } from '#test/support/sharing/sharing-site.js';
import { REALISTIC } from '#test/support/sip-corpus/realistic.js';
import { EngineProcess } from '#test/support/sip/engine-process.js';
import { RawDialog } from '#test/support/sip/raw-dialog.js';
import { RawSipPeer } from '#test/support/sip/raw-sip-peer.js';
import { EXAMPLE_PROFILE } from '#test/support/phones/example-phone.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { VaultScene } from '#test/support/vault/vault-scene.js';
import { waitFor } from '#test/support/wait.js';

const ANY_CERTIFICATE = { rejectUnauthorized: false };
const QUESTIONS = STANDARD_SURVEY.questions;
const FORM = 'q0=2&q1=1&q2=%E5%BE%88%E5%A5%BD%3Cscript%3E';
const PID = 'PID|1||P1^^^H^MR~11010119800517123X^^^CN^NI||王^珅||19800517|F|||^^^^^^^^110101||13800138000';
const HL7 = [
  ['ADT^A08', PID],
  ['ADT^A40', PID, 'MRG|P2^^^H^MR'],
  ['SIU^S12', 'SCH|7|8', 'TQ1|||||||209901060930', PID, 'AIL|1||C^3', 'AIP|1||D1^李^弢'],
  ['ORU^R01', PID, 'OBR|1||O1|CBC^血常规|||20270105', 'OBX|1|NM|WBC^白细胞||6.2|10\\S\\9/L|3.5-9.5|N|||F'],
  ['RDE^O11', PID, 'ORC|NW|R1|||||||20270105', 'RXE||M1^阿司匹林|100||mg'],
].map(([type, ...segments], index) =>
  Buffer.from(
    [
      `MSH|^~\\&|HIS||||20260105090000||${String(type)}|M${String(index)}|P|2.5||||||UNICODE UTF-8`,
      ...segments,
    ].join('\r'),
  ),
);

let store: StorePort;

const query = (sql: string) => store.query([sql], 'weak', 10_000);
const jsonOf = (value: unknown): string => JSON.stringify(value ?? null);

async function listen(t: TestContext, server: Server): Promise<number> {
  await once(server.listen(0, HOST), 'listening');
  t.defer(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** A run proves nothing unless each of these outcomes is frequent. */
function assertReached(
  outcomes: readonly (string | number)[],
  ...expected: readonly (string | number)[]
): void {
  const counts = tally(outcomes);
  process.stdout.write(`  ${JSON.stringify(counts)}\n`);
  for (const outcome of expected) assert.ok((counts[outcome] ?? 0) >= 10, `too few of ${String(outcome)}`);
}

async function fuzzHttp(target: Target, samples: readonly string[], rng: Rng): Promise<readonly string[]> {
  const replies = await sendMutations(target, samples, 400, rng);
  const statuses = replies.map((reply) => reply.slice(9, 12));
  assert.equal(
    replies.filter((reply, index) => isFault(Number(statuses[index]), reply)),
    [],
  );
  assertReached(statuses, 400);
  return replies;
}

/** An SMS centre that accepts any login, and then only what the test writes. */
async function openRawCentre(t: TestContext) {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    t.defer(() => void socket.destroy());
    socket.on('error', () => undefined);
    socket.once('data', (bind: Buffer) => {
      socket.write(pduOf('bind_transceiver_resp', { sequence_number: bind.readUInt32BE(12) }));
      sockets.push(socket);
    });
  });
  const gateway = {
    kind: 'smpp',
    host: HOST,
    port: await listen(t, server),
    account: 'a',
    secret: 's',
  } as const;
  const scene = await SmsScene.open(t, store, gateway);
  const getSocket = (): Promise<Socket> =>
    waitFor(
      'a node has bound',
      async () => sockets.find(({ writable }) => writable) ?? scene.tick().then(() => undefined),
      { intervalMs: 10 },
    );
  return { scene, getSocket };
}

spec('fuzzing of the listeners', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = (await startRqlited(t)).client;
  });

  it('SIP over UDP and TCP', async (t) => {
    const engine = await EngineProcess.start({ listen: [`udp:${HOST}:0`, `tcp:${HOST}:0`] });
    t.defer(() => engine.kill());
    const statuses: string[] = [];
    // The engine soon ignores a source that sends malformed messages, so there are many.
    for (let round = 1; round <= 20; round += 1) {
      const socket = createSocket('udp4').bind(0, `127.0.3.${String(round)}`);
      t.defer(() => void socket.close());
      for (let count = 0; count < 20; count += 1)
        socket.send(mutated(t.rng.pick(REALISTIC), t.rng).subarray(0, 9000), engine.at().port, HOST);
      const replies = await sendMutations(
        { ...engine.at('tcp'), localAddress: `127.0.4.${String(round)}` },
        REALISTIC,
        20,
        t.rng,
      );
      statuses.push(...replies.map((reply) => reply.slice(8, 11)));
    }
    assertReached(statuses, 400);
    const peer = await RawSipPeer.open({ protocol: 'tcp', address: '127.0.0.2' });
    t.defer(() => peer.close());
    await RawDialog.calling({ peer, engine: engine.at('tcp') }).exchange('OPTIONS', 503);
    assert.not.match(engine.log, /TypeError|RangeError|"level":(?:60|"fatal")/);
  });

  it('MLLP, down to the patient index', async (t) => {
    await resetStore(store);
    const node = new BusinessNode(t, store, createAdapter);
    // The configuration allows only the ports that the firewall reserves for HL7.
    const port = 2584;
    const config = { kind: 'hl7', id: 'his', name: 'HIS', uses: [], inbound: inboundOn(port) };
    await node.panel('putInterface', { config, by: 'test' });
    await node.tick();
    const open = async () =>
      new MllpConnection(await connector.connect({ host: HOST, port }, AbortSignal.timeout(100_000)));
    const exchange = async (connection: MllpConnection, bytes: Buffer): Promise<string> => {
      connection.send(bytes);
      const reply = (await connection.receive()).toString();
      assert.not.match(reply, /could not be stored/, jsonOf(bytes.toString('latin1')));
      return /\rMSA\|(\w+)/.exec(reply)?.[1] ?? '';
    };
    const codes: string[] = [];
    const connections = await Promise.all(Array.from({ length: 20 }, open));
    for (let round = 0; round < 75; round += 1) {
      // Without the framing bytes, each input is one frame and must get one acknowledgement.
      const next = (): Buffer =>
        Buffer.from(mutated(t.rng.pick(HL7), t.rng).filter((byte) => byte !== 11 && byte !== 28));
      codes.push(...(await Promise.all(connections.map((connection) => exchange(connection, next())))));
    }
    for (const connection of connections) connection.close();
    assertReached(codes, 'AA', 'AE', 'AR');
    await sendMutations({ port }, HL7.map(frame), 200, t.rng);
    // Whatever has been stored must be readable.
    await node.panel('patientCards', { number: '13800138000', refresh: false });
    await node.panel('messages', { limit: 200 });
    await waitFor('a valid message is accepted', async () => {
      const connection = await open();
      const code = await exchange(connection, HL7[0]!).catch(() => '');
      connection.close();
      return code === 'AA';
    });
  });

  it('SMPP, down to the conversations', async (t) => {
    const { scene, getSocket } = await openRawCentre(t);
    const from = { source_addr: '8613800138000' };
    const samples = [
      ...encodeParts(['胸痛'], 1),
      ...encodeParts(['请问', '几点上班'], 2),
      { short_message: 'TD' },
      {
        data_coding: 15,
        message_payload: Buffer.from('cef5', 'hex'),
        sar_msg_ref_num: 1,
        sar_total_segments: 2,
        sar_segment_seqnum: 1,
      },
      { esm_class: 4, short_message: 'id:0A1 stat:DELIVRD', receipted_message_id: 'a1', message_state: 2 },
    ].map((fields) => pduOf('deliver_sm', { ...from, ...fields }));
    samples.push(pduOf('enquire_link', {}), pduOf('submit_sm_resp', { message_id: 'a1' }));
    const outcomes: string[] = [];
    for (let round = 0; round < 100; round += 1) {
      const socket = await getSocket();
      const inputs = Array.from({ length: 10 }, () => mutated(t.rng.pick(samples), t.rng));
      // A wrong length ends the session, so only every tenth round has any.
      const isFramed = round % 10 !== 0;
      for (const bytes of inputs) if (isFramed && bytes.length >= 16) bytes.writeUInt32BE(bytes.length);
      socket.write(Buffer.concat(inputs.filter(({ length }) => length >= 16)));
      const signal = AbortSignal.timeout(300);
      outcomes.push(
        await once(socket, 'data', { signal }).then(
          () => 'answered',
          () => 'silent',
        ),
      );
      if (!isFramed) socket.destroy();
    }
    assertReached(outcomes, 'answered');
    await waitFor(
      'a valid message is stored',
      async () => {
        (await getSocket()).write(
          pduOf('deliver_sm', { source_addr: '8613900139000', short_message: 'valid' }),
        );
        return (await listMessages(scene.b.admin, { number: '13900139000' })).length > 0;
      },
      { intervalMs: 500, deadlineMs: 30_000 },
    );
    await waitFor(
      'no message blocks the others',
      async () => {
        await scene.tick();
        return (
          (await query("SELECT 1 FROM sms_messages WHERE state = 'received' AND claim IS NULL")).length === 0
        );
      },
      { deadlineMs: 30_000 },
    );
  });

  it('SMPP, from a centre that never reads', async (t) => {
    const socket = (await (await openRawCentre(t)).getSocket()).pause();
    const requests = Buffer.concat(Array<Buffer>(10_000).fill(pduOf('enquire_link', {})));
    // 32 MB of responses are more than the kernel buffers.
    for (let round = 0; round < 200 && !socket.destroyed; round += 1)
      await new Promise((resolve) => socket.write(requests, resolve));
    assert.ok(socket.destroyed, 'the node has closed the session');
  });

  it('the chat and the survey form of the public listener', async (t) => {
    const clock = new FakeClock();
    const { a } = await openChatScene(t, store, { listenerClock: clock });
    const target = { port: a.port, tls: ANY_CERTIFICATE };
    const statuses: number[] = [];
    const send = async (path: string, body: string | Buffer): Promise<string> => {
      await clock.advance(30_000);
      const { status, text } = await post(target, path, body);
      assert.ok(status < 500, `${String(status)} for ${path} ${jsonOf(body.toString().slice(0, 500))}`);
      statuses.push(status);
      return text;
    };
    const script = ['门诊几点上班', '查询我的预约', '13800138000', '123456', '胸痛'];
    for (let chat = 0; chat < 25; chat += 1) {
      const token = randomUUID();
      for (const text of script.slice(0, t.rng.integer(2, 5))) {
        const message = { token, id: randomUUID(), text, language: 'zh' };
        await send('/chat/send', jsonOf({ ...message, id: randomUUID(), text: mutatedValue(text, t.rng) }));
        await send('/chat/send', jsonOf(mutatedValue({ ...message, choice: 'article:a' }, t.rng)));
        await send('/chat/send', jsonOf({ ...message, id: randomUUID() }));
      }
      await send('/chat/callback', jsonOf(mutatedValue({ token, number: '13800138000' }, t.rng)));
      await send('/chat/wait', jsonOf(mutatedValue({ token, revision: 0, lastId: 'p-1' }, t.rng)));
      await send('/chat/end', mutated(Buffer.from(jsonOf({ token })), t.rng));
    }
    await send('/chat/end', `{"token":"${randomUUID()}","x":${'['.repeat(4000)}${']'.repeat(4000)}}`);

    const token = 't'.repeat(22);
    const encrypted = dataKey.encrypt(
      'survey_links.sealed',
      jsonOf({ token, phone: '', questions: QUESTIONS }),
    );
    await store.execute(
      [
        [
          "INSERT INTO survey_links (contact_id, token_hash, state, expires_wall_ms, sealed) VALUES ('c', ?, 'sent', 9000000000000, ?)",
          hashToken(token),
          encrypted,
        ],
        [
          "INSERT INTO survey_responses (contact_id, channel, department, questionnaire_id, offered_wall_ms) VALUES ('c', 'chat', 'reception', 'standard', 0)",
        ],
      ],
      10_000,
    );
    for (let count = 0; count < 150; count += 1) {
      const page = await send(`/s/${token}`, mutated(Buffer.from(FORM), t.rng));
      assert.not.match(page, /<script/);
      if (page.includes('已提交'))
        await store.execute([['UPDATE survey_responses SET answered_wall_ms = NULL']], 10_000);
    }
    assertReached(statuses, 200, 400);

    const headers = ['origin: https://localhost', 'x-forwarded-for: 2001:db8::1', 'accept-language: en'];
    const samples = [
      httpSample('GET /chat/config', '', ...headers),
      httpSample('GET /chat/widget.js', '', 'accept-encoding: gzip', 'if-none-match: x'),
      httpSample('POST /chat/end', jsonOf({ token: randomUUID() }), ...headers),
      httpSample(`GET /s/${token}?lang=en`, '', ...headers),
    ];
    assert.not.match((await fuzzHttp(target, samples, t.rng)).join(), /HTTP\/1.1 503/);
    await clock.advance(60_000);
    await a.node.tick();
    assert.is(await new ChatClient(a.url).send('你好'), 'opened');
  });

  it('the signing pages of the public listener', async (t) => {
    const clock = new FakeClock();
    const { a, centre } = await openChatScene(t, store, { listenerClock: clock });
    const target = { port: a.port, tls: ANY_CERTIFICATE };
    const readTexts = async (): Promise<string[]> => centre.smsReceived().map(({ text }) => text);
    const example = exampleConsent(Date.now());
    const { hospital, clinician } = example;
    const settings = {
      provider: 'demo',
      hospital,
      publicUrl: 'https://sign.hospital.example',
      validHours: 24,
    } as const;
    await saveConsentSettings(a.node.admin, { settings, version: 0, by: 'test' });
    const { cards } = await a.node.panel('patientCards', { number: NUMBER, refresh: true });
    const template = { ...example, id: 'example', version: 1 };
    const request = {
      template,
      details: '<script>',
      patientRef: cards[0]!.ref,
      sender: clinician,
      clinician,
    };
    const path = await catchSms(readTexts, SIGNING_LINK, () => a.node.panel('sendConsent', request));
    const statuses: number[] = [];
    const send = async (body: string | Buffer): Promise<string> => {
      await clock.advance(30_000);
      const { status, text } = await post(target, path, body);
      assert.ok(status < 500, `${String(status)} for ${jsonOf(body.toString().slice(0, 500))}`);
      statuses.push(status);
      return text;
    };
    const code = await catchSms(readTexts, CODE, () => send('do=code'));
    const session = /name="session" value="([\w-]+)"/.exec(await send(`do=verify&code=${code}`))?.[1] ?? '';
    const form = `do=sign&relation=self&name=%E7%8E%8B&drawing=M1.1${'L20.30'.repeat(9)}`;
    for (let count = 0; count < 150; count += 1) {
      // Without the patient's tick, the link is not used up.
      const fields = mutated(Buffer.from(form), t.rng).toString();
      assert.not.match(await send(`session=${session}&${fields}`), '"text"><script>');
      assert.not.match(await send(`session=x${session}&${fields}&agree=on`), example.patientName);
    }
    assertReached(statuses, 200, 400);
    await fuzzHttp(target, [httpSample(`GET ${path}?lang=en`, '', 'user-agent: WeChat')], t.rng);
    assert.match(await send(`session=${session}&${form}&agree=on`), '您的签名已提交');
  });

  it('the outside survey service', async (t) => {
    const dataFolder = makeFolder(t);
    const authorization = `Bearer ${HospitalFolder.add(dataFolder, 'h')}`;
    const logged: string[] = [];
    const log = openLog({ name: 'test', destination: { write: (line) => logged.push(line) } });
    const server = createSurveyServer({ dataFolder, tls: undefined, clock: new RealClock(), log });
    const target = { port: await listen(t, server) };
    t.defer(() => server.closeAllConnections());
    const { publicKey } = createAnswerKeys();
    const tokenOf = (index: number): string => String(index).padStart(22, 't');
    const invite = (token: string) => ({
      publicKey,
      invitations: [
        { tokenHash: hashToken(token), expiresWallMs: Date.now() + 600_000, questions: QUESTIONS },
      ],
      received: [hashToken(tokenOf(0))],
    });
    const statuses: number[] = [];
    for (let index = 1; index <= 200; index += 1) {
      const body = jsonOf(mutatedValue(invite(tokenOf(index)), t.rng));
      const form = mutated(Buffer.from(FORM), t.rng);
      for (const { status, text } of [
        await post(target, '/h/exchange', body, { authorization }),
        await post(target, `/h/s/${tokenOf(index)}`, form),
      ]) {
        assert.ok(status < 500, `${String(status)} for ${body} ${logged.join()}`);
        assert.not.match(text, /<script/);
        statuses.push(status);
      }
    }
    assertReached(statuses, 200, 400, 404);
    const samples = [
      httpSample(`POST /h/s/${tokenOf(1)}?lang=en`, FORM),
      httpSample('POST /h/exchange', jsonOf(invite(tokenOf(1))), `authorization: ${authorization}`),
    ];
    await fuzzHttp(target, samples, t.rng);
    await post(target, '/h/exchange', jsonOf(invite(tokenOf(999))), { authorization });
    assert.match((await post(target, `/h/s/${tokenOf(999)}`, FORM)).text, '评价已提交');
    assert.equal(logged, []);
  });

  it("provisioning and the panel's other routes without a login", async (t) => {
    const files = makeLoopbackCertificate(makeFolder(t));
    const tls = { key: readFileSync(files.key, 'utf8'), cert: readFileSync(files.certificate, 'utf8') };
    const panel = await openWholePanel(t, store, { tls });
    const device = { id: 's', extension: '8001', user: '8001', mac: '805ec0008012', vendor: 'yealink' };
    const secrets = { password: 'the-sip-password', provisioningKey: 'k'.repeat(32) };
    panel.answers.set('phoneSecrets', ({ mac }: { readonly mac: string }) => {
      if (mac !== device.mac) throw configErrors.DEVICE_NOT_FOUND({ what: 'phone', id: mac });
      return {
        ...device,
        ...secrets,
        ...EXAMPLE_PROFILE,
        servers: [HOST],
        drServers: [],
        port: 5061,
        isEncrypted: true,
      };
    });
    await panel.server.listen({ host: HOST, port: 0 });
    t.defer(() => panel.server.close());
    const target = { port: (panel.server.server.address() as AddressInfo).port, tls: ANY_CERTIFICATE };
    const json = [
      'x-wardline: 1',
      'content-type: application/json',
      'cookie: __Host-wardline-browser=a.b; __Host-wardline=e.e.e',
    ];
    const provisioning = [
      httpSample(`GET /provision/${device.mac}.cfg`, '', 'user-agent: Yealink SIP-T46S'),
      httpSample(`GET /provision/${'x'.repeat(32)}/${device.mac}.cfg`),
    ];
    const others = [
      httpSample('POST /api/session', jsonOf({ name: 'li.na', password: 'a long password' }), ...json),
      httpSample('POST /api/session/sso/answer', jsonOf({ query: '?code=1' }), ...json),
      httpSample('GET /api/sms/callback?token=t&from=138&text=%E5%A5%BD'),
      httpSample('GET /api/peer/snapshot', '', 'authorization: Bearer e.e.e'),
      httpSample('GET /status'),
    ];
    for (const samples of [provisioning, others])
      assert.not.match((await fuzzHttp(target, samples, t.rng)).join(), secrets.password);
    const url = `/provision/${secrets.provisioningKey}/${device.mac}.cfg`;
    assert.match((await panel.server.inject({ url, remoteAddress: '10.0.0.1' })).body, secrets.password);
  });

  it('the partner API, from a partner and from a stranger', async (t) => {
    const site = await startSharingSite(t);
    await site.addPartner();
    const id = await site.agree();
    await site.consent(id, 1);
    const port = Number(new URL(site.origin).port);
    const tls = {
      ...ANY_CERTIFICATE,
      cert: site.partner.read('client.pem'),
      key: site.partner.read('client.key'),
    };
    const get = (path: string): string =>
      httpSample(`GET /fhir/${id}/${path}`, '', 'x-purpose-of-use: TREAT');
    const head = { logId: 'a', size: 1, rootHash: 'a'.repeat(64), signature: 'AAAA' };
    const cosignature = (value: unknown): string => httpSample('POST /log/cosignatures', jsonOf(value));
    const samples = [
      get('Patient?identifier=P0000001'),
      get('DiagnosticReport?patient.identifier=P0000002'),
      get('Binary/call-1?patient=Patient/ref-1'),
      httpSample('GET /log?from=1&entry=1'),
      ...Array.from({ length: 3 }, () => cosignature(mutatedValue(head, t.rng))),
    ];
    const replies: string[] = [];
    // The listener admits 16 connections from one address, and two requests a second.
    for (let round = 0; round < 40; round += 1) {
      await site.panel.clock.advance(5000);
      replies.push(...(await sendMutations({ port, tls }, samples, 10, t.rng)));
    }
    assert.equal(
      replies.filter((reply) => reply.startsWith('HTTP/1.1 5')),
      [],
    );
    assertReached(
      replies.map((reply) => reply.slice(9, 12)),
      400,
    );
    for (const stranger of [{ port }, { port, tls: ANY_CERTIFICATE }])
      assert.not.match((await sendMutations(stranger, samples, 10, t.rng)).join(), /HTTP\/1.1 (?!401)/);
    assert.is((await site.read(id, 'Patient?identifier=P0000001')).status, 200);
  });

  it('the key vault, from a panel and from a client without a certificate', async (t) => {
    const scene = new VaultScene();
    const vault = await scene.startVault(t);
    const part = await scene.record([vault]);
    const target = { port: vault.port, tls: { ...scene.issue('admin.a'), ...ANY_CERTIFICATE } };
    const [keyPacket] = part.keyPackets;
    const release = async () => ({
      accessId: await scene.open(vault),
      keyPacket,
      segments: part.segments.slice(0, 1),
    });
    const requests = [
      ['openAccess', () => scene.request(vault)],
      ['releaseKeys', release],
      ['enrolApprover', () => ({ credential: scene.bob.credential, endorsements: [] })],
      ['unwrapDrillKey', () => ({ keyPacket })],
      [
        'signExport',
        async () => ({
          accessId: await scene.open(vault, { action: 'export', grant: { actions: ['export'] } }),
          digest: 'a'.repeat(64),
        }),
      ],
    ] as const;
    const codes: string[] = [];
    for (let count = 0; count < 400; count += 1) {
      // The vault limits the refusals of a peer.
      await scene.clock.advance(120_000);
      const [ownMethod, makeParams] = t.rng.pick(requests);
      const method =
        count % 5 === 0
          ? t.rng.pick(Object.keys(KEY_VAULT_CONTRACT).filter((name) => name !== 'rotate'))
          : ownMethod;
      const params = jsonOf(mutatedValue(await makeParams(), t.rng));
      const { error } = JSON.parse((await post(target, `/${method}`, params)).text) as {
        error?: { code: string };
      };
      assert.is.not(error?.code, 'INTERNAL', `${method} ${params.slice(0, 3000)}`);
      codes.push(error?.code ?? 'done');
    }
    assertReached(codes, 'VAULT_BAD_REQUEST', 'VAULT_REFUSED');
    const samples = [httpSample('POST /status', '{}'), httpSample('POST /auditSize', '{"logId":"a-1"}')];
    await fuzzHttp(target, samples, t.rng);
    for (const stranger of [{ port: vault.port }, { port: vault.port, tls: ANY_CERTIFICATE }])
      assert.not.match((await sendMutations(stranger, samples, 50, t.rng)).join(), 'HTTP');
    await scene.assertPlays(vault, part, keyPacket!);
  });
});
