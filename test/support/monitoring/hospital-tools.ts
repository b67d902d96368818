/** The hospital's side of syslog and SNMP: Debian's rsyslog and snmpwalk, unpacked so that they start no service. */
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { findFileText } from '#cluster/base/durable-file.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { SyslogServer } from '#cluster/schema/monitoring.js';

const FOLDER = '/var/cache/wardline-test/monitoring';
const LIBRARIES = `${FOLDER}/usr/lib/x86_64-linux-gnu`;
const UNPACK = `rm -rf "$0.new" && mkdir -p "$0.new" && cd "$0.new" &&
apt-get download rsyslog rsyslog-openssl libestr0 libfastjson4 snmp libsnmp40 &&
for deb in *.deb; do dpkg --extract "$deb" .; done && mv "$0.new" "$0"`;

const run = (...command: [string, ...string[]]) =>
  runCommand(command, { clock: new RealClock(), deadlineMs: 200_000 });

/** Returns the command that runs one of the programs, with its files in `scratch`. */
export async function ensureTool(program: 'sbin/rsyslogd' | 'bin/snmpwalk', scratch: string) {
  if (!existsSync(FOLDER)) await run('sh', '-c', UNPACK, FOLDER);
  return [
    'env',
    `LD_LIBRARY_PATH=${LIBRARIES}`,
    'MIBS=',
    `SNMP_PERSISTENT_DIR=${scratch}/snmp`,
    `${FOLDER}/usr/${program}`,
  ] as const;
}

/** Each line of `read` has the host, facility and severity, kind and text as rsyslog has parsed them. */
export async function prepareRsyslog(folder: string, host: string) {
  const [key, certificate, config] = [`${folder}/key.pem`, `${folder}/cert.pem`, `${folder}/rsyslog.conf`];
  await mkdir(folder);
  const request = `req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=syslog -addext subjectAltName=IP:${host}`;
  await run('openssl', ...request.split(' '), '-keyout', key, '-out', certificate);
  await writeFile(
    config,
    `global(DefaultNetstreamDriverCAFile="${certificate}" DefaultNetstreamDriverCertFile="${certificate}"
  DefaultNetstreamDriverKeyFile="${key}" net.enableDNS="off")
module(load="imtcp" StreamDriver.Name="ossl" StreamDriver.Mode="1" StreamDriver.AuthMode="anon")
input(type="imtcp" address="${host}" port="6514")
template(name="line" type="string" string="%hostname% %syslogfacility%.%syslogseverity% %msgid% %msg%\\n")
action(type="omfile" file="${folder}/received" template="line")
`,
  );
  const server: SyslogServer = { host, port: 6514, caCertificate: await readFile(certificate, 'utf8') };
  const rsyslogd = await ensureTool('sbin/rsyslogd', folder);
  return {
    server,
    command: [...rsyslogd, '-n', '-iNONE', '-M', `${LIBRARIES}/rsyslog`, '-f', config] as const,
    read: async () => (await findFileText(`${folder}/received`)) ?? '',
  };
}
