/** Routes for the settings of syslog and SNMP, which root keeps on every machine. */
import { X509Certificate } from 'node:crypto';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { isCertificate, trustedCasOf } from '#cluster/base/ca-file.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { fieldsOf } from '#cluster/base/json.js';
import { badField } from '#cluster/base/request-errors.js';
import { SEVERITY, syslogSender } from '#cluster/outbound/syslog.js';
import type { SyslogServer } from '#cluster/schema/monitoring.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { MonitoringView, SnmpInput, SyslogInput } from './schemas.js';

const TEST_DEADLINE_MS = 5000;

async function testServer({ connector, settings, clock }: Parts, server: SyslogServer): Promise<void> {
  const send = syslogSender(connector, server, settings.node, TEST_DEADLINE_MS);
  try {
    await send([
      { kind: 'test', severity: SEVERITY.notice, wallMs: clock.wallMs(), fields: { text: 'Wardline test' } },
    ]);
  } catch (error) {
    const [problem, code] = [describeErrorChain(error), String(fieldsOf(error)['code'])];
    if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') throw badField('host', problem, hints.wrongName.en);
    if (code.startsWith('ERR_SSL_')) throw badField('port', problem, hints.noTls.en);
    if (/CERT|SIGNATURE/.test(code)) throw badField('caCertificate', problem, hints.untrusted.en);
    throw badField('host', problem, hints.unreachable.en);
  }
}

/** @param approval What the second person approves. It has no secrets. */
async function change(
  { commands, identity }: Parts,
  account: AccountRecord,
  setting: { readonly name: 'syslog' | 'snmp'; readonly value: object | null },
  approval: { readonly kind: 'changeSyslogSnmp' | 'stopSyslogSnmp'; readonly subject: string },
  test?: () => Promise<void>,
): Promise<void> {
  await commands.ask('host', 'checkSetting', setting);
  await withApproval(identity, account, approval, async () => {
    await test?.();
    await commands.ask('host', 'changeSetting', setting);
  });
}

const route = routeWith<Parts>();

const stopRoute = (name: 'syslog' | 'snmp', subject: string) =>
  route({
    summary: `Turn off ${subject}, with the approval \`stopSyslogSnmp\``,
    access: OPERATOR_ROLES,
    async handle({ parts, account, audit }) {
      await change(parts, account, { name, value: null }, { kind: 'stopSyslogSnmp', subject });
      audit('syslogSnmpStopped', subject);
    },
  });

export const routes = {
  'GET /api/monitoring': route({
    summary: 'Get the syslog server and the SNMP user, without passwords',
    access: OPERATOR_ROLES,
    response: MonitoringView,
    async handle({ commands }) {
      const { shown, ...rollout } = await commands.ask('host', 'readSettings', { names: ['syslog', 'snmp'] });
      return {
        rollout,
        syslog: (shown['syslog'] ?? null) as MonitoringView['syslog'],
        snmp: (shown['snmp'] ?? null) as MonitoringView['snmp'],
      };
    },
  }),
  'PUT /api/monitoring/syslog': route({
    summary: 'Test and set the syslog server, with the approval `changeSyslogSnmp`',
    access: OPERATOR_ROLES,
    body: SyslogInput,
    revision: ({ commands }) => commands.ask('host', 'settingRevision', { name: 'syslog' }),
    async handle({ parts, account, body, audit }) {
      await checkDestinations(parts, account, { host: body });
      const cas = trustedCasOf(body.caCertificate);
      if (body.caCertificate.trim() !== '' && !(cas.length > 0 && cas.every(isCertificate)))
        throw badField('caCertificate', 'is not a certificate', hints.caCertificate.en);
      const value = { ...body, caCertificate: cas.join('') };
      const trust = cas.map((ca) => `, CA SHA-256 ${new X509Certificate(ca).fingerprint256}`).join('');
      const subject = `Syslog ${value.host}:${String(value.port)}${trust}`;
      await change(parts, account, { name: 'syslog', value }, { kind: 'changeSyslogSnmp', subject }, () =>
        testServer(parts, value),
      );
      audit('syslogSnmpChanged', subject);
    },
  }),
  'DELETE /api/monitoring/syslog': stopRoute('syslog', 'Syslog'),
  'PUT /api/monitoring/snmp': route({
    summary: 'Set the SNMPv3 user and start the agents, with the approval `changeSyslogSnmp`',
    access: OPERATOR_ROLES,
    body: SnmpInput,
    revision: ({ commands }) => commands.ask('host', 'settingRevision', { name: 'snmp' }),
    async handle({ parts, commands, account, body, audit }) {
      if (!(await commands.ask('host', 'monitoringStatus')).isSnmpInstalled)
        throw badField('user', 'snmpd is not installed', hints.noAgent.en);
      const subject = `SNMPv3 ${body.user}, ${body.authProtocol}`;
      await change(parts, account, { name: 'snmp', value: body }, { kind: 'changeSyslogSnmp', subject });
      audit('syslogSnmpChanged', subject);
    },
  }),
  'DELETE /api/monitoring/snmp': stopRoute('snmp', 'SNMP'),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
