/** Phones, trunks and emergency numbers that are changed in the panel while calls are in progress. */
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderNftables } from '#firmware-config/render/nftables.js';
import type { Routing } from '#cluster/schema/routing.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import type { ConfigFile } from '#web-admin/features/telephony/config-file/schemas.js';
import type {
  Answers,
  Applied,
  Credentials,
  DeviceRequest,
  DevicesView,
} from '#web-admin/features/telephony/phones/schemas.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { CallLab, CARRIER_HZ, rings, type Party } from '#test/support/box/call-lab.js';
import { addPhoneAddress } from '#test/support/box/eavesdropper.js';
import {
  clock,
  DR_ADDRESSES,
  makeTestBox,
  SERVICE_ADDRESSES,
  SITE_NODES,
} from '#test/support/box/test-box.js';
import { measureConfigApply } from '#test/support/devices/config-apply.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { PanelClient } from '#test/support/panel/panel-client.js';
import { importFile, placesOf } from '#test/support/panel/import-file.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const NEW_EMERGENCY = '01065129999';
const MAC = '805ec0123456';
const [PHONE, IMPOSTOR] = ['10.77.0.113', '10.77.0.114'];
/** In none of the networks that the site was installed with. */
const CARRIER = '10.77.0.60';
const ACCOUNT = { username: 'hospital', password: 'carrier-secret', expiresSeconds: 600 };
const TRUNK = {
  id: 'second',
  kind: 'registering',
  host: CARRIER,
  allowedSources: [CARRIER],
  user: ACCOUNT.username,
  password: ACCOUNT.password,
  callsMax: 10,
  callerId: '+861065129000',
  drWay: 'manual',
};

