/** Syslog to a real rsyslog, SNMP from a real snmpwalk, and the end of support. */
import { inNamespace } from '#ops/tooling/lab/shell.js';
import { use } from '../containers/console-steps.js';
import { SLOW } from '../containers/operator.js';
import { ensureTool, prepareRsyslog } from '../monitoring/hospital-tools.js';
import { RunningProgram } from '../running-program.js';
import { assert, assertRejects, type Define } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import type { AppliancePair } from './appliance-pair.js';

const HOSPITAL = '10.77.0.254';
const USER = {
  user: 'nms',
  authProtocol: 'SHA-256',
  authPassword: 'a=b$c%d[e]',
  privacyPassword: "p'q;r`stu",
};
/** As the guide gives it. */
const CRITICAL = '.1.3.6.1.4.1.8072.1.3.2.3.1.1.8.99.114.105.116.105.99.97.108';
const LONG = { deadlineMs: 600_000 };

function untilMatch(read: () => Promise<string>, pattern: RegExp): Promise<unknown> {
  return waitFor(
    `${String(pattern)} appears`,
    () => read().then((text) => pattern.test(text) || notYet(text.slice(-800))),
    SLOW,
  );
}

function untilApplied({ operator }: AppliancePair): Promise<unknown> {
  return untilMatch(
    async () => JSON.stringify((await operator.call('GET /api/monitoring')).rollout),
    /"waiting":\[\]/,
  );
}

async function openSnmpPort({ operator, approved }: AppliancePair): Promise<void> {
  const read = () => operator.call('GET /api/network/:hostId', undefined, 'b');
  const openings = [{ name: 'SNMP', protocol: 'udp', port: 161, sources: [HOSPITAL] }];
  const settings = { ...(await read()).settings, openings };
  const { changeId } = await approved(() => operator.call('PUT /api/network/:hostId', settings, 'b'));
  await untilMatch(async () => (await read()).change?.phase ?? '', /waiting/);
  await operator.call('POST /api/network/:hostId/verdict', { changeId, verdict: 'keep' }, 'b');
}

export function monitoringCases(it: Define, get: () => AppliancePair): void {
  it('sends audit events, alarms and faults to rsyslog, also those of an outage', LONG, async (t) => {
    const { site, b, operator, approved } = get();
    const { server, command, read } = await prepareRsyslog(`${site.folder}/rsyslog`, HOSPITAL);
    const [program, ...words] = inNamespace(site.router, command);
    const start = () => new RunningProgram(program, words).endWith(t, 'SIGKILL');
    const rsyslog = start();
    await untilMatch(() => site.runInRouter(['ss', '-ltn']), /:6514 /);
    await assertRejects(
      approved(() => operator.call('PUT /api/monitoring/syslog', { ...server, caCertificate: '' })),
      /"caCertificate"/,
    );
    await approved(() => operator.call('PUT /api/monitoring/syslog', server));
    await untilApplied(get());
    await untilMatch(
      read,
      /^wardline-a 13\.6 audit .*"action":"syslogSnmpChanged","outcome":"done","user":"\w/m,
    );
    // A new site has no backup target, among other things.
    await untilMatch(read, /^wardline-b 16\.\d alarm /m);
    await waitFor('b follows its journal', () => b.run('cat /var/lib/wardline/host/syslog-cursor'), SLOW);
    await use(t, b, 'Recovery > Site status');
    await untilMatch(read, /^wardline-b 10\.5 login \{"source":"console","text":"console login with/m);

    rsyslog.child.kill();
    await rsyslog.ended();
    // More than a page follows the line, so it arrives only if b continues from its cursor.
    const line = JSON.stringify({ level: 'error', msg: 'the probe has failed', who: 'Zhang San' });
    await b.run('cat >/run/probe && seq 1500 >>/run/probe', `Zhang San\n${line}\n`);
    await b.run(`systemd-run --wait --unit=wardline-probe sh -c 'cat /run/probe; sleep 5'`);
    await assertRejects(
      operator.call('PUT /api/monitoring/syslog', { ...server, host: '127.0.0.1' }),
      /OUTBOUND_REFUSED/,
    );
    await untilMatch(() => b.run('journalctl -u wardline-host -n 50'), /cannot forward the journal/);
    start();
    await untilMatch(read, /^wardline-b 16\.3 service \{"source":"probe","text":"the probe has failed"\}$/m);
    await untilMatch(read, /^wardline-a 13\.4 audit .*"outboundRefused"/m);
    assert.not.match(await read(), /Zhang|one-time code/);
    await approved(() => operator.call('DELETE /api/monitoring/syslog'));
  });

  it(
    'answers snmpwalk for the encrypted SNMPv3 user only, and never reports a dead panel as healthy',
    LONG,
    async () => {
      const { site, b, operator, approved } = get();
      const snmpwalk = await ensureTool('bin/snmpwalk', site.folder);
      const walk = (options: string, oid = CRITICAL) =>
        site.runInRouter([
          ...snmpwalk,
          `--clientaddr=${HOSPITAL}`,
          '-On',
          '-t3',
          '-r1',
          ...options.split(' '),
          '10.77.0.2',
          oid,
        ]);
      const as = (password = USER.authPassword, level = 'authPriv') =>
        `-v3 -l ${level} -u nms -a SHA-256 -A ${password} -x AES -X ${USER.privacyPassword}`;
      assert.not.match(await b.run('ss -lun'), /:161 /);
      await approved(() => operator.call('PUT /api/monitoring/snmp', USER));
      await untilApplied(get());
      await assertRejects(walk(as()), /Timeout/);
      await openSnmpPort(get());

      await untilMatch(() => walk(as()), /STRING: "\d+"/);
      const all = await walk(as(), '.1');
      for (const shown of [/"wardline-b"/, /"eth0"/, /"Physical memory"/, /"(warning|critical) \w/])
        assert.match(all, shown);
      assert.not.match(all, 'out of swap');
      // Connections and processes.
      assert.not.match(all, /^\.1\.3\.6\.1\.2\.1\.(6|25\.4)\./m);
      await assertRejects(walk('-v2c -c public'), /Timeout/);
      await assertRejects(walk(as(USER.authPassword, 'authNoPriv')), /authorizationError/);

      await approved(() =>
        operator.call('PUT /api/monitoring/snmp', { ...USER, authPassword: 'the-next-one' }),
      );
      await untilApplied(get());
      await assertRejects(walk(as()), /Authentication failure/);
      await b.run('systemctl stop wardline-admin && touch -d "-2 minutes" /run/wardline/host/snmp/status');
      await untilMatch(() => walk(as('the-next-one')), /STRING: "-1"/);
      await b.powerOff();
      await b.powerOn();
      await untilMatch(() => walk(as('the-next-one')), /STRING: "\d+"/);

      await approved(() => operator.call('DELETE /api/monitoring/snmp'));
      await untilApplied(get());
      assert.not.match(await b.run('ss -lun'), /:161 /);
    },
  );

  it("shows when the support of both appliances' Debian ends", async () => {
    const read = async () => JSON.stringify(await get().operator.call('GET /api/end-of-support'));
    await untilMatch(
      read,
      /"part":"debian","version":"12[\d.]*","hostIds":\["a","b"\],"lastDay":"2028-06-30"/,
    );
  });
}
