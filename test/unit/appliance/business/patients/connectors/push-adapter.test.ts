/** Who may push, and what they are told. test/contract/patients/his-pushed.test.ts follows a message into the index. */
import { readFileSync } from 'node:fs';
import iconv from 'iconv-lite';
import { PushAdapter } from '#appliance/business/patients/connectors/mapped/push-adapter.js';
import type { InboundMessage } from '#appliance/business/patients/connectors/his-adapter.js';
import { Attempts } from '#cluster/jobs/attempts.js';
import { basicAuthorization, sendHttp, type HttpRequest } from '#cluster/outbound/http.js';
import { PUSH_PRESETS } from '#web-admin/features/patients/his/model/form-values.js';
import { createContext } from '#test/support/business/web-adapters.js';
import { findFreePort } from '#test/support/free-port.js';
import { PUSH_TOKEN, pushConfig, v3Discharge, v3Message } from '#test/support/his/pushed-messages.js';
import { connector } from '#test/support/loopback-connector.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const MESSAGE = v3Message(10, v3Discharge('20270101093000'));
const BEARER = { authorization: `Bearer ${PUSH_TOKEN}` };

async function open(t: TestContext, changes: object = {}, inbound: object = {}) {
  const base = pushConfig(await findFreePort());
  const config = { ...base, ...changes, inbound: { ...base.inbound, ...inbound } };
  const adapter = new PushAdapter(config, { ...createContext(), listenAddress: '127.0.0.1' });
  const sink = { accepted: [] as InboundMessage[], problems: [] as string[], isDown: false };
  await adapter.listen({
    attempts: new Attempts(),
    accept: async (message) => {
      if (sink.isDown) throw new Error('no leader');
      sink.accepted.push(message);
    },
    refuse: async ({ problem }) => void sink.problems.push(problem),
  });
  t.defer(() => adapter.close());
  const url = new URL(`${config.inbound.isTls ? 'https' : 'http'}://127.0.0.1:${config.inbound.port}`);
  const post = (request: Partial<HttpRequest> = {}): Promise<string> =>
    sendHttp(connector, {
      method: 'POST',
      url,
      headers: BEARER,
      body: MESSAGE,
      signal: t.signal,
      ...request,
    }).then(
      ({ status, body }) =>
        `${status} ${/typeCode=&quot;(A.)/.exec(String(body))?.[1] ?? String(body)}`.trim(),
      () => 'closed',
    );
  return { sink, post, url };
}

spec('pushed events', { deadlineMs: 30_000 }, (it) => {
  it('are taken only from an allowed address with the token', async (t) => {
    const { sink, post, url } = await open(t);
    for (const authorization of ['', 'Bearer', `Bearer ${PUSH_TOKEN}x`, basicAuthorization(PUSH_TOKEN, '')])
      assert.is(await post({ headers: { authorization } }), '401');
    assert.equal([sink.accepted.length, sink.problems.length], [0, 1]);
    assert.is(await post({ headers: { authorization: basicAuthorization('esb', PUSH_TOKEN) } }), '200 AA');
    assert.is(await post({ headers: {}, url: new URL(`/any?token=${PUSH_TOKEN}`, url) }), '200 AA');
    assert.is(await (await open(t, {}, { sources: ['10.0.0.0/8'] })).post(), 'closed');
    assert.is(await (await open(t, { secrets: {} })).post({ headers: {} }), '401');
  });

  it('can require a client certificate', async (t) => {
    const files = makeLoopbackCertificate(makeFolder(t));
    const [key, cert] = [readFileSync(files.key, 'utf8'), readFileSync(files.certificate, 'utf8')];
    const settings = {
      certificate: cert,
      caCertificate: cert,
      secrets: { token: PUSH_TOKEN, privateKey: key },
    };
    const { post } = await open(t, settings, { isTls: true, needsClientCertificate: true });
    assert.equal(
      [await post({ tls: { ca: cert } }), await post({ tls: { ca: cert, cert, key } })],
      ['closed', '200 AA'],
    );
  });

  it('give a live discharge from HL7 v3 in GBK, and the same from JSON', async (t) => {
    const xml = await open(t);
    await xml.post({
      body: iconv.encode(MESSAGE, 'gbk'),
      headers: { ...BEARER, 'content-type': 'text/xml; charset=GBK' },
    });
    const fields = {
      id: 'no',
      patientId: '../pid',
      patientName: '../name',
      patientPhones: '../tel',
      status: 'state',
      class: "'住院'",
      end: 'out',
    };
    const operations = [
      { name: 'receiveEncounters', itemsPath: '$.stay', fields, statuses: { ended: '出院' } },
    ];
    const json = await open(t, {
      ...PUSH_PRESETS.json,
      format: 'json',
      payloadPath: undefined,
      idPath: 'id',
      timePath: undefined,
      operations,
    });
    const body = JSON.stringify({
      pid: 'P1',
      name: '测甲',
      tel: '13911110001',
      stay: { no: 'Z1', state: '出院', out: '2027/1/1 9:30' },
    });
    assert.is(await json.post({ body }), '200 {"code": 200, "msg": ""}');
    assert.match(await json.post({ body: '{}' }), /^422 {"code": 500/);
    const encounter = {
      id: 'Z1',
      status: 'ended',
      isInpatient: true,
      endWallMs: Date.parse('2027-01-01T09:30+08:00'),
      isLive: true,
    };
    for (const { sink } of [xml, json])
      assert.equal(sink.accepted[0]?.events, [
        { kind: 'patient', patient: { id: 'P1', name: '测甲', phones: ['13911110001'] }, isSecondary: true },
        { kind: 'encounter', patientId: 'P1', encounter },
      ]);
  });

  it('are never acknowledged unless they are stored', async (t) => {
    const { sink, post } = await open(t);
    for (const body of [
      '',
      `<!DOCTYPE a>${MESSAGE}`,
      v3Message(11),
      v3Message(12, v3Discharge('1/2/27')),
      iconv.encode(MESSAGE, 'gbk'),
    ])
      assert.is(await post({ body }), '200 AE');
    assert.is(await post({ body: MESSAGE + ' '.repeat(2 ** 20) }), '413 AE');
    sink.isDown = true;
    assert.is(await post(), '503 AE');
    assert.equal([sink.accepted.length, sink.problems.length], [0, 6]);
  });
});
