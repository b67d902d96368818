/** An appliance in a slow virtual machine, whose hospital has a Windows server for DNS and the time. */
import { ContainerSite } from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import { ANSWERS, Operator, SLOW } from '#test/support/containers/operator.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SERVER = '127.0.0.77';
/** Gives its own address for the hospital's names, and the time as W32Time does on its own clock: with 10 s of root dispersion. */
const WINDOWS_SERVER = `
const serve = (port, reply) => {
  const socket = require('dgram').createSocket('udp4', (query, from) => socket.send(reply(query), from.port, from.address));
  socket.bind(port, '${SERVER}');
};
const hex = (text) => Buffer.from(text, 'hex');
serve(53, (query) => {
  const question = query.subarray(12, query.indexOf(0, 12) + 5);
  const isA = question.at(-3) === 1 && question.includes('hospital');
  return [query.subarray(0, 2), hex('81800001000' + Number(isA) + '00000000'), question, hex(isA ? 'c00c000100010000003c00047f00004d' : '')];
});
serve(123, (query) => {
  const now = Buffer.alloc(8);
  now.writeBigUInt64BE(BigInt.asUintN(64, (BigInt(Date.now() + 2208988800000) << 32n) / 1000n));
  return [hex('1c0106fa00000000000a00004c4f434c'), now, query.subarray(40, 48), now, now];
});`;

spec('the first start of an appliance', { deadlineMs: 600_000 }, (it, before) => {
  let site: ContainerSite;
  let a: Container;
  let operator: Operator;
  const init = (answers: object) =>
    a.run(
      'wardline init --answers -',
      JSON.stringify({ ...ANSWERS, timeServer: 'dc.hospital.example', ...answers }),
    );
  const waitForLine = (pattern: RegExp) =>
    waitFor(
      `the check shows ${String(pattern)}`,
      async () => {
        const output = await a.run('wardline start-check');
        return pattern.test(output) ? output : notYet(output);
      },
      SLOW,
    );

  before({ deadlineMs: 1_200_000 }, async (t) => {
    site = await ContainerSite.start();
    t.defer(() => site.stop());
    a = await site.addAppliance('a', '10.77.0.1');
    await a.run(
      'cat >/srv/windows.cjs; systemd-run --unit=windows /opt/wardline/bin/node /srv/windows.cjs',
      WINDOWS_SERVER,
    );
    const override = (unit: string, content: string) =>
      a.run(
        `install -D -m 644 /dev/null /run/systemd/system/${unit}.d/test.conf; cat >/run/systemd/system/${unit}.d/test.conf`,
        content,
      );
    // A container may not set the clock.
    await override(
      'chrony.service',
      '[Unit]\nConditionCapability=\n[Service]\nExecStart=\nExecStart=!/usr/sbin/chronyd -x\n',
    );
    // This start lasts until systemd allows it more than the usual minute.
    const stall = 'while systemctl show -P TimeoutStartUSec %n | grep -qx 1min; do sleep 1; done';
    await override('wardline-host.service', `[Service]\nExecStartPre=+sh -c '${stall}'\n`);
    await a.run('systemctl daemon-reload; systemctl restart chrony');
  });

  it("refuses a time server's name without DNS", async () => {
    await assertRejects(init({}), /dnsServers/);
  });

  it('is set up although a service needs more than a minute', async () => {
    operator = await Operator.logIn(site, await init({ dnsServers: [SERVER] }));
    assert.is(await a.run('systemctl show -P TimeoutStartUSec wardline-host'), '10min\n');
    assert.match(await a.run('cat /etc/wardline-network.json'), SERVER);
  });

  it("follows the Windows server, which chrony's defaults refuse", async () => {
    assert.match(
      await waitForLine(/clock follows.*127\.0\.0\.77/),
      /Every DNS server answers[^]*certificates are valid/,
    );
    await a.run('rm /etc/chrony/conf.d/wardline.conf; systemctl restart chrony');
    await assertRejects(a.run('chronyc waitsync 12 0 0 1'), /waitsync/);
    await waitForLine(/not accepted/);
  });

  it('shows in the panel that the DNS server has gone', async () => {
    await a.run(
      'systemctl is-active wardline-start-check.timer && systemctl stop windows && systemctl restart wardline-start-check',
    );
    const isShown = async () => {
      const [machine] = await operator.call('GET /api/hardware');
      const checks = machine?.status?.start?.checks ?? [];
      return checks.some(({ finding }) => finding === 'dnsSilent') || notYet(checks);
    };
    await waitFor('the panel shows the fault', isShown, SLOW);
  });
});
