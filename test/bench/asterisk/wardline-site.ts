/** Prepares the two site nodes of a lab site for the comparison. */
import { parseNode } from '#firmware-config/load/parse-node.js';
import { recorderFiles } from '#firmware-config/paths/recording-files.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { run } from '#ops/tooling/lab/shell.js';
import { largeHospital, largeSeats, PASSWORD, PIN } from '#test/support/box/large-hospital.js';
import { clock, SERVICE_ADDRESSES, SITE_NODES } from '#test/support/box/test-box.js';
import { registerScenario } from '#test/support/sip/sipp-scenarios.js';
import { Sipp } from '#test/support/sip/sipp.js';
import { AGENTS, SEATS, type Contender } from './contender.js';
import { injectionFile } from './sipp-load.js';

/** Every seat serves reception, which is not recorded, and appointments, which is. */
export function comparedHospital(): CallConfigs {
  const { routing, telephony } = largeHospital(SEATS, 1);
  const recording = { mode: 'always', retentionClass: 'outpatient' } as const;
  const departments = routing.departments.map((one) =>
    one.id === 'appointments' ? { ...one, recording } : one,
  );
  const seats = telephony.seats.map((seat) => ({
    ...seat,
    departments: [...seat.departments, 'appointments'],
  }));
  return { routing: { ...routing, departments }, telephony: { ...telephony, seats } };
}

async function readRecordedBytes(box: Box, nodeId: string): Promise<number> {
  const { folder } = recorderFiles(parseNode({ version: 1, nodeId }));
  const [command = '', ...words] = await box.commandOn(nodeId, [
    'find',
    folder,
    '-ignore_readdir_race',
    '-name',
    '*.rec',
    '-printf',
    '%s ',
  ]);
  const sizes = await run([command, ...words], { clock });
  return sizes.split(' ').reduce((sum, size) => sum + Number(size), 0);
}

/** Registers every seat at the agents' SIPp port. */
async function registerSeats(box: Box): Promise<void> {
  const rows = largeSeats(SEATS).map(({ node, extension }) => [
    SERVICE_ADDRESSES[node],
    extension,
    `[authentication username=${extension} password=${PASSWORD}]`,
  ]);
  const { successful, errors } = await new Sipp({
    ...AGENTS,
    scenario: registerScenario(),
    namespace: getSpace(box.plan, 'phones').namespace,
    target: { address: SERVICE_ADDRESSES.a, port: 5060, protocol: 'udp' },
    calls: SEATS,
    callsPerSecond: 100,
    files: { 'seats.csv': injectionFile(rows) },
    extra: ['-inf', 'seats.csv'],
  }).report();
  if (successful < SEATS) throw new Error(`only ${String(successful)} seats registered: ${errors}`);
}

/** Registers the seats and logs their agents in. */
export async function staffWardline(box: Box): Promise<Contender> {
  await registerSeats(box);
  for (const { node, extension, agent } of largeSeats(SEATS)) {
    const login = { seat: `seat-${extension}`, command: 'login', numbers: [agent, PIN] };
    const { outcome } = await box.requestCallControl(node, 'commandSeat', login);
    if (outcome !== 'loginOk') throw new Error(`agent ${agent} cannot log in: ${outcome}`);
  }
  return {
    name: 'Wardline',
    noticeMs: 9000,
    // V8 is still compiling the recorder's code during its first calls.
    recorderWarmUpMs: 6000,
    rampCallsPerSecond: 10,
    addresses: Object.values(SERVICE_ADDRESSES),
    namespaces: SITE_NODES.map((id) => getSpace(box.plan, id).namespace),
    // Nothing answers call control's OPTIONS between two loads, so the phones count as unplugged until they register.
    register: () => registerSeats(box),
    readRecordedBytes: async () =>
      Math.min(...(await Promise.all(SITE_NODES.map((id) => readRecordedBytes(box, id))))),
  };
}
