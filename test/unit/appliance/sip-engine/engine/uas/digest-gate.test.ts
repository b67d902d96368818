import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { digestResponseOf, ha1Of } from '#appliance/sip-engine/digest/digest-response.js';
import { DigestGate, parseCredentials } from '#appliance/sip-engine/engine/uas/digest-gate.js';
import { parseOwnMessage } from '#appliance/sip-engine/engine/message-access.js';
import type { SipFlow } from '#appliance/sip-engine/transport/sip-flow.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const REALM = 'hospital.example';
const URI = 'sip:hospital.example';
const PHONE = '192.0.2.103';

function flowFrom(remoteAddress: string): SipFlow {
  const ours = { localAddress: '192.0.2.11', localPort: 5060 };
  return { protocol: 'udp', isReliable: false, ...ours, remoteAddress, remotePort: 5060 };
}

function requestOf(...authorizations: readonly string[]) {
  const lines = [
    `REGISTER ${URI} SIP/2.0`,
    `Via: SIP/2.0/UDP ${PHONE};branch=z9hG4bKa1`,
    'From: <sip:103@hospital.example>;tag=1',
    'To: <sip:103@hospital.example>',
    'Call-ID: a1@phone',
    'CSeq: 1 REGISTER',
    ...authorizations.map((value) => `Authorization: ${value}`),
    'Content-Length: 0',
  ];
  return parseOwnMessage(Buffer.from(`${lines.join('\r\n')}\r\n\r\n`));
}

function users(...passwords: readonly (readonly [user: string, password: string])[]): string {
  return JSON.stringify(
    Object.fromEntries(
      passwords.map(([user, word]) => [user, { sha256: ha1Of('SHA-256', user, REALM, word) }]),
    ),
  );
}

function gateWith(t: TestContext, credentials: string) {
  const folder = mkdtempSync(join(tmpdir(), 'wardline-digest-'));
  t.defer(() => {
    rmSync(folder, { recursive: true });
  });
  const credentialsFile = join(folder, 'users.json');
  const keyFile = join(folder, 'key');
  writeFileSync(keyFile, Buffer.alloc(32, 7));
  writeFileSync(credentialsFile, credentials);
  const digest = {
    realm: REALM,
    keyFile,
    credentialsFile,
    algorithms: ['SHA-256', 'MD5'] as const,
    methods: ['REGISTER'],
    exemptSources: ['10.9.0.0/16'],
  };
  const heard: string[] = [];
  const clock = new FakeClock();
  const unknown: string[] = [];
  const open = () =>
    new DigestGate({
      digest,
      clock,
      onUnknownUser: (address) => unknown.push(address),
      addressId: 'A',
      metrics: { countRefused: () => undefined },
      penalise: (address) => heard.push(`failed ${address}`),
      vouch: (address) => heard.push(`proved ${address}`),
    });
  return { credentialsFile, keyFile, open, heard, clock, unknown };
}

/** Answers the challenge as a phone would and returns whether the gate accepted the request. */
function isLetIn(gate: DigestGate, user: string, password: string, address = PHONE): boolean {
  const challenge = gate.check(requestOf(), flowFrom(PHONE))?.headers?.[0]?.value ?? '';
  const nonce = /nonce="([^"]+)"/.exec(challenge)?.[1] ?? '';
  const input = { method: 'REGISTER', uri: URI, nonce, nc: '00000001', cnonce: 'c' };
  const response = digestResponseOf('SHA-256', ha1Of('SHA-256', user, REALM, password), input);
  const who = `Digest username="${user}", realm="${REALM}", nonce="${nonce}", uri="${URI}"`;
  const proof = `${who}, response="${response}", algorithm=SHA-256, qop=auth, nc=00000001, cnonce="c"`;
  return gate.check(requestOf(proof), flowFrom(address)) === undefined;
}

