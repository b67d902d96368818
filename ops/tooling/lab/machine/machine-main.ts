/**
 * Supervisor of one lab machine, started by the boot script inside the machine's namespaces. Its arguments are the
 * machine's state folder and, if not all, the services to start first. Writes one JSON object per line to standard output: {"event":"report",...} whenever a service
 * comes up, crashes or is given up, and {"event":"ready"} once every service has been tried.
 */
import { existsSync, readdirSync } from 'node:fs';
import { appendFile, cp, mkdir, readFile, rm } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { callRpc, serveRpc, type RpcParams } from '#cluster/base/local-rpc.js';
import { businessFiles } from '#firmware-config/paths/business-files.js';
import type { NetworkSettings } from '#cluster/schema/network.js';
import { networkSettingsPath } from '#firmware-config/paths/host-files.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import { nftablesPath, renderNftables } from '#firmware-config/render/nftables.js';
import { renderNetworkSysctl, renderNode } from '#firmware-config/render/render-node.js';
import { writeRendered } from '#firmware-config/render/write-rendered.js';
import { restartFolder } from '#firmware-config/paths/restart-commands.js';
import { speechFiles } from '#firmware-config/paths/speech-files.js';
import { writeSetting } from '#firmware-config/load/recogniser-setting.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import type { ServiceSpec } from '#firmware-config/services/service-spec.js';
import type { ServiceAction } from '../../../host/service-manager-port.js';
import { enableDemoLogin, skipKeyCeremony } from '../demo-login.js';
import type { NodeServices, RunService } from '../demo/node-services.js';
import { run } from '../shell.js';
import { fillDisk, freeDisk } from './fill-disk.js';
import { findAddresses, findOpenFilesHardMax } from './inspect.js';
import { inspectMachine } from './inspection.js';
import { machineLayout, type MachineConfigs } from './machine-layout.js';
import { sendSignal } from './send-signal.js';
import { installSteppedClock, stepClock } from './stepped-clock.js';
import { Supervisor } from './supervisor.js';
import { openUserTable } from './user-table.js';

/** A planned move may take five seconds. */
const NODE_DEADLINE_MS = 7000;
const RESTART_POLL_INTERVAL_MS = 200;

const DEMO_NETWORK: NetworkSettings = {
  dnsServers: [],
  timeServers: ['ntp.hospital.example'],
  openings: [{ name: 'Zabbix agent', protocol: 'tcp', port: 10_050, sources: ['10.30.0.5'] }],
};

const clock = new RealClock();
const [stateFolder = '', ...firstServices] = process.argv.slice(2);
const layout = machineLayout(stateFolder);

// Use systemd's umask instead of the user's, so that services can read the files written here.
process.umask(0o022);

function emit(event: object): void {
  process.stdout.write(`${JSON.stringify(event)}\n`);
}

/** Saves the memory and start time of a service that a test does not use. Upgrades and status pages still see it run. */
function asPlaceholder({ watchdogSeconds: _unused, ...service }: ServiceSpec): ServiceSpec {
  return { ...service, command: ['/bin/sleep', 'infinity'], prepare: [], readiness: 'started' };
}

const configs = JSON.parse(await readFile(layout.configs, 'utf8')) as MachineConfigs;
const { root, site, node, calls, pki, speech, hasDemoLogin = false, hasPublicListener = false } = configs;
const clockFolder = `${root}/var/lib/lab-clock`;
const clockEnvironment = configs.hasSteppedClock === true ? await installSteppedClock(clockFolder) : {};
const planned = skipKeyCeremony(planServices(site, node))
  .map((service) => (service.name === 'public' && !hasPublicListener ? asPlaceholder(service) : service))
  .map((service) =>
    service.name === 'host' ? { ...service, environment: { WARDLINE_LAB_MACHINE: stateFolder } } : service,
  )
  .map((service) => ({ ...service, environment: { ...service.environment, ...clockEnvironment } }));
const services = hasDemoLogin ? enableDemoLogin(planned) : planned;
const isIsolated = root === '';

/** Lets the commands that prepare a service find its user, which the host's /etc/passwd does not have. */
function withOwnUsers(service: ServiceSpec): ServiceSpec {
  const environment = [
    'LD_PRELOAD=libnss_wrapper.so',
    `NSS_WRAPPER_PASSWD=${root}/etc/passwd`,
    `NSS_WRAPPER_GROUP=${root}/etc/group`,
  ];
  return { ...service, prepare: service.prepare.map((command) => ['env', ...environment, ...command]) };
}

if (!isIsolated) {
  // As after the boot script, only the data folder survives a power cut.
  for (const folder of ['/etc', '/run']) await rm(root + folder, { recursive: true, force: true });
  for (const file of ['/etc/passwd', '/etc/group']) await cp(file, root + file, { dereference: true });
}

const users = await openUserTable(
  (path, text) => appendFile(root + path, text),
  [
    // The panels write to one backup target, so their user has the same ID on every machine.
    ...services.filter(({ name }) => name === 'admin'),
    ...services.flatMap((service) => [
      service,
      ...service.directories.map(({ owner, group }) => ({ user: owner, group })),
    ]),
  ],
);
await writeRendered([...renderNode(site, node, calls), ...pki]);
// Most lab sites are not managed, and start faster without these modules.
const loadApply = () => import('./lab-apply.js');
if (configs.member !== undefined) await (await loadApply()).bootMember(node, configs.member, clock.wallMs());
if (hasDemoLogin)
  await writeRendered([{ path: networkSettingsPath(node.paths), content: JSON.stringify(DEMO_NETWORK) }]);
