/** A spare gets the site's release from a real host service on a loopback address. Only apt is left out. */
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { findInvalidParam } from '#cluster/base/params.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { adoptRelease, type AdoptOptions } from '#ops/init/adopt-release.js';
import { JOIN_CONTRACT } from '#ops/membership/contract.js';
import { applicantOf, connectToSponsor } from '#ops/membership/join-client.js';
import { createJoinKey, signClaim, siteProofOf, verifierOf } from '#ops/membership/join-key.js';
import { MembershipService } from '#ops/membership/membership-service.js';
import {
  createPrivatePem,
  issueFiles,
  mapKeys,
  stateFile,
  toPublicPem,
} from '#ops/membership/state-files.js';
import { parseToken, pinOf } from '#ops/membership/token.js';
import { signPackage } from '#ops/release/signature.js';
import { packagePath } from '#ops/release/package-files.js';
import { readActiveVersion } from '#ops/upgrade/upgrade-files.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const [OLDER, OF_SITE, NEWER] = ['1.3.0', '1.4.0', '1.5.0'];
const VENDOR = generateKeyPairSync('ed25519');
/** With the signature, the download starts its chunks at 0, 39 and 79 percent. */
const CONTENT = randomBytes(1280 * 1024);
const ADDRESS = '127.77.1.1';

class JumpingClock extends RealClock {
  aheadMs = 0;
  override wallMs(): number {
    return super.wallMs() + this.aheadMs;
  }
}

async function makeMachine(t: TestContext, release: string) {
  const folder = await mkdtemp(`${tmpdir()}/wardline-spare-`);
  t.defer(() => rm(folder, { recursive: true }));
  const wardline = `${folder}/wardline`;
  for (const path of [`${wardline}-releases/${release}`, `${folder}/host`])
    await mkdir(path, { recursive: true });
  await symlink(`${wardline}-releases/${release}`, wardline);
  await writeFile(`${wardline}/release-keys.pem`, VENDOR.publicKey.export({ format: 'pem', type: 'spki' }));
  const keys = mapKeys(createPrivatePem);
  return {
    node: parseNode({ version: 1, nodeId: 'a', paths: { data: folder, config: folder, wardline } }),
    keys,
    publicKeys: mapKeys((service) => toPublicPem(keys[service])),
    versions: { wardline: release, redis: '7.0', rtpengine: '10.5' },
  };
}

async function startSponsor(t: TestContext, release: string, joinVerifier: string, clock: RealClock) {
  const { node, keys, publicKeys, versions } = await makeMachine(t, release);
  const site = parseSite({
    version: 1,
    siteId: 'test',
    layout: 'single',
    locations: [{ id: 'site', subnet: '127.77.1.0/24', gateway: '127.77.1.254' }],
    nodes: [{ id: 'a', location: 'site', role: 'full', address: ADDRESS, serviceAddress: '127.77.1.11' }],
    ports: { host: 10_000 + (process.pid % 10_000) },
  });
  const ca = createClusterCa('test');
  const secrets = { ca, dataKey: 'k', storeKey: createPrivatePem(), sharedSecret: 's', joinVerifier };
  const state = { revision: 1, site, publicKeys: { a: publicKeys }, revoked: [], secrets };
  await stateFile(node).write(state);
  const cert =
    issueFiles(state, 'a', clock.wallMs()).files.find(({ path }) => path === '/host.pem')?.content ?? '';
  const credentials = { ca: ca.certificate, cert, key: keys.host };
  const service = new MembershipService({
    node,
    credentials,
    startApply: () => Promise.resolve(),
    openFirewall: () => Promise.resolve(),
    readVersions: () => Promise.resolve(versions),
    clock,
    log: openLog({ name: 'test', level: 'error' }),
  });
  const server = service.createServer(credentials);
  await once(server.listen(site.ports.host, ADDRESS), 'listening');
  t.defer(async () => {
    server.closeAllConnections();
    await once(server.close(), 'close');
  });
  return { node, versions, panel: service.handlers };
}