spec('digest gate', (it) => {
  it('accepts a phone with the correct password and does not challenge a trunk', (t) => {
    const gate = gateWith(t, users(['103', 'right'])).open();
    assert.ok(isLetIn(gate, '103', 'right'));
    assert.not.ok(isLetIn(gate, '103', 'wrong'));
    assert.is(gate.check(requestOf(), flowFrom('10.9.1.2')), undefined);
    assert.is(gate.check(requestOf(), flowFrom('10.10.1.2'))?.status, 401);
  });

  it('keeps the last refused registration of configured users only', (t) => {
    const gate = gateWith(t, users(['103', 'right'])).open();
    const refused = () =>
      [...gate.refused].map(([user, { reason, address }]) => `${user} ${reason} ${address}`);
    isLetIn(gate, '103', 'right');
    assert.equal(refused(), [], 'the first challenge is no refusal');
    isLetIn(gate, '103', 'wrong');
    assert.equal(refused(), [`103 password ${PHONE}`]);
    isLetIn(gate, 'typo', 'right');
    assert.equal(refused(), [`103 loginName ${PHONE}`]);
    gate.check(requestOf(`Digest realm="${REALM}`), flowFrom(PHONE));
    assert.equal(refused(), [`103 digest ${PHONE}`]);

    const scanned = gateWith(t, users(['104', 'right'])).open();
    isLetIn(scanned, 'admin', 'admin');
    assert.is(scanned.refused.size, 0);
  });

  it('reports the address of a device whose names are both unknown', (t) => {
    const { open, unknown } = gateWith(t, users(['104', 'right']));
    isLetIn(open(), 'admin', 'admin');
    assert.equal(unknown, [PHONE]);
  });

  it('reports a phone that has not responded to the challenge for 5 s, until it does', async (t) => {
    const { open, clock } = gateWith(t, users(['103', 'right']));
    const gate = open();
    const reasonAfter = async (ms: number) => {
      gate.check(requestOf(), flowFrom(PHONE));
      await clock.advance(ms);
      return gate.refused.get('103')?.reason;
    };
    assert.equal([await reasonAfter(4000), await reasonAfter(1000)], [undefined, 'noCredentials']);
    isLetIn(gate, '103', 'right');
    await clock.advance(5000);
    assert.is(gate.refused.size, 0);
  });

  it("authenticates a phone on a trunk's gateway, and nothing else from there", (t) => {
    const [gateway, known] = ['10.9.1.2', users(['port1', 'right'], ['104', 'other'])];
    const gate = gateWith(t, known).open();
    const setPort = (extension: string): void =>
      gate.replace(
        parseCredentials('test', () => JSON.parse(known)),
        ['10.9.0.0/16'],
        [{ user: 'port1', extension, sources: [gateway] }],
      );
    const claim = requestOf(
      `Digest username="port1", realm="${REALM}", nonce="n", uri="${URI}", response="r"`,
    );
    const judge = (address: string) => [
      gate.check(claim, flowFrom(address))?.status,
      gate.findUser(claim, address),
    ];
    setPort('103');
    assert.equal(judge(gateway), [401, 'port1']);
    assert.ok(isLetIn(gate, 'port1', 'right', gateway));
    assert.not.ok(isLetIn(gate, 'port1', 'wrong', gateway));
    assert.not.ok(isLetIn(gate, '104', 'other', gateway));
    assert.equal(judge('10.9.1.3'), [undefined, undefined], 'another trunk');
    setPort('105');
    assert.equal(judge(gateway), [undefined, undefined], 'an outside caller');
  });

  it('reports the source address of failed and successful authentication', (t) => {
    const { open, heard } = gateWith(t, users(['103', 'right']));
    const gate = open();
    isLetIn(gate, '103', 'wrong');
    isLetIn(gate, '103', 'right');
    assert.equal(heard, [`failed ${PHONE}`, `proved ${PHONE}`]);
  });

  it('returns the username from the credentials that it verifies and ignores other parameters and realms', (t) => {
    const gate = gateWith(t, users(['103', 'right'])).open();
    const other = 'Digest username="101", realm="elsewhere", nonce="n", uri="sip:x", response="r"';
    const own = `Digest x-username="101", username="103", realm="${REALM}", nonce="n", uri="${URI}", response="r"`;
    for (const values of [[own], [other, own], [own, other]])
      assert.is(gate.findUser(requestOf(...values), PHONE), '103');
    assert.is(gate.findUser(requestOf(other), PHONE), undefined);
    assert.is(
      gate.findUser(requestOf(own), '10.9.1.2'),
      undefined,
      'an exempt source has no authenticated user',
    );
  });

  it('applies added and removed users on reload', (t) => {
    const { credentialsFile, open } = gateWith(t, users(['103', 'right']));
    const gate = open();
    writeFileSync(credentialsFile, users(['104', 'new']));
    assert.not.ok(isLetIn(gate, '104', 'new'));
    gate.reload();
    assert.ok(isLetIn(gate, '104', 'new'));
    assert.not.ok(isLetIn(gate, '103', 'right'));
  });

  it('rejects an invalid credentials file by name and keeps the previous users', (t) => {
    const { credentialsFile, open } = gateWith(t, users(['103', 'right']));
    const gate = open();
    const bad = ['{"103": secret', '[]', '{"103": "secret"}', '{"103": {"password": "secret"}}'];
    const noHash = ['{"103": {}}', '{"103": {"md5": "secret"}}', `{"103": {"md5": "${'A'.repeat(32)}"}}`];
    for (const text of [...bad, ...noHash]) {
      writeFileSync(credentialsFile, text);
      assert.throws(
        () => {
          gate.reload();
        },
        (error: { code?: string; message: string }) =>
          error.code === 'SIP_BAD_CREDENTIALS' &&
          error.message.includes(credentialsFile) &&
          !error.message.includes('secret'),
      );
    }
    assert.ok(isLetIn(gate, '103', 'right'));
    assert.throws(open, /credentials file for digest/);
  });

  it('fails to open if the key is too short or missing', (t) => {
    const { keyFile, open } = gateWith(t, users(['103', 'right']));
    writeFileSync(keyFile, 'short');
    assert.throws(
      open,
      (error: { code?: string; message: string }) =>
        error.code === 'SIP_BAD_KEY' && /digest[.]keyFile.*5 bytes, 32/.test(error.message),
    );
    rmSync(keyFile);
    assert.throws(open, /digest[.]keyFile.*no such file/);
  });
});