if (isIsolated) {
  const settings = Object.entries(renderNetworkSysctl(site, node)).map(([name, value]) => `${name}=${value}`);
  if (settings.length > 0) await run(['sysctl', '-qw', ...settings], { clock });
  const content = renderNftables(site, node, calls.telephony, await readNetwork(node.paths));
  await writeRendered([{ path: nftablesPath(node), content }]);
  await run(['nft', '-f', nftablesPath(node)], { clock });
}
if (speech !== undefined && !existsSync(speechFiles(node).setting))
  await writeSetting(speechFiles(node).setting, speech);
await mkdir(layout.logs, { recursive: true });
await mkdir(`${root}/run/notify`, { recursive: true });

const supervisor = new Supervisor(isIsolated ? services : services.map(withOwnUsers), {
  clock,
  logs: layout.logs,
  sockets: `${root}/run/notify`,
  openFilesHardMax: await findOpenFilesHardMax(),
  findIds: (user, group) => users.findIds(user, group),
  onReport: (report) => {
    emit({ event: 'report', ...report });
  },
});

/** Sends a signal to the processes of a service and, if `thawAfterMs` is given, SIGCONT after that time. */
async function signalService(params: RpcParams): Promise<unknown> {
  const { service, signal, thawAfterMs } = params;
  const pids = await supervisor.pidsOf(String(service));
  const send = (name: NodeJS.Signals): void => {
    for (const pid of pids) sendSignal(pid, name);
  };
  send(String(signal) as NodeJS.Signals);
  if (typeof thawAfterMs === 'number') {
    await clock.sleep(thawAfterMs);
    send('SIGCONT');
  }
  return { pids: pids.length };
}

/** Calls an RPC method on the local admin socket of a service. */
function callService(
  service: 'node' | 'calls' | 'sip-engine' | 'business',
  method: unknown,
  params: unknown,
): Promise<unknown> {
  return callRpc({
    path:
      service === 'business' ? businessFiles(node).adminSocket : `${node.paths.run}/${service}/admin.sock`,
    method: String(method),
    params: params as RpcParams,
    deadlineMs: NODE_DEADLINE_MS,
    clock,
  });
}

let bootWallMs = Math.floor(clock.wallMs());

/** A lab machine keeps its namespaces and its /run when it reboots. */
async function reboot(): Promise<void> {
  await supervisor.stop();
  bootWallMs = Math.floor(clock.wallMs());
  await supervisor.start();
}

let applying: Promise<void> | undefined;

async function apply(): Promise<void> {
  await (
    await loadApply()
  ).applyInLab(node, clock.wallMs(), async (names) => {
    await supervisor.stop(names);
    await supervisor.start();
  });
}

/** Loaded on first use, because most machines never run a service. */
let runService: RunService | undefined;

const server = await serveRpc(layout.socket, {
  status: async () => ({
    services: supervisor.status(),
    addresses: await findAddresses(node.interface, clock),
  }),
  services: () => supervisor.status(),
  controlService: ({ service, action }) => {
    void supervisor.control(String(service), action as ServiceAction);
  },
  restartServices: ({ services: names }) => {
    void supervisor.stop(names as string[]).then(() => supervisor.start());
  },
  startRemaining: async () => {
    for (const name of supervisor.names()) await supervisor.start([name]);
  },
  startApply: () => {
    applying ??= apply().finally(() => (applying = undefined));
  },
  reboot: () => {
    void reboot();
  },
  bootWallMs: () => bootWallMs,
  inspect: () =>
    inspectMachine({ configs: { site, node, calls }, services: () => supervisor.status(), clock }),
  fillDisk: async () => ({ bytes: await fillDisk(node.paths.data, clock) }),
  freeDisk: () => freeDisk(node.paths.data),
  stepClock: ({ offsetMs }) => stepClock(clockFolder, Number(offsetMs)),
  signal: signalService,
  askNode: ({ method, params }) => callService('node', method, params),
  askCalls: ({ method, params }) => callService('calls', method, params),
  askBusiness: ({ method, params }) => callService('business', method, params),
  runService: async ({ name, args }) => {
    runService ??= (await import('../demo/node-services.js')).openNodeServices(configs);
    return runService(name as keyof NodeServices, args as unknown[]);
  },
  askEngine: ({ method, params }) => callService('sip-engine', method, params),
});

/** Executes restart requests, as the units wardline-restart.path and .service do in production. */
async function pollRestartRequests(): Promise<never> {
  const folder = restartFolder(node);
  for (;;) {
    // The folder does not exist until the node service has been prepared.
    const names = existsSync(folder) ? readdirSync(folder) : [];
    await Promise.all(
      names.map(async (name) => {
        await rm(`${folder}/${name}`, { recursive: true });
        await supervisor.control(name, 'restart');
      }),
    );
    await clock.sleep(RESTART_POLL_INTERVAL_MS);
  }
}

async function stop(): Promise<void> {
  await supervisor.stop();
  await server.close();
  process.exit(0);
}
process.once('SIGTERM', () => void stop());

void pollRestartRequests();
await supervisor.start(firstServices.length > 0 ? firstServices : undefined);
emit({ event: 'ready' });
