/** The start check, and the setup's handling of DNS and of a slow machine. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { NO_NETWORK_SETTINGS } from '#firmware-config/derive/network.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { pkiFiles, vaultFiles } from '#firmware-config/paths/recording-files.js';
import { RESOLVER_FILE, TIME_SOURCES_FILE } from '#firmware-config/render/machine-network.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { checkDnsAnswers } from '#ops/init/check-dns.js';
import { startPatiently } from '#ops/init/slow-start.js';
import { checkBootDisks, checkUnlocking } from '#ops/start-check/check-disks.js';
import { checkDns, checkPorts, checkTime } from '#ops/start-check/check-network.js';
import { checkCertificates, checkVault } from '#ops/start-check/check-services.js';
import { found, type Probes } from '#ops/start-check/probes.js';
import { HEALTHY } from '#test/support/hardware/example-hardware.js';
import { SleeplessClock } from '#test/support/run-with-crashes.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { decideHardwareAlarms } from '#web-admin/features/site/hardware/model/decide-alarms.js';

const node = parseNode({ version: 1, nodeId: 'a' });
const FROM_ISO = { '/etc/wardline-appliance': '', '/dev/md/system': '' };

/** @param outputs Keyed by a word of the command. Any other command fails. */
function machine(files: Record<string, string>, outputs: Record<string, string> = {}): Probes {
  return {
    pipe: () => Promise.reject(new Error('the command has failed')),
    exists: (path) => path in files,
    findText: async (path) => files[path],
    async run(...command) {
      const word = command.find((one) => one in outputs);
      if (word === undefined) throw new Error('the command has failed');
      return outputs[word]!;
    },
  };
}

/** It knows only ntp.example (RFC 1035, section 4.1). */
async function startDnsServer() {
  const socket = createSocket('udp4', (query, { port, address }) => {
    const isKnown = query.includes('\u0003ntp\u0007example');
    const question = query.subarray(12, query.indexOf(0, 12) + 5);
    const head = Buffer.from(isKnown ? '81800001000100000000' : '81830001000000000000', 'hex');
    const answer = Buffer.from(isKnown ? 'c00c000100010000003c00040a00007b' : '', 'hex');
    socket.send([query.subarray(0, 2), head, question, answer], port, address);
  });
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  return { address: `127.0.0.1:${socket.address().port}`, close: () => void socket.close() };
}

