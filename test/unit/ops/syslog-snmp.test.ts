/** What root forwards of the journal, and what it lets into snmpd.conf. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import type { SendSyslog } from '#cluster/outbound/syslog.js';
import { forwardJournal } from '#ops/host/forward-journal.js';
import type { SettingContext } from '#ops/settings/setting-kind.js';
import { renderSnmpStatus, snmp } from '#ops/settings/snmp.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const logged = (line: object) => ({ _SYSTEMD_UNIT: 'wardline-calls.service', MESSAGE: JSON.stringify(line) });

async function openJournal(t: TestContext, entries: readonly object[]) {
  const folder = await mkdtemp(`${tmpdir()}/wardline-journal-`);
  t.defer(() => rm(folder, { recursive: true }));
  const journalctl = async (...options: string[]) => {
    const start = Number(/--after-cursor=(\d+)/.exec(options.join(' '))?.[1] ?? -1) + 1;
    const lines = entries.map((entry, index) => JSON.stringify({ ...entry, __CURSOR: String(index) }));
    return lines.slice(start, start + 1000).join('\n');
  };
  const sent: string[] = [];
  const keep: SendSyslog = async (messages) => {
    sent.push(
      ...messages.map(({ kind, fields }) => [kind, ...Object.values(fields)].filter(Boolean).join(' ')),
    );
  };
  return { sent, forward: (send = keep) => forwardJournal(`${folder}/cursor`, journalctl, send) };
}

spec("root's part in syslog and SNMP", (it) => {
  it('forwards fixed texts, faults and logins, and nothing that may name a patient', async (t) => {
    const { sent, forward } = await openJournal(t, [
      logged({
        level: 'warn',
        msg: 'lookup failed',
        who: 'Zhang',
        err: { code: 'HIS_DOWN', message: 'Zhang' },
      }),
      logged({
        level: 'error',
        msg: 'no bed for Zhang',
        err: { code: 'Zhang', message: 'no bed for Zhang: full' },
      }),
      logged({ level: 'error', msg: 'cannot call 张三 at 13800138000' }),
      logged({ level: 'info', msg: 'call started' }),
      { _SYSTEMD_UNIT: 'wardline-rtpengine.service', PRIORITY: '3', MESSAGE: 'Zhang' },
      { _SYSTEMD_UNIT: 'wardline-admin.service', MESSAGE: [0, 1] },
      { _COMM: 'sshd', _UID: '999', MESSAGE: 'Zhang' },
      { _COMM: 'systemd', _PID: '1', PRIORITY: '6', MESSAGE: 'Started grep Zhang' },
      { _COMM: 'sshd', _UID: '0', MESSAGE: 'Accepted publickey for root from 10.0.0.9' },
      { _TRANSPORT: 'kernel', PRIORITY: '2', MESSAGE: 'Disk failure on sdb3' },
    ]);
    await forward();
    assert.equal(sent, [
      'service calls lookup failed HIS_DOWN',
      'service calls',
      'service calls cannot call [removed] at [removed]',
      'login sshd Accepted publickey for root from 10.0.0.9',
      'system kernel Disk failure on sdb3',
    ]);
  });

  it("forwards the console's logins, but neither its output nor another user's imitation", async (t) => {
    const line = { SYSLOG_IDENTIFIER: 'wardline-console', _UID: '0', _TRANSPORT: 'syslog' };
    const { sent, forward } = await openJournal(t, [
      { ...line, _SYSTEMD_UNIT: 'wardline-console@tty1.service', MESSAGE: 'console login failed' },
      { ...line, _UID: '999', MESSAGE: 'Zhang' },
      { ...line, _TRANSPORT: 'stdout', MESSAGE: 'Zhang' },
    ]);
    await forward();
    assert.equal(sent, ['login console console login failed']);
  });

  it('sends every line once after an outage of several pages', async (t) => {
    const texts = Array.from({ length: 2500 }, (_, index) => `line ${String(index)}`);
    const { sent, forward } = await openJournal(
      t,
      texts.map((msg) => logged({ level: 'warn', msg })),
    );
    await assertRejects(
      forward(() => Promise.reject(new Error('refused'))),
      /refused/,
    );
    await forward();
    await forward();
    assert.equal(
      sent,
      texts.map((text) => `service calls ${text}`),
    );
  });

  it('lets the panel add neither a directive nor a value', () => {
    const user = {
      user: 'nms',
      authProtocol: 'SHA',
      authPassword: 'hush-hush',
      privacyPassword: 'hush-hush',
    } as const;
    const accept = (change: object) => snmp.accept({ ...user, ...change }, {} as SettingContext);
    assert.equal(accept({ extend: '/bin/sh' }), user);
    for (const [field, value] of Object.entries(user))
      for (const more of ['\n', '\nrocommunity public', '"', '\\', ' noauth'])
        assert.throws(() => accept({ [field]: value + more }), new RegExp(field));
    assert.equal(snmp.show(user), { user: 'nms', authProtocol: 'SHA' });
    assert.is(
      renderSnmpStatus({ critical: 1, warnings: 0, calls: 2, alarms: ['trunk\ncritical 0'] }),
      'critical 1\nwarnings 0\ncalls 2\nalarms trunk critical 0\n',
    );
  });
});
