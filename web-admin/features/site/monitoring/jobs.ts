/** The jobs that feed the syslog server and the SNMP agent. They are separate, so that a silent server delays only one. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import {
  SNMP_ALARM_LENGTH_MAX,
  type MonitoringStatus,
  type SnmpStatus,
} from '#cluster/contracts/monitoring.js';
import { syslogSender } from '#cluster/outbound/syslog.js';
import type { Parts } from './feature.js';
import { forwardAlarms, forwardAudit } from './forward-events.js';
import { alarmTextOf } from './public-events.js';

const CRON = '*/10 * * * * *';
/** Longer than a restart of the syslog server. */
const ALARM_AFTER_MS = 5 * MINUTE_MS;
const SNMP_ALARMS_MAX = 100;

function snmpStatusOf(parts: Parts): SnmpStatus {
  const { alarms, nodes, node } = parts.live.siteSnapshot();
  const critical = alarms.filter(({ severity }) => severity === 'critical').length;
  return {
    critical,
    warnings: alarms.length - critical,
    calls: nodes.find(({ nodeId }) => nodeId === node)?.calls ?? 0,
    alarms: alarms
      .slice(0, SNMP_ALARMS_MAX)
      .map((alarm) =>
        `${alarm.severity} ${alarm.code} ${alarmTextOf(parts, alarm)}`.slice(0, SNMP_ALARM_LENGTH_MAX),
      ),
  };
}

/** Returns the first problem. An unreadable audit log must not hold up the alarm about it. */
async function forward(parts: Parts, { syslog, journalProblem }: MonitoringStatus): Promise<string | null> {
  if (syslog === null) return null;
  const send = syslogSender(parts.connector, syslog, parts.settings.node);
  const results = await Promise.allSettled([forwardAlarms(parts, send), forwardAudit(parts, send)]);
  const failed = results.find((result) => result.status === 'rejected');
  return failed === undefined ? journalProblem : describeErrorChain(failed.reason);
}

export function setUp(parts: Parts): void {
  const { commands, live, clock, schedule, settings } = parts;
  let status: MonitoringStatus | undefined;
  let failure: { readonly detail: string; readonly sinceMs: number } | undefined;
  live.addAlarms((): readonly FeatureAlarm[] =>
    failure !== undefined && clock.monotonicMs() - failure.sinceMs >= ALARM_AFTER_MS
      ? [
          {
            code: 'syslogFailing',
            severity: 'warning',
            params: { node: settings.node, detail: failure.detail },
          },
        ]
      : [],
  );
  schedule({
    name: 'syslog',
    cron: CRON,
    run: async () => {
      // The last known server still gets the alarm about a host service that is down.
      status = await commands.ask('host', 'monitoringStatus').catch(() => status);
      const detail = status === undefined ? null : await forward(parts, status);
      failure = detail === null ? undefined : { detail, sinceMs: failure?.sinceMs ?? clock.monotonicMs() };
    },
  });
  schedule({
    name: 'snmp',
    cron: CRON,
    run: async () => {
      if (status?.isSnmpOn === true)
        await commands.ask('host', 'setSnmpStatus', { status: snmpStatusOf(parts) });
    },
  });
}
