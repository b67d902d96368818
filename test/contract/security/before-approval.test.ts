/** Nothing that one panel user has supplied is run, loaded, mounted or connected to before its approval (ADR 139). */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { HOST_CONTRACT, type HostContract } from '#cluster/contracts/host.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { planSpeech } from '#firmware-config/services/plan-speech.js';
import { sandboxLines } from '#firmware-config/render/systemd-sandbox.js';
import { planTestUnit } from '#ops/host/speech-pack.js';
import { SETTING_KINDS } from '#ops/settings/kinds.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { openSettingsHosts } from '#test/support/settings-hosts.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openTestStore } from '#test/support/store/test-store.js';

/**
 * - `reads`: it changes nothing, and takes at most the name of a machine, a service or a setting.
 * - `validates`: it parses a user's input, and may ask the machine's own name servers. It keeps nothing.
 * - `fixed`: it runs Wardline's own steps. A user chooses only whether, when and on which machine.
 * - `data`: it writes validated values into a file or a firewall set, from which nothing is run or contacted.
 * - `signed`: it stores bytes, and opens them only if a release key has signed them.
 * - `joinKey`: it admits only a machine that has the join key, which is root's.
 * - `approved`: it runs, loads, mounts or connects to a user's input. The panel calls it only within `withApproval`, or
 *   for a setting or an operation that was approved that way.
 */
type Kind = 'reads' | 'validates' | 'fixed' | 'data' | 'signed' | 'joinKey' | 'approved';

const OPERATIONS: Readonly<Record<keyof HostContract, Kind>> = {
  hardwareStatus: 'reads',
  setUps: 'approved',

  membership: 'reads',
  invite: 'joinKey',
  removeInvitation: 'fixed',
  checkAdmission: 'reads',
  admit: 'joinKey',
  releaseInvitation: 'joinKey',
  checkRemoval: 'reads',
  removeHost: 'fixed',
  syncHost: 'fixed',
  rotationStatus: 'reads',
  checkRotation: 'reads',
  advanceRotation: 'fixed',

  monitoringStatus: 'reads',
  setSnmpStatus: 'data',

  networkStatus: 'reads',
  checkNetwork: 'validates',
  changeNetwork: 'approved',
  settleNetwork: 'fixed',

  listAddresses: 'reads',
  planAddresses: 'validates',
  checkAddresses: 'validates',
  tryAddresses: 'approved',
  probeAddresses: 'approved',
  endAddressTrial: 'fixed',
  commitAddresses: 'approved',

  uploadPackage: 'signed',
  finishPackage: 'signed',
  upgradeStatus: 'reads',
  advanceUpgrade: 'signed',

  readSettings: 'reads',
  reviewSettings: 'reads',
  settingRevision: 'reads',
  checkSetting: 'validates',
  changeSetting: 'approved',
  fileSettings: 'reads',
  backUpSettings: 'reads',
  restoreSettings: 'approved',

  setMediaNetworks: 'data',
  testSpeechPack: 'approved',
  useSpeech: 'approved',
  openShare: 'approved',
  hostStatus: 'reads',
  hostFacts: 'reads',
  inspectHost: 'reads',
  usageHistory: 'reads',
  readLog: 'reads',
  measureCapacity: 'fixed',
  restartMachine: 'fixed',
  services: 'reads',
  controlService: 'fixed',
};

/** What `changeSetting` does with each setting. A request for a certificate only makes a key. */
const SETTINGS: Readonly<Record<string, Kind>> = {
  snmp: 'approved',
  syslog: 'approved',
  hostName: 'approved',
  certificateRequests: 'data',
  panelCertificate: 'approved',
  sipCertificate: 'approved',
  chatCertificate: 'approved',
  carrierCas: 'approved',
  ldap: 'approved',
  oidc: 'approved',
};