spec('phones and trunks in the panel', { deadlineMs: 60_000 }, (it, before) => {
  let lab: CallLab;
  let panel: PanelClient;
  /** A call that lasts through all changes. */
  let lasting: readonly [Party, Party];
  let processes: unknown;
  let ownUrl = '';

  async function ok<T>(method: string, path: string, body?: object): Promise<T> {
    const response = await panel.request<T>(method, path, body);
    assert.is(response.status, 200, `${method} ${path}: ${JSON.stringify(response.body)}`);
    return response.body;
  }

  async function failure(method: string, path: string, body?: object): Promise<readonly unknown[]> {
    const response = await panel.request<{ error?: ErrorBody }>(method, path, body);
    return [response.status, ...(response.body.error?.fields ?? []).map((field) => field.path)];
  }

  /** Fetches a file as a phone does. Returns the HTTP status if there is none. */
  async function fetchFrom(address: string, url: string): Promise<string> {
    const curl = [
      'curl',
      '-sk',
      '-m',
      '10',
      '--interface',
      address,
      '-A',
      'Yealink SIP-T31P',
      '-w',
      '%{http_code}',
      url,
    ];
    const text = await box.runIn('phones', curl, 15_000);
    return text.endsWith('200') ? text.slice(0, -3) : text.slice(-3);
  }

  async function answer(caller: Party, agent: string, hz: number): Promise<readonly [Party, Party]> {
    const { id } = await lab.until(lab.phones, agent, undefined, rings, `${agent} rings`);
    await lab.phones.command({ do: 'answer', call: id });
    const parties = [caller, [lab.phones, agent, id, hz]] as const;
    await lab.waitForTwoWayAudio(...parties);
    return parties;
  }

  const findProcesses = (): Promise<unknown> =>
    Promise.all(
      [...SITE_NODES, 'd'].map(async (id) =>
        (await box.status(id)).services.map(({ name, pid }) => [name, pid]),
      ),
    );

  const runOn = async (id: string, ...command: readonly string[]): Promise<string> =>
    run(diesWithParent(await box.commandOn(id, command)), { clock });

  const mediaSourcesOf = (id: string): Promise<string> =>
    box.runIn(id, ['nft', 'list', 'set', 'inet', 'wardline', 'media-sources']);

  before({ deadlineMs: 150_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    panel = await PanelClient.openFirst(box, 'a');
    await addPhoneAddress(t, box, CARRIER);
    await lab.openCarrier();
    const phone = await lab.plugIn('8005');
    await lab.logIn(phone, '1005');
    const id = await lab.trunk.call('carrier', MAIN, '13800138001');
    lasting = await answer([lab.trunk, 'carrier', id, CARRIER_HZ], '8005', phone.hz);
    processes = await findProcesses();
  });

  it('give a configuration only to the approved device, which registers with it and takes a call', async () => {
    const body = {
      extension: '8013',
      mac: '80:5E:C0:12:34:56',
      vendor: 'yealink',
      departments: ['complaints'],
    };
    const added = await ok<Applied & Credentials>('POST', 'phones', body);
    assert.equal(added.pendingNodes, []);
    const url = `https://${SERVICE_ADDRESSES.b}:8443/provision/${MAC}.cfg`;
    assert.equal([await fetchFrom(PHONE, url), await fetchFrom(IMPOSTOR, url)], ['404', '404']);
    const requests = await ok<DeviceRequest[]>('GET', 'provisioning/requests');
    assert.equal(
      requests.map(({ address, state }) => `${address} ${state}`),
      [`${IMPOSTOR} waiting`, `${PHONE} waiting`],
    );
    await ok('POST', `phones/${added.id}/approve`, { address: PHONE });
    assert.is(await fetchFrom(IMPOSTOR, url), '404');
    const file = await fetchFrom(PHONE, url);
    const setting = (name: string): string => new RegExp(`^${name} = (.*)$`, 'm').exec(file)?.[1] ?? file;
    ownUrl = `${setting('static.auto_provision.server.url')}/${MAC}.cfg`;
    assert.is(await fetchFrom(PHONE, ownUrl), file);
    assert.is(await fetchFrom(PHONE, url), '404', 'the first use of the key ends the approval');
    assert.is(await fetchFrom(PHONE, ownUrl.replace(/[0-9a-f]{32}/, '0'.repeat(32))), '404');
    assert.match(
      await fetchFrom(PHONE, ownUrl.replace(SERVICE_ADDRESSES.b, DR_ADDRESSES.d)),
      setting('account.1.password'),
    );

    const server = (name: string) => ({
      address: setting(`${name}.address`),
      port: Number(setting(`${name}.port`)),
    });
    const phone = await lab.plugIn('8013', {
      address: PHONE,
      user: setting('account.1.auth_name'),
      password: setting('account.1.password'),
      protocol: setting('account.1.sip_server.1.transport_type') === '2' ? 'tls' : 'udp',
      isSecure: setting('account.1.srtp_encryption') === '2',
      server: server('account.1.sip_server.1'),
      fallbacks: [server('account.1.sip_server.2'), server('account.2.sip_server.1')],
    });
    await lab.logIn(phone, '1011');
    const id = await lab.trunk.call('carrier', '01065129315', '13800138002');
    await answer([lab.trunk, 'carrier', id, CARRIER_HZ], '8013', phone.hz);
    const tested = await ok<Answers>('POST', `phones/${added.id}/test`);
    assert.equal(
      tested.map(({ node, status }) => `${node} ${String(status)}`),
      ['a 200', 'b 200', 'd 200'],
    );
    const resynced = await ok<Answers>('POST', `phones/${added.id}/resync`);
    assert.equal(
      resynced.map(({ status }) => status),
      [200],
    );
    await lab.trunk.command({ do: 'hangUp', call: id });
    await waitFor('the CDR gives the encryption of both legs', async () => {
      const rows = await lab.query(
        `SELECT detail ->> 'callerEncryption', detail ->> 'encryption' FROM call_steps
        WHERE call_id IN (SELECT call_id FROM calls WHERE seat = 'seat-8013') ORDER BY step_no`,
      );
      const found = rows.flat().filter((value) => value !== null);
      return found.map(String).join() === 'sip+rtp,tls+srtp' || notYet(found);
    });
  });

  it('keep passwords out of the store and of ordinary reads, and lock out a revoked device', async () => {
    const { password } = await ok<Credentials>('POST', 'phones/seat-8013/credentials');
    const shown = [
      await ok('GET', 'devices'),
      await ok('GET', 'devices?version=2'),
      await ok('POST', 'config-file/export', {}),
    ];
    const stored = await lab.query("SELECT json FROM config_versions WHERE kind = 'devices'");
    assert.not.match(
      JSON.stringify([shown, stored]),
      new RegExp(`${password ?? ''}|demo-80|sha256|provisioningKey|scrypt`),
    );
    await ok('POST', 'phones/seat-8013/password', { isDeviceRevoked: true });
    assert.is(await fetchFrom(PHONE, ownUrl), '404');
    assert.is.not(await lab.phones.register('8013'), 200);
  });

  it('refuse duplicates, unknown phones and a file with bad lines, and change nothing', async () => {
    const { version } = await ok<DevicesView>('GET', 'devices');
    assert.equal(await failure('POST', 'phones', { extension: '8001', user: 'other' }), [400, 'extension']);
    assert.equal(await failure('DELETE', 'phones/seat-9999'), [404]);
    const duties = { departments: [], skills: [], takesEmergencies: false };
    assert.equal(await failure('POST', 'staff/seats/seat-9999', duties), [404]);
    const csv = 'extension,user,departments\n8020,,\nx,,\n8020,twin,\n8022,,nowhere\n';
    const post = (body: object) => ok('POST', 'devices/import/phones', body);
    assert.equal(placesOf(await importFile(post, csv)), ['3:extension', '4:extension', '5:departments']);
    assert.is((await ok<DevicesView>('GET', 'devices')).version, version);
    const { result } = await importFile<{ phones: Credentials[] }>(post, 'extension\n8020\n8021\n');
    assert.equal(
      result?.phones.map(({ password }) => password?.length),
      [24, 24],
    );
  });

  it('carry a call on a new trunk, which continues when the trunk and the phone are deleted', async () => {
    const server = { address: SERVICE_ADDRESSES.a, port: 5060 };
    await lab.phones.open({
      agent: 'second',
      address: CARRIER,
      port: 5060,
      hz: 900,
      server,
      subscriber: ACCOUNT,
    });
    assert.equal((await ok<Applied>('POST', 'trunks', TRUNK)).pendingNodes, []);
    for (const node of SITE_NODES)
      await waitFor(`${node} has registered and probed the trunk`, async () => {
        const trunk = (await box.requestCallControl(node, 'trunks')).at(-1);
        return (trunk?.isUp === true && trunk.registrations?.[0]?.isRegistered === true) || notYet(trunk);
      });
    // Reload the firewall as it was rendered at the installation.
    const site = parseSite(labSite());
    const rules = renderNftables(
      site,
      parseNode({ version: 1, nodeId: 'b' }),
      parseExampleCalls(site).telephony,
    );
    await runOn('b', 'sh', '-c', 'printf %s "$0" | nft -f -', rules);
    for (const node of [...SITE_NODES, 'd']) assert.match(await mediaSourcesOf(node), CARRIER);
    const phone = await lab.plugIn('8007');
    await lab.logIn(phone, '1007');
    const id = await lab.phones.call('second', '01065129114', '13800138003');
    const parties = await answer([lab.phones, 'second', id, 900], '8007', phone.hz);
    const [status] = await ok<{ channels: object }[]>('GET', 'devices/status');
    assert.equal(status?.channels, { main: 1, second: 1 });
    await ok('DELETE', 'trunks/second');
    await ok('DELETE', 'phones/seat-8007');
    await lab.waitForTwoWayAudio(...parties);
    await lab.phones.command({ do: 'hangUp', call: id });
    await lab.until(
      lab.phones,
      '8007',
      parties[1][2],
      ({ progress }) => progress === 'over',
      'the call ends',
    );
    assert.is.not(await lab.phones.register('8007'), 200);
  });

  it('are exported with a passphrase and imported again', async () => {
    const passphrase = 'four unrelated words here';
    const file = await ok<ConfigFile>('POST', 'config-file/export', { passphrase });
    assert.ok((file.flows?.length ?? 0) > 0);
    const before = await ok<Credentials>('POST', 'phones/seat-8020/credentials');
    await ok('DELETE', 'phones/seat-8020');
    assert.equal(await failure('POST', 'config-file/import', { file, passphrase: 'some other passphrase' }), [
      400,
      'passphrase',
    ]);
    assert.is(
      (await failure('POST', 'config-file/import', { file: { ...file, trunks: [] }, passphrase }))[0],
      400,
    );
    assert.equal((await ok<Applied>('POST', 'config-file/import', { file, passphrase })).pendingNodes, []);
    assert.equal(await ok('POST', 'phones/seat-8020/credentials'), before);
  });

  it('reach every node without a restart or a break in the first call', async () => {
    const samples = [];
    for (let trial = 0; trial < 3; trial += 1)
      samples.push(
        Math.round(
          await measureConfigApply(lab.phones, {
            add: async (phone) => (await panel.request<Applied & Credentials>('POST', 'phones', phone)).body,
            remove: (id) => panel.request('DELETE', `phones/${id}`),
          }),
        ),
      );
    process.stdout.write(`configApplyMs: ${samples.join(' ')}\n`);
    await lab.waitForTwoWayAudio(...lasting);
    assert.equal(await findProcesses(), processes);
    await lab.trunk.command({ do: 'hangUp', call: lasting[0][2] });
  });

  it('survive a restart of the SIP engine without call control, as does a new emergency number', async () => {
    await ok('POST', 'trunks', TRUNK);
    const { config } = (await ok<{ status: { config: Routing } }>('GET', 'routing')).status;
    const rule = { id: 'new-line', number: '+861065129999', departmentId: 'emergency', isEmergency: true };
    const proposed = await ok<Applied>('POST', 'routing/versions', {
      config: { ...config, numbers: [...config.numbers, rule] },
    });
    await ok('POST', `routing/versions/${String(proposed.version)}/activate`);
    const phone = await lab.plugIn('8002', {}, 'b');
    await lab.logIn(phone, '1002');
    await waitFor('the engine has saved the number', () =>
      runOn('a', 'grep', '-c', NEW_EMERGENCY, '/var/lib/wardline/sip-engine/peers.json'),
    );
    await waitFor('the partner has the number', async () => {
      const { version } = await box.requestCallControl('b', 'routing');
      return version === proposed.version || notYet(version);
    });
    const pidOf = async (name: string) =>
      (await box.status('a')).services.find((one) => one.name === name && one.state === 'Up')?.pid;
    const engine = await pidOf('sip-engine');
    const thawed = box.freezeService('a', 'calls', 15_000);
    await box.killService('a', 'sip-engine');
    await waitFor(
      'the engine has restarted',
      async () => ![engine, undefined].includes(await pidOf('sip-engine')),
    );
    const id = await lab.phones.call('second', NEW_EMERGENCY, '13800138004');
    await answer([lab.phones, 'second', id, 900], '8002', phone.hz);
    assert.is((await box.requestEngine('a', 'status')).relayed, 1);
    await thawed;
  });
});
