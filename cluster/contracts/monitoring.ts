/** The host service's methods for syslog and SNMP. The settings themselves change through site-settings.ts. */
import { method } from '../base/contract.js';
import { array, integer, object, text, type ObjectOf } from '../base/params.js';
import type { SyslogServer } from '../schema/monitoring.js';

export interface MonitoringStatus {
  readonly syslog: SyslogServer | null;
  /** Why the last attempt to forward the journal has failed. */
  readonly journalProblem: string | null;
  readonly isSnmpInstalled: boolean;
  readonly isSnmpOn: boolean;
}

export const SNMP_ALARM_LENGTH_MAX = 250;

const snmpStatus = {
  critical: integer(0),
  warnings: integer(0),
  calls: integer(0),
  alarms: array(text(SNMP_ALARM_LENGTH_MAX)),
};
export type SnmpStatus = ObjectOf<typeof snmpStatus>;

export const MONITORING_CONTRACT = {
  monitoringStatus: method({}).returns<MonitoringStatus>(),
  /** Sets what the SNMP agent reports during the next minute. */
  setSnmpStatus: method({ status: object(snmpStatus) }).returns<null>(),
};