async function open(t: TestContext, { ofSpare = OLDER, ofSite = OF_SITE, key = VENDOR.privateKey } = {}) {
  const clock = new JumpingClock();
  const { joinKey, joinVerifier } = createJoinKey();
  const sponsor = await startSponsor(t, ofSite, joinVerifier, clock);
  const kept = `${sponsor.node.paths.wardline}/package.deb`;
  await writeFile(kept, CONTENT);
  await signPackage(kept, ofSite, key);
  const { token, invitationId } = await sponsor.panel.invite({
    kind: 'node',
    hostId: 'b',
    address: '127.77.1.2',
    serviceAddress: '127.77.1.12',
  });

  const spare = await makeMachine(t, ofSpare);
  const claim = { ...parseToken(token), publicKeys: spare.publicKeys };
  const percents: number[] = [];
  /** The content of each file that apt was given. */
  const installed: Buffer[] = [];
  const options: AdoptOptions = {
    ...spare,
    token,
    proof: signClaim(joinKey, claim),
    siteProof: siteProofOf(verifierOf(joinKey), claim),
    path: `${spare.node.paths.data}/download.deb`,
    run: async (...command) => {
      if (command.includes('apt-get')) installed.push(await readFile(command.at(-1) ?? ''));
      return '';
    },
    onProgress: ({ percent }) => void percents.push(percent),
    clock,
  };
  return {
    clock,
    sponsor,
    invitationId,
    client: await connectToSponsor(parseToken(token)),
    kept,
    claim,
    options,
    percents,
    installed,
    adopt: (change: Partial<AdoptOptions> = {}) => adoptRelease({ ...options, ...change }),
    readActive: () => readActiveVersion(spare.node),
  };
}

spec("a spare and the site's release", (it) => {
  for (const ofSpare of [OLDER, NEWER])
    it(`takes ${OF_SITE} instead of ${ofSpare}, and cannot join before`, async (t) => {
      const { client, options, kept, percents, installed, adopt, readActive } = await open(t, { ofSpare });
      for (const name of ['preview', 'join'] as const)
        await assertRejects(client(name, applicantOf(options)), /the site runs 1.4.0/);
      assert.is(await adopt(), true);
      assert.ok(installed[0]?.equals(await readFile(kept)));
      assert.equal([await readActive(), percents], [OF_SITE, [0, 39, 79, 100]]);
    });

  it('needs no package if it has the release', async (t) => {
    const { kept, adopt } = await open(t, { ofSpare: OF_SITE });
    await rm(kept);
    assert.is(await adopt(), false);
  });

  it('is told of a missing package, and then takes an uploaded one', async (t) => {
    const { sponsor, kept, adopt } = await open(t);
    const uploaded = packagePath(sponsor.node);
    await rename(kept, `${kept}.aside`);
    await writeFile(uploaded, CONTENT);
    await signPackage(uploaded, NEWER, VENDOR.privateKey);
    await assertRejects(adopt(), /node a has no signed package/);
    await rename(`${kept}.aside`, uploaded);
    assert.is(await adopt(), true);
  });

  it('gets nothing without a valid token and the join key', async (t) => {
    const { clock, client, claim, options } = await open(t);
    const assertRefused = async (change: object, message: RegExp): Promise<void> => {
      const request = { ...applicantOf(options), offset: 0, ...change };
      for (const name of ['offerRelease', 'readRelease'] as const)
        await assertRejects(client(name, request), message);
    };
    await assertRefused({ secret: '0'.repeat(32) }, /unknown/);
    await assertRefused({ proof: signClaim(createJoinKey().joinKey, claim) }, /join key is wrong/);
    clock.aheadMs = 31 * 60_000;
    await assertRefused({}, /expired/);
  });

  it('downloads nothing on another Debian, or from a site that has another join key', async (t) => {
    const { claim, options, percents, adopt } = await open(t);
    await assertRejects(adopt({ versions: { ...options.versions, rtpengine: '12.5' } }), /rtpengine 12.5/);
    await assertRejects(
      adopt({ siteProof: siteProofOf(createJoinKey().joinVerifier, claim) }),
      /does not lead to the site/,
    );
    assert.equal(percents, []);
  });

  for (const [problem, site] of [
    ['unknown key', { key: generateKeyPairSync('ed25519').privateKey }],
    ['not newer', { ofSite: '1.2.0+20261231120000' }],
    ['lab only', { ofSite: `${OF_SITE}.lab` }],
  ] as const)
    it(`refuses a package (${problem}), and does not download it twice`, async (t) => {
      const { percents, installed, adopt, readActive } = await open(t, site);
      await assertRejects(adopt(), new RegExp(problem));
      await assertRejects(adopt(), /does not trust/);
      assert.equal([await readActive(), installed.length, percents], [OLDER, 0, [0, 39, 79, 100, 100]]);
    });

  for (const [title, part, expected] of [
    ['continues an interrupted download', CONTENT.subarray(0, 2 ** 20), [79, 100]],
    ['repeats a download that a power cut has damaged', Buffer.alloc(2 ** 20), [79, 0, 39, 79, 100]],
  ] as const)
    it(title, async (t) => {
      const { options, percents, adopt } = await open(t);
      await writeFile(options.path, part);
      assert.is(await adopt(), true);
      assert.equal(percents, expected);
    });

  it('keeps its own release if the other cannot be installed or does not run', async (t) => {
    const { adopt, readActive } = await open(t);
    for (const word of ['apt-get', '--help']) {
      const run = (...command: string[]) =>
        command.includes(word) ? Promise.reject(new Error('broken')) : Promise.resolve('');
      await assertRejects(adopt({ run }), /could not be installed: .*broken/);
      assert.is(await readActive(), OLDER);
    }
    assert.is(await adopt(), true);
  });

  it('keeps its token through a download of an hour', async (t) => {
    const { clock, adopt } = await open(t);
    assert.is(await adopt({ onProgress: () => void (clock.aheadMs += 20 * 60_000) }), true);
  });

  it('can be admitted after it has followed an upgrade that came while it waited', async (t) => {
    const { sponsor, invitationId, client, options } = await open(t, { ofSpare: OF_SITE });
    await client('join', applicantOf(options));
    sponsor.versions.wardline = NEWER;
    await assertRejects(async () => sponsor.panel.checkAdmission({ invitationId }), /the site runs 1.5.0/);
    await client('join', applicantOf({ ...options, versions: sponsor.versions }));
    assert.is((await sponsor.panel.checkAdmission({ invitationId })).release, NEWER);
  });
});