spec('the start check', (it) => {
  it('believes only a TPM that has released the key', async () => {
    const check = async (options: string, outputs: Record<string, string>) =>
      (await checkUnlocking(machine({ ...FROM_ISO, '/proc/cmdline': options }, outputs))).finding;
    const luks = 'rd.luks.name=1=system';
    assert.is(await check(luks, { '--token-only': '' }), 'tpmUnlocks');
    assert.is(await check(luks, { luksDump: '0: systemd-tpm2' }), 'tpmRefuses');
    assert.is(await check(`${luks} rd.luks.options=tpm2-device=auto`, { luksDump: '' }), 'tpmRefuses');
    assert.is(await check(luks, { luksDump: '' }), 'passphrase');
    assert.is(await check('ro', {}), 'notEncrypted');
    assert.equal(await checkUnlocking(machine({})), found('notManaged'));
  });

  it('looks at the boot loader of each disk, and at both arrays', async () => {
    const check = (slots: string, outputs: Record<string, string>) => {
      const mdstat = `md1 : active raid1 sda2[0] nvme0n1p2[1]\n [UU]\nmd2 : active raid1 sda3[0] nvme0n1p3[1]\n [${slots}]\n`;
      const links = { '/dev/md/boot': '/dev/md1\n', '/dev/md/system': '/dev/md2\n' };
      return checkBootDisks(machine({ ...FROM_ISO, '/proc/mdstat': mdstat }, { ...links, ...outputs }));
    };
    assert.equal(await check('UU', { test: '', unshare: '' }), found('disksBoot', ['nvme0n1', 'sda']));
    assert.equal(await check('UU', { test: '', '/dev/sda1': '' }), found('loaderDamaged', ['nvme0n1']));
    assert.equal(await check('U_', { test: '', unshare: '' }), found('mirrorIncomplete'));
    assert.equal(await check('UU', { '/boot/vmlinuz': '' }), found('kernelMissing', ['/boot/initrd.img']));
  });

  it('names the missing port of a bond', async () => {
    const ip = JSON.stringify([{ ifname: 'eno1', link_type: 'ether', flags: [], addr_info: [] }]);
    const service = { ports: ['eno1', 'eno2'], address: '10.0.0.1/24', gateway: '10.0.0.254' };
    assert.equal(
      await checkPorts(machine({}, { ip }), { ...NO_NETWORK_SETTINGS, service }),
      found('portMissing', ['eno2']),
    );
  });

  it('tells a silent time server from one that is refused', async () => {
    const check = async (chronyc: string) => (await checkTime(machine({}, { chronyc }))).finding;
    assert.is(await check('^,*,10.0.0.1,1,6,377'), 'synchronised');
    assert.is(await check('^,?,10.0.0.1,1,6,377'), 'timeRefused');
    assert.is(await check('^,*,10.0.0.1,1,6,0'), 'noTime');
  });

  it("asks each DNS server, and looks up the time server's name", async (t) => {
    const dns = await startDnsServer();
    t.defer(dns.close);
    const check = (servers: string[], name: string) => {
      const files = {
        [RESOLVER_FILE]: servers.map((one) => `nameserver ${one}\n`).join(''),
        [TIME_SOURCES_FILE]: `server ${name} iburst prefer\n`,
      };
      return checkDns(machine(files, { 'ntp.example': '' }));
    };
    assert.equal(await check([dns.address], 'ntp.example'), found('dnsAnswers', [dns.address]));
    assert.equal(
      await check([dns.address, '127.0.0.1:1'], 'ntp.example'),
      found('dnsSilent', ['127.0.0.1:1']),
    );
    assert.equal(await check([], 'gone.example'), found('nameUnknown', ['gone.example']));
    assert.equal(await check([], '10.0.0.1'), found('noDns'));
  });

  it('finds a certificate that is damaged, out of date or has another key', async () => {
    const [own, other] = [createClusterCa('own'), createClusterCa('other')];
    const [{ ca, cert, key }, panel] = [pkiFiles(node, 'host'), panelFiles(node)];
    const intact = { [ca]: own.certificate, [cert]: own.certificate, [key]: own.key };
    const check = async (files: Record<string, string>, year = 2030) =>
      (await checkCertificates(machine({ ...intact, ...files }), node, Date.UTC(year, 0))).detail;
    assert.is(await check({ [panel.hospitalCertificate]: '' }), '');
    assert.is(await check({ [panel.hospitalCertificate]: '', [panel.hospitalKey]: '' }), '');
    assert.is(await check({ [cert]: '' }), 'host.pem');
    for (const year of [1960, 10_001]) assert.is(await check({}, year), 'ca.pem, host.pem');
    assert.match(
      await check({ [panel.hospitalCertificate]: own.certificate, [panel.hospitalKey]: other.key }),
      'hospital',
    );
  });

  it('expects only an unlocked vault with a stored PIN to unlock itself', () => {
    const withPin = machine({ [`${vaultFiles(node).folder}/pin`]: '' });
    assert.equal(checkVault(withPin, node, 'unsealed'), found('vaultUnlocks'));
    assert.equal(checkVault(withPin, node, 'wrongPin'), found('vaultNotReady'));
    assert.equal(checkVault(machine({}), node, 'unsealed'), found('vaultNeedsPin'));
  });

  it('raises an alarm for a fault, but not for a choice', () => {
    const checks = [
      { topic: 'unlocking', ...found('tpmRefuses') },
      { topic: 'vault', ...found('vaultNeedsPin') },
    ] as const;
    assert.equal(decideHardwareAlarms('a', { ...HEALTHY, start: { checkedWallMs: 0, checks } }), [
      { code: 'start.tpmRefuses', severity: 'warning', params: { node: 'a' } },
    ]);
  });
});

spec('the setup of an appliance', (it) => {
  it('takes a host name only with a DNS server that knows it', async (t) => {
    const dns = await startDnsServer();
    t.defer(dns.close);
    const [dnsServers, blank] = [[dns.address], { isAppliance: true, dnsServers: [] }];
    await checkDnsAnswers({ timeServer: '10.0.0.1' }, blank);
    await checkDnsAnswers({ timeServer: 'ntp.example', dnsServers }, blank);
    await checkDnsAnswers({ timeServer: 'ntp.example' }, { ...blank, dnsServers });
    await assertRejects(checkDnsAnswers({ timeServer: 'ntp.example' }, blank), /dnsServers/);
    await assertRejects(checkDnsAnswers({ trunk: { host: 'sip.example' } }, blank), /dnsServers/);
    await assertRejects(checkDnsAnswers({ timeServer: 'npt.example', dnsServers }, blank), /timeServer/);
    await assertRejects(checkDnsAnswers({ dnsServers }, { ...blank, isAppliance: false }), /not managed/);
  });

  it('gives the services more time after a timeout, but not after another failure', async () => {
    const clock = new SleeplessClock();
    const setUp = (failsAfterMs: number, isCured: boolean) => {
      let isExtended = false;
      const start = async () => {
        if (isExtended) return;
        await clock.sleep(failsAfterMs);
        throw new Error('a job has failed');
      };
      const extend = async () => {
        isExtended = isCured;
      };
      return startPatiently(start, extend, clock);
    };
    await setUp(61_000, true);
    await assertRejects(setUp(2000, true), /a job has failed/);
    await assertRejects(setUp(61_000, false), /a job has failed/);
  });
});
