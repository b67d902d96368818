/**
 * Combines the hospital's routing and settings with simulated phones, agents and trunks. The drill therefore needs no
 * real password or PIN, and the instance knows no real carrier.
 */
import { randomBytes } from 'node:crypto';
import { withoutOrphanedQueues } from '#firmware-config/derive/settings.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { hashPin, makeHa1 } from '#firmware-config/secrets/telephony-secrets.js';
import { ADDRESSES } from './plan-instance.js';

export interface DrillCalls extends CallConfigs {
  /** The password of every simulated phone. */
  readonly password: string;
  readonly numbers: Readonly<Record<'ordinary' | 'emergency' | 'caller', string>>;
}

const REALM = 'shadow';
const CARRIER_PORT = 5060;
const EXTERNAL_NUMBER_LENGTH = 13;

/** Every department is open, because a drill usually runs at night, and no IVR answers. Emergency calls are always recorded. */
function adaptRouting({ calendar, ...routing }: Routing): Routing {
  const isEmergency = (id: string): boolean =>
    routing.numbers.some((rule) => rule.isEmergency && rule.departmentId === id);
  const departments = routing.departments.map(({ id, names, recording }) => {
    const isKept = recording !== undefined && !(isEmergency(id) && recording.mode === 'never');
    return isKept ? { id, names, recording } : { id, names };
  });
  const numbers = routing.numbers.map(({ id, number, departmentId, priority, skills, isEmergency }) => ({
    id,
    number,
    departmentId,
    priority,
    skills,
    isEmergency,
  }));
  return { ...routing, departments, numbers };
}

/** Returns a number of the first such rule, preferring one that a carrier can deliver. */
function findNumber({ numbers }: Routing, isEmergency: boolean): string | undefined {
  const patterns = numbers.filter((rule) => rule.isEmergency === isEmergency).map(({ number }) => number);
  const pattern = patterns.find((one) => /^\+\d+$/.test(one)) ?? patterns[0];
  if (pattern?.endsWith('*') !== true) return pattern;
  const prefix = pattern.slice(0, -1);
  return prefix.startsWith('+') ? prefix.padEnd(EXTERNAL_NUMBER_LENGTH, '9') : `${prefix}9`;
}

/** Two seats serve every department, because the one for emergencies may be reserved for them. */
function planSeats({ departments, numbers, otherwise }: Routing, password: string): object[] {
  const targets = otherwise === undefined ? numbers : [...numbers, otherwise];
  return ['queue', 'emergency'].map((name, index) => ({
    id: `drill-${name}`,
    // No number rule has a single digit.
    extension: String(index + 1),
    user: `drill-${name}`,
    ha1: makeHa1(`drill-${name}`, REALM, password),
    media: 'rtp',
    departments: departments.map(({ id }) => id),
    skills: [...new Set(targets.flatMap(({ skills }) => skills))],
    takesEmergencies: name === 'emergency',
  }));
}

/**
 * @param stored The active versions in the restored store.
 * @throws CONFIG_INVALID
 */
export function planDrillCalls(
  site: Site,
  stored: { readonly routing: unknown; readonly settings: Partial<Telephony> },
): DrillCalls {
  const routing = adaptRouting(parseRouting(stored.routing));
  const { countryCode, areaCode } = routing.numberPlan;
  const [callerId = '', caller = ''] = ['0', '1'].map((last) => `+${countryCode}${areaCode}1000000${last}`);
  const password = randomBytes(16).toString('hex');
  const seats = planSeats(routing, password);
  const pinHash = hashPin(password, randomBytes(16));
  const trunkIds = [...new Set(['drill', ...routing.outbound.flatMap((rule) => rule.trunkIds)])];
  const input = {
    queues: [],
    ...stored.settings,
    version: 1,
    realm: REALM,
    sharedSecret: randomBytes(32).toString('hex'),
    seats,
    agents: seats.map((_, index) => ({ id: String(index + 1), name: 'Drill', pinHash })),
    trunks: trunkIds.map((id) => ({
      id,
      kind: 'static',
      host: ADDRESSES.carrier,
      port: CARRIER_PORT,
      allowedSources: [ADDRESSES.carrier],
      callsMax: 10,
      optionsEverySeconds: 0,
      callerId,
      drWay: 'overflow',
    })),
    emergencyExternal: { trunkIds: ['drill'], number: '120' },
    testCallsEverySeconds: 0,
  };
  return {
    routing,
    telephony: parseTelephony(withoutOrphanedQueues(input as Telephony, routing), { routing, site }),
    password,
    numbers: {
      ordinary: findNumber(routing, false) ?? callerId,
      emergency: findNumber(routing, true) ?? '',
      caller,
    },
  };
}
