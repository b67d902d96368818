/** Points every client of the outbound connector at a trap on this machine. The clients are found in the source. */
import { once } from 'node:events';
import { createServer, isIPv6, type AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { ProviderKind } from '#appliance/business/channels/sms/model/providers.js';
import { openGateway } from '#appliance/business/channels/sms/providers/index.js';
import { sendToQueue } from '#appliance/business/channels/sms/sms-fetcher.js';
import { exchange } from '#appliance/business/channels/programmes/after-contact/outside-service.js';
import type { ActiveSurveySettings } from '#appliance/business/channels/programmes/after-contact/survey-settings.js';
import { downloadPack } from '#appliance/business/governance/risk/packs.js';
import type { SigningConfig } from '#appliance/business/patients/consents/consent-settings.js';
import { remoteKey } from '#appliance/business/patients/consents/signer/remote-key.js';
import { runSigner } from '#appliance/business/patients/consents/signer/run-signer.js';
import { fetchTimeStamp } from '#appliance/business/patients/consents/signer/time-stamp.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { parseInterface } from '#appliance/business/patients/connectors/interfaces/parse-interface.js';
import { requestSpeech } from '#appliance/business/patients/models/model-server.js';
import { askRegistry } from '#appliance/business/workforce/qualifications/registry.js';
import { S3Bucket } from '#appliance/recorder/archive/s3-bucket.js';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { openLog } from '#cluster/base/log.js';
import { Connector, type ConnectorOptions, type Refusal } from '#cluster/outbound/connector.js';
import { sendHttp } from '#cluster/outbound/http.js';
import { openConnector } from '#cluster/outbound/open-connector.js';
import { policyOf } from '#cluster/outbound/policy.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { EnteredLdap, OidcSettings } from '#firmware-config/schema/sign-in.js';
import { testShare } from '#ops/backup/share/share-target.js';
import { S3Target } from '#ops/backup/target/s3-target.js';
import {
  createContext,
  createExchange,
  fhirConfig,
  httpConfig,
  serveHttp,
  soapConfig,
  sqlConfig,
} from '#test/support/business/web-adapters.js';
import { FakeStore } from '#test/support/fakes/fake-store.js';
import { connector as loopbackConnector } from '#test/support/loopback-connector.js';
import { projectRoot, readProjectFiles } from '#test/support/project-files.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { LdapDirectory } from '#web-admin/auth/ldap-directory.js';
import { OidcSignIn } from '#web-admin/auth/oidc-sign-in.js';
import type { ChannelInput } from '#web-admin/features/platform/alerts/schemas.js';
import { sendMessage } from '#web-admin/features/platform/alerts/send-message.js';

interface Attempt {
  readonly connector: Connector;
  readonly host: string;
  readonly port: number;
  readonly url: string;
}

/** Resolves to, or rejects with, what the operator gets to see. */
type Client = (attempt: Attempt) => Promise<unknown>;

const clock = new RealClock();
const site = parseSite(exampleSite());
const SMS = { number: '+8613800138000', text: 'text', providerId: 'id' };

async function testInterface(connector: Connector, config: object): Promise<unknown> {
  const adapter = await createAdapter(parseInterface(config, []), { ...createContext(), connector });
  return adapter.findPatients?.('13800138000', createExchange()) ?? adapter.test?.(createExchange());
}

function alert(kind: ChannelInput['kind']): Client {
  const channel = { kind, name: kind, language: 'en', severity: 'warning', isEnabled: true } as const;
  const mail = { from: 'a@example.org', to: ['b@example.org'] };
  return ({ connector, ...address }) =>
    sendMessage(
      connector,
      { ...channel, ...mail, ...address },
      { id: '1', subject: '', text: '', json: {} },
      0,
    );
}

function sms(kind: ProviderKind): Client {
  return async ({ connector, ...address }) => {
    const settings = { kind, ...address, account: 'a', secret: 's' };
    return (await openGateway({ settings, countryCode: '86', sink: undefined, connector, clock })).submit(
      '1',
      SMS,
    );
  };
}

const signing = (url: string) => ({ settings: { serviceUrl: url, timeStampUrl: url } }) as SigningConfig;
const json: Client = ({ connector, url }) => testInterface(connector, httpConfig(url));

const share: Client = ({ connector, host, port }) => {
  // NFS has a fixed port, and the trap has not.
  const connect = connector.connect.bind(connector);
  connector.connect = (destination, signal) => connect({ ...destination, port }, signal);
  const openShare = () => Promise.reject(new Error('not mounted'));
  return testShare(
    { connector, clock, openShare, host: { siteId: 'site', nodeId: 'a' } },
    { kind: 'nfs', share: `${host}:/backup` },
  );
};

const ldap: Client = ({ connector, host, port }) => {
  const settings: Partial<EnteredLdap> = { servers: [`ldaps://${host}:${port}`], secret: 's', groups: [] };
  const log = openLog({ name: 'admin', destination: { write: () => undefined } });
  return new LdapDirectory({ settings: settings as EnteredLdap, connector, clock, log }).check('user');
};

/** Their settings accept no IPv6 address. */
const WITHOUT_IPV6 = new Set([share, ldap]);

const CLIENTS: Readonly<Record<string, Client | readonly Client[]>> = {
  'appliance/business/patients/consents/signer/remote-key.ts': ({ connector, url }) =>
    remoteKey(connector, signing(url).settings),
  'appliance/business/patients/consents/signer/time-stamp.ts': ({ connector, url }) =>
    fetchTimeStamp(connector, signing(url), Buffer.alloc(1), 0),
  'appliance/business/patients/connectors/fhir/access-tokens.ts': ({ connector, url }) =>
    testInterface(connector, {
      ...fhirConfig('https://his.example'),
      oauth: { tokenUrl: url, clientId: 'id' },
    }),
  'appliance/business/patients/connectors/fhir/fhir-client.ts': ({ connector, url }) =>
    testInterface(connector, fhirConfig(url)),
  'appliance/business/patients/connectors/hl7/sender.ts': ({ connector, host, port }) =>
    testInterface(connector, { kind: 'hl7', id: 'his', name: 'HIS', outbound: { host, port } }),
  'appliance/business/patients/connectors/his-request.ts': json,
  'appliance/business/patients/connectors/mapped/json-service.ts': json,
  'appliance/business/patients/connectors/mapped/sql/connection.ts': (
    ['oracle', 'sqlserver', 'mysql', 'postgresql'] as const
  ).map(
    (engine): Client =>
      ({ connector, host, port }) =>
        testInterface(connector, sqlConfig({ engine, host, port })),
  ),
  'appliance/business/patients/connectors/mapped/xml-service.ts': ({ connector, url }) =>
    testInterface(connector, soapConfig(url)),
  'appliance/business/patients/models/model-server.ts': ({ connector, url }) =>
    requestSpeech({ connector, server: { url, model: 'm' }, deadlineMs: 10_000 }, 'voice', 'text'),
  'appliance/business/channels/sms/gateways/http-gateway.ts': [
    sms('http'),
    sms('aliyun'),
    sms('tencent'),
    sms('mas'),
  ],
  'appliance/business/channels/sms/gateways/session-gateway.ts': [sms('smpp'), sms('cmpp3')],
  'appliance/business/channels/sms/sms-fetcher.ts': ({ connector, url }) =>
    sendToQueue(connector, { method: 'POST', url: new URL(url), headers: {}, body: '' }),
  'appliance/business/channels/programmes/after-contact/outside-service.ts': ({ connector, url }) => {
    const active = { settings: { links: { isOutside: true, url } }, answerKeys: {} };
    return exchange(connector, active as ActiveSurveySettings, [], []);
  },
  'appliance/recorder/archive/s3-bucket.ts': ({ connector, url }) => writeToS3(connector, url),
  'ops/backup/target/s3-target.ts': ({ connector, url }) => {
    const access = { endpoint: url, bucket: 'b', region: 'r', accessKeyId: 'k', secretAccessKey: 's' };
    return new S3Target({ access, siteId: 'site', connector, clock }).probe();
  },
  'ops/backup/share/share-target.ts': share,
  'web-admin/auth/ldap-directory.ts': ldap,
  'web-admin/auth/oidc-sign-in.ts': ({ connector, url }) => {
    const issuer = url.replace('http', 'https');
    const settings = { issuer, clientId: 'id', clientSecretFile: `${projectRoot}/LICENSE` } as OidcSettings;
    const lines: string[] = [];
    const log = openLog({ name: 'admin', destination: { write: (line) => lines.push(line) } });
    const refreshTokens = { claim: async () => undefined, save: async () => undefined };
    return new OidcSignIn({ settings, refreshTokens, connector, clock, log }).begin(url).catch(() => lines);
  },
  'web-admin/features/platform/alerts/send-message.ts': [
    alert('email'),
    alert('webhook'),
    alert('wecom'),
    alert('dingtalk'),
  ],
  'appliance/business/workforce/qualifications/registry.ts': ({ connector, url }) =>
    askRegistry(
      connector,
      { url, authorization: '', caCertificate: '' },
      { number: '', name: '', scope: '', expiresOn: '' },
    ),
  'appliance/business/governance/risk/packs.ts': ({ connector, url }) => downloadPack(connector, url),
};

function writeToS3(connector: Connector, endpoint: string, content = Buffer.alloc(1)): Promise<void> {
  const settings = { endpoint, bucket: 'b', region: 'r', accessKeyId: 'k', secretAccessKey: 's', ageDays: 1 };
  return new S3Bucket(settings, connector).write('key', content, content.length);
}

const FORBIDDEN = [
  ...[
    '127.0.0.1',
    '127.1',
    '2130706433',
    '0x7f.1',
    'localhost',
    '0.0.0.0',
    '[::]',
    '[::1]',
    '[::ffff:127.0.0.1]',
  ],
  ...['10.77.0.2', '10.77.0.11', '[::ffff:10.78.0.1]', '169.254.169.254', '[fe80::1]', '224.0.0.1'],
  ...Object.values(networkInterfaces()).flatMap((all = []) =>
    all.map(({ address }) => (isIPv6(address) ? `[${address}]` : address)),
  ),
];

/** Listens on every address, and notes the address at which each connection arrives. */
async function openTrap(t: TestContext) {
  const reached: string[] = [];
  const server = createServer((socket) => {
    reached.push(socket.localAddress!.replace('::ffff:', ''));
    socket
      .on('error', () => undefined)
      .resume()
      .end('554 closed\r\n');
  });
  await once(server.listen(0), 'listening');
  t.defer(() => server.close());
  const { port } = server.address() as AddressInfo;
  const attempt = (client: Client, host: string, options: ConnectorOptions): Promise<string> =>
    client({ connector: new Connector(options), host, port, url: `http://${host}:${port}` }).then(
      JSON.stringify,
      describeErrorChain,
    );
  return { port, reached, attempt };
}

spec('the clients of the outbound connector', { deadlineMs: 30_000 }, (it) => {
  const sources = [...readProjectFiles()].filter(([path]) =>
    /^(appliance|web-admin|ops\/backup|cluster(?!\/outbound))\/.*\.ts$/.test(path),
  );
  const filesWith = (pattern: RegExp): string[] =>
    sources.filter(([, text]) => pattern.test(text)).map(([path]) => path);

  it('are all tested here', () => {
    assert.equal(
      filesWith(/\b(sendHttp|streamHttp|sendS3|sendMail|sendToHis|connector\s*\.connect)\b/),
      Object.keys(CLIENTS).toSorted(),
    );
  });

  it('do not make their own connector, except for the HIS worker and the signer, which are given the policy', async (t) => {
    assert.equal(filesWith(/new Connector\b/), [
      'appliance/business/patients/connectors/worker/his-worker-main.ts',
      'appliance/business/patients/consents/signer/signer-main.ts',
    ]);
    const { port, reached } = await openTrap(t);
    const config = signing(`http://127.1:${port}`);
    const job = {
      job: 'sign',
      config,
      policy: policyOf(site),
      isRetry: true,
      timeZone: 'UTC',
      nowWallMs: 0,
    } as const;
    const result = await runSigner(job, clock, 60_000);
    assert.equal(['problem' in result && result.refusal?.destination, reached], [`127.0.0.1:${port}`, []]);
  });

  for (const [file, clients] of Object.entries(CLIENTS)) {
    it(`${file} reaches no Wardline host, and names the rule`, async (t) => {
      const { reached, attempt } = await openTrap(t);
      for (const client of [clients].flat())
        for (const host of FORBIDDEN.filter((one) => !(WITHOUT_IPV6.has(client) && one.includes(':')))) {
          const refusals: Refusal[] = [];
          const shown = await attempt(client, host, {
            policy: policyOf(site),
            onRefused: (one) => refusals.push(one),
          });
          assert.equal(reached, [], host);
          assert.match(shown, /outbound address rule refuses .* only root can add an exception/);
          assert.is(refusals.length, 1, host);
        }
    });

    it(`${file} connects only to the checked answer of a name that changes`, async (t) => {
      const { port, reached, attempt } = await openTrap(t);
      const policy = policyOf({ ...site, outboundExceptions: [{ address: '127.0.0.2', port }] });
      for (const client of [clients].flat()) {
        const answers = [['127.0.0.1', '127.0.0.2']];
        // A library that resolved this name itself would also arrive at 127.0.0.1.
        const send = () =>
          attempt(client, 'localhost', { policy, resolve: async () => answers.pop() ?? ['127.0.0.1'] });
        await send();
        assert.match(await send(), /outbound address rule/);
        assert.equal(reached.splice(0), ['127.0.0.2']);
      }
    });
  }
});

spec('the outbound connector', (it) => {
  it("allows the hospital's other machines, and an exception only on its port", async (t) => {
    const connector = new Connector({
      policy: policyOf({ ...site, outboundExceptions: [{ address: '127.0.0.1', port: 8085 }] }),
    });
    const reasonFor = async (host: string, port: number) =>
      (await connector.findRefusal({ host, port }, t.signal))?.reason;
    for (const host of ['10.77.0.30', '192.168.77.9', '203.0.113.9', '[2001:db8::9]', '127.0.0.1'])
      assert.is(await reasonFor(host, 8085), undefined, host);
    for (const host of ['127.0.0.1', '::1%lo']) assert.is(await reasonFor(host, 2225), 'a loopback address');
  });

  it("follows neither a redirect nor a FHIR server's link to another port", async (t) => {
    const { port, reached } = await openTrap(t);
    const location = `http://127.0.0.1:${port}/`;
    const redirecting = await serveHttp(t, () => ({ status: 307, headers: { location } }));
    await assertRejects(downloadPack(loopbackConnector, redirecting.url), /HTTP 307/);
    const body = { resourceType: 'Bundle', type: 'searchset', link: [{ relation: 'next', url: location }] };
    const fhir = await serveHttp(t, () => ({ body }));
    await assertRejects(testInterface(loopbackConnector, fhirConfig(fhir.url)), /leads to another server/);
    assert.equal(reached, []);
  });

  it('streams an upload, and gives up on a silent server or name server', async (t) => {
    const { url, received } = await serveHttp(t, ({ method }) => (method === 'PUT' ? {} : undefined));
    const content = Buffer.alloc(3_000_000, 'recording');
    await writeToS3(loopbackConnector, url, content);
    assert.ok(received[0]?.body.equals(content));
    const request = {
      method: 'GET',
      url: new URL(url),
      headers: {},
      signal: t.signal,
      idleTimeoutMs: 20,
    } as const;
    await assertRejects(sendHttp(loopbackConnector, request), /no valid response .* timed out/);
    const stuck = new Connector({ policy: policyOf(site), resolve: () => new Promise(() => undefined) });
    await assertRejects(
      stuck.connect({ host: 'his.example', port: 1 }, AbortSignal.timeout(20)),
      /not resolved/,
    );
  });

  it('audits a refused connection once an hour, and again if the store was unavailable', async (t) => {
    const [store, context] = [new FakeStore(), createContext()];
    const connector = openConnector({ ...context, site, nodeId: 'a', store });
    for (const [state, pauseMs, entries] of [
      ['unavailable', 1, 0],
      ['up', 1, 1],
      ['up', 1, 1],
      ['up', 3_600_000, 2],
    ] as const) {
      store.state = state;
      await context.clock.advance(pauseMs);
      await assertRejects(
        connector.connect({ host: '127.0.0.1', port: 2225 }, t.signal),
        /outbound address rule/,
      );
      assert.is(store.statements.length, entries);
    }
    assert.equal(store.statements[0]?.slice(5, 8), ['outboundRefused', '127.0.0.1:2225', 'refused']);
  });
});
