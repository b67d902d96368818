import { parseEngineArguments } from '#appliance/sip-engine/config/parse-engine-arguments.js';
import { normaliseNumber } from '#cluster/base/telephone-number.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { dialledForms } from '#firmware-config/derive/dialled-forms.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { renderSipEngineJson, renderSipUsers } from '#firmware-config/render/sip-engine-json.js';
import { sipEngineFiles } from '#firmware-config/paths/sip-engine-files.js';
import { makeLiveStatePassword } from '#firmware-config/secrets/telephony-secrets.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const calls = parseExampleCalls(site);
const node = (nodeId: string, more: object = {}): ReturnType<typeof parseNode> =>
  parseNode({ version: 1, nodeId, ...more });

/** Parses a node's rendered config as the engine would. */
function read(nodeId: string, more: object = {}, configs = calls): ReturnType<typeof parseEngineArguments> {
  const own = node(nodeId, more);
  const files = sipEngineFiles(own);
  const texts: Readonly<Record<string, string>> = {
    [files.configuration]: renderSipEngineJson(site, own, configs),
    [files.controlSecret]: 'secret\n',
  };
  return parseEngineArguments(['--config', files.configuration], {}, (path) => texts[path] ?? '');
}

const sockets = (nodeId: string, more: object = {}): string[] =>
  read(nodeId, more).listen.map(({ protocol, address, port }) => `${protocol}:${address}:${String(port)}`);

const sipTls = { keyFile: '/etc/wardline/sip.key', certFile: '/etc/wardline/sip.pem' };

spec('SIP engine config', (it) => {
  it('has both service addresses of a pair on either node, with the same IDs', () => {
    const expected = ['10.77.0.11', '10.77.0.12'].flatMap((address) => [
      ...['udp', 'tcp'].map((protocol) => `${protocol}:${address}:5060`),
      `tls:${address}:5061`,
    ]);
    assert.equal(sockets('a'), expected);
    assert.equal(sockets('b'), expected);
    assert.equal(read('a').serviceAddresses, read('b').serviceAddresses);
    assert.equal(sockets('d'), ['udp:10.78.0.11:5060', 'tcp:10.78.0.11:5060', 'tls:10.78.0.11:5061']);
  });

  it("uses the hospital's TLS certificate, or a generated one", () => {
    assert.is(read('a').tls?.certFile, sipEngineFiles(node('a')).tlsCertificate);
    const { certFile, ticketKeysFile } = read('a', { sipTls }).tls ?? {};
    assert.equal([certFile, ticketKeysFile], [sipTls.certFile, sipEngineFiles(node('a')).ticketKeys]);
    assert.throws(() => read('a', { sipTls: { keyFile: sipTls.keyFile } }), /sipTls\.certFile: is required/);
  });

  it("verifies carriers' certificates with the configured CA or the public CAs", () => {
    const { caFile, rejectUnauthorized } = read('a').tls ?? {};
    assert.equal([caFile, rejectUnauthorized], [undefined, true]);
    const own = read('a', { sipTls: { caFile: '/etc/wardline/carriers.pem' } }).tls;
    assert.equal([own?.caFile, own?.rejectUnauthorized], ['/etc/wardline/carriers.pem', true]);
    assert.is(own?.certFile, sipEngineFiles(node('a')).tlsCertificate);
  });

  it('challenges phones, but exempts carriers and the other nodes from authentication and per-source limits', () => {
    const { digest, limits } = read('a');
    assert.is(digest?.realm, 'wardline.example');
    assert.ok(digest?.methods.includes('INVITE') && digest.methods.includes('REGISTER'));
    assert.not.ok(digest?.methods.includes('OPTIONS'));
    assert.equal(digest?.algorithms, ['MD5']);
    assert.equal(digest?.exemptSources, ['10.77.0.20', '10.77.0.12', '10.78.0.11']);
    assert.equal(limits.trustedSources, digest?.exemptSources);
  });

  it("prevents phones from registering a carrier's or a node's address", () => {
    assert.equal(read('a').peers, ['10.77.0.20', '10.77.0.12', '10.78.0.11', '10.77.0.11']);
  });

  it("accepts control connections on loopback only, with the node's secret", () => {
    const { control, secret } = read('b');
    assert.equal(control, [{ address: '127.0.0.1', port: 9022 }]);
    assert.is(secret, 'secret');
  });

  it('replicates its dialogs only if the node has a partner', () => {
    const { own, partner } = read('a').continuity ?? {};
    assert.equal(
      [own, partner],
      [
        { host: '127.0.0.1', port: 6379 },
        { host: '127.0.0.1', port: 6380 },
      ],
    );
    assert.is(read('d').continuity, undefined);
  });

  it('routes emergencies without call control to the partner, the external line and its backup', () => {
    const [route, ...others] = read('a').fallback?.routes ?? [];
    assert.equal(others, []);
    assert.equal(route?.users, [
      '+861065129120',
      '00861065129120',
      '861065129120',
      '01065129120',
      '1065129120',
      '+8601065129120',
      '8601065129120',
      '65129120',
      '120',
    ]);
    const identity = '<sip:+861065129000@10.77.0.11>';
    assert.equal(route?.targets, [
      { uri: 'sip:10.77.0.12:5060' },
      { uri: 'sip:120@10.77.0.20:5060', identity },
      { uri: 'sip:120@10.77.0.20:5070', identity },
    ]);
    assert.is(read('d').fallback?.routes[0]?.targets.length, 2);
  });

  it('formats fallback numbers as each carrier requires', () => {
    const { telephony } = calls;
    const trunks = telephony.trunks.map((trunk) => ({
      ...trunk,
      numberFormat: 'national' as const,
      emergencyExternalNumber: '+861088880120',
    }));
    const { fallback } = read('d', {}, { ...calls, telephony: { ...telephony, trunks } });
    assert.equal(fallback?.routes[0]?.targets[0], {
      uri: 'sip:01088880120@10.77.0.20:5060',
      identity: '<sip:01065129000@10.78.0.11>',
    });
  });

  it('lists only dialled forms that call control normalises to the same number', () => {
    const { numberPlan } = calls.routing;
    for (const number of [
      '+861065129120',
      '120',
      '+4930123456',
      '+8613800138000',
      '+862012345678',
      '+864008123123',
    ])
      for (const form of dialledForms(number, numberPlan))
        assert.is(normaliseNumber(form, numberPlan), number, form);
  });

  it('has a user for each seat, and no password', () => {
    const users = JSON.parse(renderSipUsers(calls.telephony)) as Record<string, object>;
    assert.equal(
      Object.keys(users),
      calls.telephony.seats.map(({ user }) => user),
    );
    assert.equal(Object.keys(users['8001'] ?? {}), ['sha256', 'md5']);
  });
});

