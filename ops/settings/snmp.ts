/** Runs Debian's snmpd in a unit of its own: unprivileged, read-only, and for one SNMPv3 user with encryption. */
import { existsSync } from 'node:fs';
import { fieldsOf } from '#cluster/base/json.js';
import type { SnmpStatus } from '#cluster/contracts/monitoring.js';
import { SNMP_AUTH_PROTOCOLS, SNMP_PATTERNS, type SnmpUser } from '#cluster/schema/monitoring.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { sandboxLines } from '#firmware-config/render/systemd-sandbox.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { opsErrors } from '../errors.js';
import type { SettingKind } from './setting-kind.js';

const SNMPD = '/usr/sbin/snmpd';
const UNIT = 'wardline-snmp.service';
const CREDENTIALS = `/run/credentials/${UNIT}`;
const STATE = '/var/lib/wardline-snmp';
/** Where the agent sees `snmpStatusFolder`, whose parent it may not enter. */
const STATUS = '/run/wardline-snmp';
const VALUES = ['critical', 'warnings', 'calls', 'alarms'] as const;

/** The lists of processes and connections are left out: they show command lines and the addresses of patients. */
const VIEW = {
  system: '.1.3.6.1.2.1.1',
  interfaces: '.1.3.6.1.2.1.2',
  hrSystemUptime: '.1.3.6.1.2.1.25.1.1',
  hrStorage: '.1.3.6.1.2.1.25.2',
  hrProcessorTable: '.1.3.6.1.2.1.25.3.3',
  ifMIB: '.1.3.6.1.2.1.31',
  memory: '.1.3.6.1.4.1.2021.4',
  laTable: '.1.3.6.1.4.1.2021.10',
  systemStats: '.1.3.6.1.4.1.2021.11',
  nsExtendOutput1Line: '.1.3.6.1.4.1.8072.1.3.2.3.1.1',
  nsExtendOutput2Table: '.1.3.6.1.4.1.8072.1.3.2.4',
};

/** A status that is a minute old reads -1, because a dead panel must not keep reporting that all is well. */
const READ_VALUE = `[ -n "$(find "$1" -mmin -1 2>/dev/null)" ] && exec sed -n "s/^$2 //p" "$1"
echo -1
`;

export const isSnmpInstalled = (): boolean => existsSync(SNMPD);
export const snmpStatusFolder = (node: NodeConfig): string => `${hostFiles(node).runFolder}/snmp`;

export function renderSnmpStatus(status: SnmpStatus): string {
  return VALUES.flatMap((name) =>
    [status[name]].flat().map((value) => `${name} ${String(value).replaceAll(/\p{Cc}/gu, ' ')}\n`),
  ).join('');
}

function renderConfig(
  { user, authProtocol, authPassword, privacyPassword }: SnmpUser,
  node: NodeConfig,
): string {
  return [
    `createUser ${user} ${authProtocol} "${authPassword}" AES "${privacyPassword}"`,
    `rouser ${user} priv -V wardline`,
    ...Object.values(VIEW).map((oid) => `view wardline included ${oid}`),
    // The appliance has no swap space, which the agent reports as an error.
    ...['100', '101'].map((error) => `view wardline excluded ${VIEW.memory}.${error}`),
    `sysName wardline-${node.nodeId}`,
    'skipNFSInHostResources true',
    'dontLogTCPWrappersConnects true',
    ...VALUES.map((name) => `extend ${name} /bin/sh ${CREDENTIALS}/snmp-value.sh ${STATUS}/status ${name}`),
    '',
  ].join('\n');
}

function renderUnit(node: NodeConfig): string {
  const { config, wardline } = node.paths;
  const user = 'Debian-snmp';
  const forgetUsers = `-/bin/sed -i /^usmUser/d ${STATE}/snmpd.conf`;
  return [
    '[Unit]',
    'Description=Wardline: SNMP agent',
    'After=network.target wardline-host.service',
    '# This file outlives a reset of the node and the removal of the package.',
    `ConditionFileNotEmpty=${config}/snmpd.conf`,
    `ConditionPathExists=${wardline}`,
    'StartLimitIntervalSec=0',
    '',
    '[Service]',
    'Type=notify',
    `User=${user}`,
    `LoadCredential=snmpd.conf:${config}/snmpd.conf`,
    `LoadCredential=snmp-value.sh:${config}/snmp-value.sh`,
    `BindReadOnlyPaths=${snmpStatusFolder(node)}:${STATUS}`,
    'StateDirectory=wardline-snmp',
    `Environment=MIBS= SNMP_PERSISTENT_DIR=${STATE}`,
    '# Managers rely on the saved engine ID and boot count (RFC 3414 section 2.2), but old keys must not be kept.',
    `ExecStartPre=${forgetUsers}`,
    `ExecStart=${SNMPD} -f -r -LOw -I -smux,mteTrigger,mteTriggerConf -C -c ${STATE}/snmpd.conf,${CREDENTIALS}/snmpd.conf udp:161`,
    `ExecStopPost=${forgetUsers}`,
    'Restart=always',
    'RestartSec=10',
    'Nice=10',
    'MemoryMax=128M',
    ...sandboxLines({
      user,
      capabilities: ['net_bind_service'],
      needs: ['interfaces', 'machineStatistics'],
      writablePaths: [],
    }),
    '',
    '[Install]',
    'WantedBy=multi-user.target',
    '',
  ].join('\n');
}

export const snmp: SettingKind<SnmpUser> = {
  isForWitness: true,
  restore: 'returns',
  accept(input) {
    const read = (field: keyof SnmpUser, pattern: string): string => {
      const value = fieldsOf(input)[field];
      if (typeof value === 'string' && new RegExp(pattern, 'u').test(value)) return value;
      throw opsErrors.HOST_BAD_COMMAND({ field, problem: `expected a match of ${pattern}` });
    };
    return {
      user: read('user', SNMP_PATTERNS.user),
      authProtocol: read('authProtocol', `^(${SNMP_AUTH_PROTOCOLS.join('|')})$`) as SnmpUser['authProtocol'],
      authPassword: read('authPassword', SNMP_PATTERNS.password),
      privacyPassword: read('privacyPassword', SNMP_PATTERNS.password),
    };
  },
  show: ({ user, authProtocol }) => ({ user, authProtocol }),
  render: (value, node) => [
    { path: `${node.paths.config}/snmpd.conf`, content: value === null ? '' : renderConfig(value, node) },
    { path: `${node.paths.config}/snmp-value.sh`, content: READ_VALUE },
    // In /etc/systemd/system, `wardline apply` would delete it as obsolete.
    { path: `/usr/local/lib/systemd/system/${UNIT}`, content: renderUnit(node), isPublic: true },
  ],
  async activate(run, value) {
    if (value === null) return run('systemctl', 'disable', '--now', UNIT);
    if (!isSnmpInstalled()) throw new Error("Debian's package snmpd is not installed on this machine");
    await run('systemctl', 'enable', UNIT);
    return run('systemctl', 'restart', UNIT);
  },
};
