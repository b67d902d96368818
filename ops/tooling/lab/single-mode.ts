/**
 * Single mode: one node on the host's loopback interface, for hosts on which the lab cannot create namespaces. Linux
 * answers for all of 127.0.0.0/8, so the node, the phones and the carrier have their own addresses without any set-up.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { statfs } from 'node:fs/promises';
import { createServer } from 'node:net';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { exampleSite } from './example-site.js';
import { HL7_PORTS } from '#cluster/schema/hl7-ports.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { opsErrors } from '../../errors.js';
import { lanOf } from './box-plan.js';
import { DEMO_MODELS_PORT } from './his/his-contract.js';
import { REFERENCE_PORTS } from './his/reference/interfaces.js';
import { CLOUD_SMS_PORT } from './sms/cloud-account.js';
import { DEMO_SMS_PORT } from './sms/sms-centre-contract.js';

/** A slot is a loopback network and a block of ports. `npm start` takes the first free one below the tests' slot. */
export const TEST_SLOT = 4;
const FIRST_PORT = 10_000;
const SLOT_PORTS = 2000;
/** The store uses the ten ports after its Raft port as well. */
const PORT_STEP = 12;
const BACKUP_TRUNK_PORT = 5070;
/** For a trunk that is added to a running site. */
export const SPARE_TRUNK_PORT = 5080;
/** The recorder leaves this much of its disk free (appliance/recorder/archive/disk-space.ts). */
const RESERVE = { share: 0.05, bytesMax: 20 * 2 ** 30 };

/**
 * Returns the site config of a slot. Several services listen on 127.0.0.1, where the host's own Redis or another lab
 * site may have the default port, so the ports move into the slot's block.
 * @param keptPorts The ports that keep their defaults, besides those of SIP.
 */
export function singleSite(slot: number, keptPorts: readonly string[] = []): Site {
  const lan = `127.77.${String(slot)}`;
  const first = FIRST_PORT + slot * SLOT_PORTS;
  const moved = Object.keys(DEFAULTS.ports).filter((name) => !['sip', 'sipTls', ...keptPorts].includes(name));
  return parseSite({
    ...(exampleSite('single') as object),
    locations: [{ id: 'site', subnet: `${lan}.0/24`, gateway: `${lan}.254` }],
    nodes: [{ id: 'a', location: 'site', role: 'full', address: `${lan}.11`, serviceAddress: `${lan}.11` }],
    ports: Object.fromEntries(moved.map((name, index) => [name, first + index * PORT_STEP])),
    rtp: { portMin: first + moved.length * PORT_STEP, portMax: first + SLOT_PORTS - 1 },
    // The carrier, the HIS, the SMS centre and the model servers.
    outboundExceptions: [
      ...[DEFAULTS.ports.sip, BACKUP_TRUNK_PORT, SPARE_TRUNK_PORT].map((port) => ({
        address: `${lan}.20`,
        port,
      })),
      ...[
        HL7_PORTS.min,
        DEMO_SMS_PORT,
        DEMO_MODELS_PORT,
        CLOUD_SMS_PORT,
        ...Object.values(REFERENCE_PORTS),
      ].map((port) => ({ address: `${lan}.30`, port })),
    ],
  });
}

async function isBusy(protocol: 'TCP' | 'UDP', address: string, port: number): Promise<boolean> {
  const socket =
    protocol === 'TCP' ? createServer().listen(port, address) : createSocket('udp4').bind(port, address);
  try {
    await once(socket, 'listening');
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
  } finally {
    await once(socket.close(), 'close');
  }
}

/** Describes the first port that the site needs and cannot have, such as `UDP port 5060 on 127.77.0.11`. */
async function findBusyPort(site: Site): Promise<string | undefined> {
  const lan = lanOf(site);
  const ports = Object.values(site.ports);
  const wanted = {
    [`${lan}.11`]: [...ports, HL7_PORTS.min],
    [`${lan}.20`]: [site.ports.sip, BACKUP_TRUNK_PORT],
    [`${lan}.30`]: [HL7_PORTS.min, DEMO_SMS_PORT],
    '127.0.0.1': ports.filter((port) => port >= FIRST_PORT),
  };
  for (const [address, numbers] of Object.entries(wanted))
    for (const port of numbers)
      for (const protocol of ['TCP', 'UDP'] as const)
        if (await isBusy(protocol, address, port)) return `${protocol} port ${String(port)} on ${address}`;
  return undefined;
}

/** @throws LAB_PORT_BUSY */
export async function checkPorts(site: Site): Promise<void> {
  const port = await findBusyPort(site);
  if (port !== undefined) throw opsErrors.LAB_PORT_BUSY({ port });
}

/**
 * The node's data is on the host's disk, and a nearly full one would leave every call unrecorded.
 * @throws LAB_DISK_FULL
 */
export async function checkDisk(folder: string): Promise<void> {
  const { bsize, blocks, bavail } = await statfs(folder);
  if (bavail <= Math.min(blocks * RESERVE.share, RESERVE.bytesMax / bsize))
    throw opsErrors.LAB_DISK_FULL({ folder });
}

/** Returns the site of the first free slot. If none is free, it returns the first, whose start reports the busy port. */
export async function chooseSingleSite(): Promise<Site> {
  for (let slot = 0; slot < TEST_SLOT; slot += 1) {
    const site = singleSite(slot);
    if ((await findBusyPort(site)) === undefined) return site;
  }
  return singleSite(0);
}
