/** SMS against Perl's Net::SMPP and Wireshark, through Kannel, and against the request signers of the cloud providers' SDKs. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { text as readText } from 'node:stream/consumers';
import { addCallbackToken } from '#appliance/business/channels/sms/index.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CMPP_LOGIN, CmppCentre } from '#test/support/business/cmpp-centre.js';
import { LONG_TEXT, SmsScene } from '#test/support/business/sms-scene.js';
import { findFreePort } from '#test/support/free-port.js';
import { CLOUD_SDKS, SMS_TOOLS } from '#test/support/interop/tools.js';
import { projectRoot } from '#test/support/project-files.js';
import { RunningProgram } from '#test/support/running-program.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const HOST = '127.0.0.1';
const NUMBER = '13800138000';
const LOGIN = { account: 'wardline', secret: 'p&ss=1' };
const requireSdk = createRequire(`${CLOUD_SDKS}/package.json`);

async function startCentre(t: TestContext) {
  const port = await findFreePort();
  const args = [
    '-I',
    `${SMS_TOOLS}/usr/share/perl5`,
    `${projectRoot}/test/interop/sms-centre.pl`,
    String(port),
  ];
  const centre = new RunningProgram('perl', args).endWith(t, 'SIGKILL');
  await centre.shows(/ready/);
  return { centre, port };
}

/** @returns The server's URL. */
async function serve(
  t: TestContext,
  answer: (request: IncomingMessage) => Promise<unknown>,
): Promise<string> {
  const server = createServer((request, response) => {
    answer(request).then(
      (body) => response.end(JSON.stringify(body)),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });
  t.defer(() => {
    server.close().closeAllConnections();
  });
  await once(server.listen(0, HOST), 'listening');
  return `http://${HOST}:${String((server.address() as AddressInfo).port)}`;
}

/** @returns The port of Kannel's sendsms interface. */
async function startKannel(t: TestContext, centrePort: number, callbackUrl: string): Promise<number> {
  const [admin, box, send] = [await findFreePort(), await findFreePort(), await findFreePort()];
  const groups = [
    {
      group: 'core',
      'admin-port': admin,
      'admin-interface': HOST,
      'admin-password': 'x',
      'smsbox-port': box,
      'smsbox-interface': HOST,
    },
    {
      group: 'smsc',
      smsc: 'smpp',
      'smsc-id': 'perl',
      host: HOST,
      port: centrePort,
      'transceiver-mode': true,
      'smsc-username': 'k',
      'smsc-password': 'k',
      'system-type': 'k',
    },
    {
      group: 'smsbox',
      'bearerbox-host': HOST,
      'sendsms-port': send,
      'sendsms-interface': HOST,
      'global-sender': 1069,
      'mo-recode': true,
    },
    {
      group: 'sendsms-user',
      username: LOGIN.account,
      password: `"${LOGIN.secret}"`,
      concatenation: true,
      'max-messages': 10,
    },
    {
      group: 'sms-service',
      keyword: 'default',
      'catch-all': true,
      'max-messages': 0,
      'get-url': `"${callbackUrl}&id=%I&from=%p&text=%b"`,
    },
  ];
  const file = `${makeFolder(t)}/kannel.conf`;
  const lines = groups.flatMap((group) => [...Object.entries(group).map((entry) => entry.join(' = ')), '']);
  writeFileSync(file, lines.join('\n'));
  const libraries = `LD_LIBRARY_PATH=${SMS_TOOLS}/usr/lib/x86_64-linux-gnu:${SMS_TOOLS}/lib/x86_64-linux-gnu`;
  const start = (name: string) =>
    new RunningProgram('env', [libraries, `${SMS_TOOLS}/usr/sbin/${name}`, file]).endWith(t, 'SIGKILL');
  await start('bearerbox').shows(
    /bind_transceiver_resp[^]*Start-up done|Start-up done[^]*bind_transceiver_resp/,
  );
  await start('smsbox').shows(/Connected to bearerbox/);
  return send;
}

interface AliyunSdk {
  readonly default: {
    getAuthorization(request: object, algorithm: string, hash: string, id: string, key: string): string;
  };
}

function signAsAliyun({ headers, url = '' }: IncomingMessage, body: string): string {
  const hash = createHash('sha256').update(body).digest('hex');
  const request = {
    method: 'POST',
    pathname: '/',
    query: Object.fromEntries(new URL(url, 'http://host').searchParams),
    headers,
  };
  return (requireSdk('@alicloud/openapi-util') as AliyunSdk).default.getAuthorization(
    request,
    'ACS3-HMAC-SHA256',
    hash,
    LOGIN.account,
    LOGIN.secret,
  );
}

function signAsTencent({ headers }: IncomingMessage, body: string): string {
  const sdk = requireSdk('tencentcloud-sdk-nodejs-common/tencentcloud/common/sign') as {
    readonly default: { sign3(options: object): string };
  };
  return sdk.default.sign3({
    url: `http://${HOST}/`,
    payload: Buffer.from(body),
    timestamp: Number(headers['x-tc-timestamp']),
    service: 'sms',
    secretId: LOGIN.account,
    secretKey: LOGIN.secret,
    headers: { 'Content-Type': headers['content-type'] },
  });
}

spec('SMS with third-party software', { deadlineMs: 90_000 }, (it, before) => {
  let store: StorePort;

  before({ deadlineMs: 30_000 }, async (t) => {
    store = (await startRqlited(t)).client;
  });

  it('sends and receives 200 Chinese characters over SMPP, with a receipt', async (t) => {
    const { centre, port } = await startCentre(t);
    const scene = await SmsScene.open(t, store, { kind: 'smpp', host: HOST, port, ...LOGIN });
    assert.is(LONG_TEXT.length, 200);
    await scene.queue([NUMBER], LONG_TEXT);
    await centre.shows(new RegExp(`${NUMBER} ${LONG_TEXT}\n`));
    await scene.until({ delivered: 1, received: 1 });
    assert.equal(await scene.readReplies(), [`+86${NUMBER} ${LONG_TEXT}`]);
  });

  it('speaks CMPP 3.0 as Wireshark reads it, in both directions', async (t) => {
    const centre = new CmppCentre(3);
    const scene = await SmsScene.open(t, store, {
      kind: 'cmpp3',
      host: HOST,
      port: await centre.listen(t),
      ...CMPP_LOGIN,
    });
    await scene.queue([NUMBER], LONG_TEXT);
    await scene.until({ delivered: 1 });
    const file = `${makeFolder(t)}/cmpp.pcap`;
    const input = centre.pdus
      .map((pdu) => `000000${pdu.toString('hex').replaceAll(/../g, ' $&')}\n`)
      .join('');
    writeFileSync(`${file}.txt`, input);
    execFileSync('text2pcap', ['-q', '-T', '7890,7890', `${file}.txt`, file], { stdio: 'pipe' });
    const shown = String(
      execFileSync('tshark', ['-r', file, '-d', 'tcp.port==7890,cmpp', '-O', 'cmpp'], { stdio: 'pipe' }),
    );
    assert.not.match(shown, 'Malformed');
    for (const field of [
      'Source Addr: 901234',
      'Service ID: MBJ001',
      'Source ID: 10657000',
      `Destination Address: ${NUMBER}`,
      'Message length: 140',
      'Deliver Status: DELIVRD',
    ])
      assert.match(shown, field);
  });

  it('sends and receives them through Kannel', async (t) => {
    const { centre, port } = await startCentre(t);
    const scene = await SmsScene.open(t, store, {
      kind: 'http',
      url: 'http://unused/{number}/{text}',
      callbackSources: [HOST],
    });
    const token = await addCallbackToken(scene.a.admin, 'test');
    const origin = await serve(t, ({ url = '' }) =>
      scene.b.panel('smsCallback', {
        token: new URL(url, 'http://panel').searchParams.get('token') ?? '',
        body: new URL(url, 'http://panel').search,
        source: HOST,
      }),
    );
    const callback = `${origin}/api/sms/callback?token=${token}`;
    const sendPort = await startKannel(t, port, callback);
    const receipts = `dlr-mask=19&dlr-url=${encodeURIComponent(`${callback}&status=%d&id=`).replace(token, '{token}')}{id}`;
    const query = `user={account}&pass={secret}&to={number}&text={text}&coding=2&charset=UTF-8&${receipts}`;
    const url = `http://${HOST}:${String(sendPort)}/cgi-bin/sendsms?${query}`;
    await scene.configure({ gateway: { kind: 'http', url, callbackSources: [HOST], ...LOGIN } });
    await scene.queue([NUMBER], LONG_TEXT);
    await centre.shows(new RegExp(`${NUMBER} ${LONG_TEXT}\n`));
    await scene.until({ delivered: 1, received: 1 });
    assert.equal(await scene.readReplies(), [`+86${NUMBER} ${LONG_TEXT}`]);
  });

  for (const [kind, sign, refusal, answerOf] of [
    ['aliyun', signAsAliyun, 'SignatureDoesNotMatch', (Code: string) => ({ Code })],
    [
      'tencent',
      signAsTencent,
      'AuthFailure.SignatureFailure',
      (Code: string) => ({ Response: { SendStatusSet: [{ Code }] } }),
    ],
  ] as const)
    it(`signs a request as the SDK of ${kind} does`, async (t) => {
      const url = await serve(t, async (request) => {
        const isSigned = request.headers.authorization === sign(request, await readText(request));
        return answerOf(isSigned ? 'OK' : refusal);
      });
      const gateway = { kind, url, appId: '1400000000', region: 'ap-guangzhou', ...LOGIN };
      const templates = [{ id: 'text', name: 'text', text: '{text}', providerId: '1' }];
      const scene = await SmsScene.open(t, store, gateway, { signature: '示范医院', templates });
      await scene.queue([NUMBER], '请按时复诊 & "带卡" *~+');
      await scene.until({ sent: 1 });
      await scene.configure({ gateway: { ...gateway, secret: 'wrong' } });
      await scene.queue([NUMBER]);
      await scene.until({ sent: 1, waiting: 1 });
    });
});