spec('files of a full node', (it) => {
  it('keep secrets and hashes in root-only files', () => {
    const files = renderNode(site, node('a'), calls);
    const secret = files.filter(({ isSecret }) => isSecret).map(({ path }) => path.split('/').at(-1));
    const live = ['redis-own.conf', 'rtpengine.conf', 'node-live-state.password', 'node-link.key'];
    const ofPair = ['redis-partner.conf', 'sip-live-state.password', 'live-state-key.pem'];
    const ofCalls = [
      'telephony.json',
      'sip-users.json',
      'sip-nonce.key',
      'sip-tickets.key',
      'sip-proxy.key',
      'sip-tie.pem',
    ];
    assert.equal(secret, [
      ...live,
      ...ofPair,
      ...ofCalls,
      'panel-key.pem',
      'panel-first-code-key',
      'public-listener-key.pem',
    ]);
    const password = makeLiveStatePassword(calls.telephony);
    for (const { content, isSecret } of files) assert.ok(isSecret === true || !content.includes(password));
    const { ha1, user } = calls.telephony.seats[0]!;
    for (const { content, isSecret, path } of files)
      assert.is(isSecret === true && path.endsWith('.json'), content.includes(ha1.sha256), `${path} ${user}`);
  });

  it('cannot be rendered without telephony and routing configs, which a witness does not need', () => {
    assert.throws(() => renderNode(site, node('a'), undefined), /node a handles calls/);
    const wide = parseSite(exampleSite('two-two-one'));
    assert.is(renderNode(wide, node('w'), undefined).length, 2);
  });
});
