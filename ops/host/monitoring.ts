/** This machine's part in syslog and SNMP. The panel sends the audit log and the alarms itself. */
import { chmod, mkdir } from 'node:fs/promises';
import { replaceFile } from '#cluster/base/durable-file.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { every } from '#cluster/base/every.js';
import { fieldsOf } from '#cluster/base/json.js';
import { runCommand } from '#cluster/base/run-command.js';
import { Connector } from '#cluster/outbound/connector.js';
import { policyOf } from '#cluster/outbound/policy.js';
import { syslogSender } from '#cluster/outbound/syslog.js';
import type { SyslogServer } from '#cluster/schema/monitoring.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { readSettings } from '../membership/settings-files.js';
import { isSnmpInstalled, renderSnmpStatus, snmpStatusFolder } from '../settings/snmp.js';
import { forwardJournal } from './forward-journal.js';
import type { HostContext, HostHandlers } from './host-context.js';

const INTERVAL_MS = 10_000;

export async function openMonitoring({
  site,
  node,
  clock,
  log,
}: HostContext): Promise<HostHandlers<'monitoringStatus' | 'setSnmpStatus'>> {
  const folder = snmpStatusFolder(node);
  await mkdir(folder, { recursive: true })
    .then(() => chmod(folder, 0o755))
    .catch((error: unknown) => {
      log.warn({ err: error }, 'cannot create the folder of the SNMP agent');
    });
  const connector = new Connector({ policy: policyOf(site) });
  const readOwn = async () => {
    const { syslog, snmp } = await readSettings(node);
    return {
      syslog: (syslog?.value ?? null) as SyslogServer | null,
      isSnmpOn: (snmp?.value ?? null) !== null,
    };
  };
  let journalProblem: string | null = null;
  every(INTERVAL_MS, { clock }, async () => {
    try {
      const { syslog } = await readOwn();
      if (syslog !== null)
        await forwardJournal(
          `${hostFiles(node).folder}/syslog-cursor`,
          (...options) => runCommand(['journalctl', ...options], { clock }),
          syslogSender(connector, syslog, node.nodeId),
        );
      journalProblem = null;
    } catch (error) {
      if (journalProblem === null)
        log.warn({ code: fieldsOf(error)['code'] }, 'cannot forward the journal; retrying');
      // The error of a command quotes its output, which here is the unfiltered journal.
      journalProblem = isOperatingError(error, 'COMMAND_FAILED')
        ? 'cannot read the journal'
        : describeErrorChain(error);
    }
  });
  return {
    monitoringStatus: async () => ({
      ...(await readOwn()),
      journalProblem,
      isSnmpInstalled: isSnmpInstalled(),
    }),
    setSnmpStatus: async ({ status }) => {
      await replaceFile(`${folder}/status`, renderSnmpStatus(status), { mode: 0o644 });
      return null;
    },
  };
}