// Spares on hospitals' shelves send and expect these values. If this fails, change the code and not the test (ADR 62).
spec('the join protocol of every image', (it) => {
  const claim = { secret: 'a'.repeat(32), pin: 'b'.repeat(32), publicKeys: mapKeys(() => 'key') };

  it('keeps its token, its pin and both proofs', () => {
    assert.equal(parseToken('wl1-CgAAAR0Xqqqqqqqqqqqqqqqqqqqqqru7u7u7u7u7u7u7u7u7u7s'), {
      address: '10.0.0.1',
      port: 7447,
      secret: claim.secret,
      pin: claim.pin,
    });
    assert.is(pinOf({ hostId: 'a', ca: 'ca', fingerprint: 'f' }), '1439c9f94130b557a3fbc11f57af2267');
    assert.is(
      signClaim('ABCD-EFGH', claim),
      'Ilj7Udtk2IRbzMXbLr4JVU9UIUTXbkLqxOdktJ8Fgb6va+gDJgMnvSz/Rg9XqakkcVTiupv7EKtYdi1RmFqqBg==',
    );
    assert.is(
      siteProofOf(verifierOf('ABCD-EFGH'), claim),
      '6c1303e5e9456809d732ec824999b39244a7f3e70445cc9436d4eadf0974b1ff',
    );
  });

  it('needs no further parameter', () => {
    const versions = { wardline: OLDER, redis: '7.0', rtpengine: '10.5' };
    const request = {
      secret: claim.secret,
      proof: 'proof',
      publicKeys: claim.publicKeys,
      versions,
      wallMs: 1,
    };
    assert.is(findInvalidParam(JOIN_CONTRACT.identity.params, {}), undefined);
    assert.is(findInvalidParam(JOIN_CONTRACT.offerRelease.params, request), undefined);
    assert.is(findInvalidParam(JOIN_CONTRACT.readRelease.params, { ...request, offset: 0 }), undefined);
  });

  it('keeps the fields of its responses', async (t) => {
    const { client, options } = await open(t);
    const responses = [
      await client('identity'),
      await client('offerRelease', applicantOf(options)),
      await client('readRelease', { ...applicantOf(options), offset: 0 }),
    ];
    assert.equal(
      responses.map((response) => Object.keys(response ?? {}).join(' ')),
      ['hostId ca fingerprint', 'version bytes sha256 siteProof', 'base64'],
    );
  });
});
