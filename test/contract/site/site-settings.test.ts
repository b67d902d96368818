/** Site-wide settings between host services, and the certificates among them, against openssl. */
import { readFile, stat } from 'node:fs/promises';
import { rootCertificates } from 'node:tls';
import { readTlsMaterial } from '#appliance/sip-engine/running-engine.js';
import { checkTlsMaterial } from '#appliance/sip-engine/transport/tls-material.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { sipEngineFiles } from '#firmware-config/paths/sip-engine-files.js';
import { buildKeyPair, readCertificates } from '#ops/settings/certificate-chain.js';
import { readSettings } from '#ops/membership/settings-files.js';
import { HospitalCa } from '#test/support/hospital-ca.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { HOST_NAME, openSettingsHosts } from '#test/support/settings-hosts.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const PANEL = 'panelCertificate';
const subjectsOf = (pem: string) => readCertificates(pem).map(({ subject }) => subject);

async function open(t: TestContext) {
  const hosts = await openSettingsHosts(t);
  const request = async () =>
    (await hosts.a.change('certificateRequests', { names: [HOST_NAME], hasAddresses: true })) as string;
  const waiting = async () => (await hosts.a.service.handlers.readSettings({ names: [PANEL] })).waiting;
  return { ...hosts, ca: new HospitalCa(makeFolder(t)), request, waiting };
}

spec('a site-wide setting', { deadlineMs: 30_000 }, (it) => {
  it('reaches a node that was off, and is applied once', async (t) => {
    const { a, b, faults, ca, settle, waiting } = await open(t);
    faults.set('b', 'off');
    await a.change(PANEL, ca.issueWithKey(HOST_NAME));
    await settle();
    assert.equal(await waiting(), [{ hostId: 'b' }]);
    faults.set('b', 'failing');
    await settle();
    assert.match((await waiting())[0]?.problem ?? '', 'the command failed');
    faults.clear();
    await b.apply();
    await b.apply();
    assert.equal(await waiting(), []);
    assert.equal(
      b.commands.filter((one) => one.includes('restart')),
      ['systemctl restart wardline-admin.service'],
    );
  });

  it('converges after changes on both nodes', async (t) => {
    const { a, b, ca, settle } = await open(t);
    await a.change('carrierCas', ca.root);
    await a.change(PANEL, ca.issueWithKey(HOST_NAME));
    await b.change(PANEL, null);
    await settle();
    const settings = await readSettings(a.node);
    assert.equal(await readSettings(b.node), settings);
    assert.equal([settings[PANEL]?.value, settings['carrierCas']?.value], [null, ca.root]);
  });

  it('keeps keys from the panel, a witness and a replaced node, and comes from neither machine', async (t) => {
    const { a, b, w, faults, ca, request, settle } = await open(t);
    faults.set('b', 'replaced');
    await a.change(PANEL, ca.issue(await request()));
    for (const host of [b, w]) await host.change('carrierCas', ca.root);
    await settle();
    for (const { node } of [b, w]) assert.equal(Object.keys(await readSettings(node)), ['carrierCas']);
    const names = ['certificateRequests', PANEL];
    assert.equal(Object.keys(await readSettings(a.node)), names);
    assert.not.match(JSON.stringify(await a.service.handlers.readSettings({ names })), 'PRIVATE');
    assert.is((await stat(panelFiles(a.node).hospitalKey)).mode & 0o777, 0o600);
  });
});

spec("the hospital's certificate", { deadlineMs: 30_000 }, (it) => {
  it('is installed on another node than that of its request, also after a later request', async (t) => {
    const { a, b, ca, request, settle } = await open(t);
    const first = await request();
    await request();
    await settle();
    await b.change(PANEL, ca.issue(first));
    await settle();
    const chain = await readFile(panelFiles(a.node).hospitalCertificate, 'utf8');
    assert.equal(subjectsOf(chain), [`CN=${HOST_NAME}`, 'CN=issuing']);
  });

  it('is not replaced by one that clients would refuse', async (t) => {
    const { a, ca, request } = await open(t);
    const [asked, wildcard] = [await request(), ca.issueWithKey('*.hospital.example')];
    await a.change(PANEL, wildcard);
    await a.change('sipCertificate', ca.issue(asked));
    const before = await readSettings(a.node);
    const impostor = new HospitalCa(makeFolder(t));
    for (const [name, value, refusal] of [
      [PANEL, asked, /expected 1 to 20/],
      [PANEL, ca.root + ca.issuing, /no key fits/],
      [PANEL, ca.sign(asked) + ca.root, /incomplete/],
      [PANEL, ca.sign(asked) + impostor.issuing + impostor.root, /incomplete/],
      [PANEL, ca.issue(asked, { extension: 'extendedKeyUsage=clientAuth' }), /trial connection/],
      [PANEL, ca.issue(asked, { extension: 'keyUsage=critical,keyEncipherment' }), /cannot use this key/],
      [PANEL, ca.issueWithKey(HOST_NAME, 'ed25519'), /cannot use this key/],
      [PANEL, ca.issueWithKey(HOST_NAME, 'rsa:1024'), /cannot use this key/],
      [PANEL, ca.issueWithKey('mail.hospital.example'), /lacks wardline/],
      ['sipCertificate', wildcard, /lacks 10\.77\.0\.11/],
      ['chatCertificate', wildcard, /share its key/],
      ['hostName', 'wardline.other.example', /lacks the name/],
      ['hostName', '10.77.0.11', /not a DNS name/],
    ] as const)
      await assertRejects(a.change(name, value), refusal);
    for (const days of [-1, 366])
      await assertRejects(buildKeyPair(wildcard, [], Date.now() + days * DAY_MS), /not valid now/);
    assert.equal(await readSettings(a.node), before);
  });

  it("and a carrier's CA reach the SIP engine without a restart, and can be removed", async (t) => {
    const { a, ca, request, settle } = await open(t);
    const { key: keyFile, certificate: certFile } = makeLoopbackCertificate(makeFolder(t));
    const { hospitalKeyPair: preferredFile, carrierCas: extraCaFile } = sipEngineFiles(a.node);
    const tls = { keyFile, certFile, preferredFile, extraCaFile, rejectUnauthorized: true };
    const read = () => checkTlsMaterial(readTlsMaterial({ tls }));
    const selfSigned = read();
    await a.change('sipCertificate', ca.issue(await request()));
    await a.change('carrierCas', ca.root);
    await settle();
    assert.is(subjectsOf(String(read().cert))[0], `CN=${HOST_NAME}`);
    for (const trusted of [ca.root, rootCertificates[0]!]) assert.ok(String(read().ca).includes(trusted));
    assert.match(a.commands.join(), '--signal=HUP');
    assert.not.match(a.commands.join(), 'restart');
    for (const name of ['sipCertificate', 'carrierCas']) await a.change(name, null);
    await settle();
    assert.equal(read(), selfSigned);
  });
});