const groups = [{ group: 'cn=staff,dc=example', roles: ['auditor'], departments: [] }];
/** Each form names a server on this port of 127.0.0.1. A share has a fixed port, so its test shows by failing. */
const FORMS: Readonly<Record<string, (port: number) => readonly [path: string, body: object]>> = {
  'an SMB share': () => [
    'backup-target',
    { kind: 'smb', share: '//127.0.0.1/a', username: 'u', password: 'p' },
  ],
  'an NFS share': () => ['backup-target', { kind: 'nfs', share: '127.0.0.1:/a' }],
  'an S3 bucket': (port) => [
    'backup-target',
    {
      kind: 's3',
      endpoint: `http://127.0.0.1:${String(port)}`,
      bucket: 'backups',
      region: 'r',
      accessKeyId: 'key',
      secretAccessKey: 'secret',
    },
  ],
  'a syslog server': (port) => ['monitoring/syslog', { host: '127.0.0.1', port, caCertificate: '' }],
  'a directory': (port) => [
    'sign-in/ldap',
    {
      servers: [`ldaps://127.0.0.1:${String(port)}`],
      readerDn: 'cn=reader,dc=example',
      userBaseDn: 'dc=example',
      secret: 'secret',
      testUser: 'wang',
      groups,
    },
  ],
  'an OpenID provider': (port) => [
    'sign-in/oidc',
    {
      issuer: `https://127.0.0.1:${String(port)}`,
      clientId: 'wardline',
      names: { zh: '医院', en: 'Hospital' },
      secret: 'secret',
      groups,
    },
  ],
};

/** Opens a panel, and a server that counts its connections and hangs up. */
async function open(t: TestContext) {
  const dialled: unknown[] = [];
  const server = createServer((socket) => dialled.push(socket.destroy().localPort));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.defer(() => server.close());
  const { port } = server.address() as AddressInfo;
  const panel = await openPanel({ database: await openTestStore(t), dataFolder: makeFolder(t) });
  t.defer(() => panel.server.close());
  (await openSettingsHosts(t)).serve(panel.answers);
  await panel.server.ready();
  return { panel, port, dialled };
}

spec('before an approval', { deadlineMs: 60_000 }, (it) => {
  it('every operation and setting of the host service is classified', () => {
    assert.equal(Object.keys(OPERATIONS).toSorted(), Object.keys(HOST_CONTRACT).toSorted());
    assert.equal(Object.keys(SETTINGS).toSorted(), [...SETTING_KINDS.keys()].toSorted());
  });

  for (const [name, formOf] of Object.entries(FORMS))
    it(`${name} is only validated, and its test follows the approval`, async (t) => {
      const { panel, port, dialled } = await open(t);
      const [path, payload] = formOf(port);
      const role = path.startsWith('sign-in') ? 'securityAdministrator' : 'operations';
      const headers = panel.headers(await panel.logIn([role]));
      const save = async (): Promise<string> =>
        (await panel.server.inject({ method: 'PUT', url: `/api/${path}`, headers, payload })).body;
      const response = await save();
      const acts = panel.commands
        .filter(({ service }) => service === 'host')
        .filter(({ method }) => !['reads', 'validates'].includes(OPERATIONS[method as keyof HostContract]));
      assert.equal([acts, dialled], [[], []]);
      assert.match(response, 'PANEL_APPROVAL_REQUIRED');
      await approvePending(panel);
      const tested = await save();
      assert.ok('share' in payload ? tested.includes('no usable answer') : dialled.length > 0, tested);
    });
});

spec("a speech pack's test", (it) => {
  it("has the speech process's user and sandbox, no network, and nothing to write to", () => {
    const node = parseNode({ version: 1, nodeId: 'a' });
    const properties = planTestUnit(node).map((word) => word.replace('--property=', ''));
    const sandbox = sandboxLines(planSpeech(node)).filter((line) => !/^#|^ReadWritePaths/.test(line));
    for (const line of ['User=wardline-speech', 'Group=wardline-speech', 'PrivateNetwork=yes', ...sandbox])
      assert.ok(properties.includes(line), line);
    assert.not.match(properties.join(' '), /ReadWritePaths|CAP_|#/);
  });
});
