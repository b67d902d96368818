/**
 * Telephony config of the lab's demo hospital: twelve phones, twelve agents, and two trunks to the simulated carrier.
 * Its passwords and PINs are public, so never use it for a real hospital.
 *
 * - Seats: 8001 to 8012. The user is the extension, and the password is `demo-8001` and so on.
 * - Agents: 1001 to 1012, with PINs 4001 to 4012.
 */
import { createHash } from 'node:crypto';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Layout } from '#cluster/base/site-layout.js';
import { hashPin, makeHa1, type ScryptCost } from '#firmware-config/secrets/telephony-secrets.js';

const REALM = 'wardline.example';

/** The lowest accepted cost, because public PINs need no protection and lab sites start often. */
const DEMONSTRATION_COST: ScryptCost = { N: 1024, r: 8, p: 1 };

/** An agent's demo PIN is the agent ID with the leading 1 replaced by 4. */
export function examplePin(agentId: string): string {
  return agentId.replace(/^1/, '4');
}

export function examplePassword(extension: string): string {
  return `demo-${extension}`;
}

/** Departments by extension. The first four seats take emergencies, two on each node. */
const SEATS: Readonly<Record<string, readonly string[]>> = {
  '8001': ['emergency', 'reception'],
  '8002': ['emergency', 'reception'],
  '8003': ['emergency', 'reception', 'fever-clinic'],
  '8004': ['emergency', 'reception', 'fever-clinic'],
  '8005': ['reception', 'appointments'],
  '8006': ['reception', 'appointments'],
  '8007': ['appointments'],
  '8008': ['appointments', 'pharmacy'],
  '8009': ['fever-clinic', 'appointments', 'pharmacy'],
  '8010': ['fever-clinic', 'appointments', 'gastroenterology', 'paediatrics'],
  '8011': ['complaints', 'reception', 'gastroenterology', 'paediatrics'],
  '8012': ['complaints', 'reception'],
};

/** The seats for trying a phone without encryption. */
const PLAIN_EXTENSIONS = ['8005', '8006'];

/** The phones that are provisioned by MAC address. */
const DEVICES: Readonly<Record<string, object>> = {
  '8011': { label: '门诊大厅', vendor: 'fanvil', mac: '0c383e008011', provisioningKey: '8011'.repeat(8) },
  '8012': { label: '医务处', vendor: 'yealink', mac: '805ec0008012', provisioningKey: '8012'.repeat(8) },
};

/** Every third seat has the English skill. */
const skillsOf = (index: number): readonly string[] => (index % 3 === 2 ? ['english'] : []);

function makeSeat(extension: string, index: number, layout: Layout) {
  return {
    id: `seat-${extension}`,
    extension,
    user: extension,
    ha1: makeHa1(extension, REALM, examplePassword(extension)),
    password: examplePassword(extension),
    ...DEVICES[extension],
    media: PLAIN_EXTENSIONS.includes(extension) ? 'rtp' : 'srtp',
    departments: SEATS[extension],
    skills: skillsOf(index),
    takesEmergencies: index < 4,
    dispatchNode: index % 2 === 0 || layout === 'single' ? 'a' : 'b',
  };
}

const NAMES = [
  '王芳',
  '李娜',
  '张伟',
  '刘洋',
  '陈静',
  '杨帆',
  '赵敏',
  '黄磊',
  '周婷',
  '吴昊',
  '徐丽',
  'Anna Berg',
];

function makeAgent(name: string, index: number) {
  const id = String(1001 + index);
  // Derive the salt from the ID, so that it is unique per agent and the config is the same at every start.
  const salt = createHash('sha256').update(`demonstration ${id}`).digest().subarray(0, 16);
  return {
    id,
    name,
    pinHash: hashPin(examplePin(id), salt, DEMONSTRATION_COST),
    departments: Object.values(SEATS)[index],
    skills: skillsOf(index),
    language: index === NAMES.length - 1 ? 'en' : 'zh',
  };
}

const TRUNK = {
  kind: 'static',
  transport: 'udp',
  callsMax: 200,
  isEmergencyTrunk: true,
  callerId: '+861065129000',
  drWay: 'overflow',
} as const;

/**
 * Returns a telephony config as input for `parseTelephony`. It matches `exampleRouting` and `exampleSite`.
 * @param lan The first three octets of the site's LAN.
 */
export function exampleTelephony(layout: Layout = 'pair+dr', lan = '10.77.0'): unknown {
  const host = `${lan}.20`;
  const trunk = { ...TRUNK, host, allowedSources: [host], mediaNetworks: [host] };
  return structuredClone({
    version: 1,
    hospital: { zh: '示范医院', en: 'Demo Hospital' },
    realm: REALM,
    // As public as the demo passwords.
    sharedSecret: sha256Of(REALM),
    seats: Object.keys(SEATS).map((extension, index) => makeSeat(extension, index, layout)),
    // The simulated phones, and real phones on an attached LAN. The HIS host, 10.77.0.30, is in neither network.
    phoneNetworks: [`${lan}.96/27`, `${lan}.128/26`],
    agents: NAMES.map(makeAgent),
    notReadyReasons: [
      { code: '1', names: { zh: '休息', en: 'Break' } },
      { code: '2', names: { zh: '培训', en: 'Training' } },
      { code: '3', names: { zh: '处理工单', en: 'Ticket work' } },
    ],
    dispositions: [
      { code: '1', names: { zh: '已解决', en: 'Resolved' }, filledInFor: ['cancel'] },
      { code: '2', names: { zh: '已预约', en: 'Appointment booked' }, filledInFor: ['book', 'move'] },
      { code: '3', names: { zh: '已转接', en: 'Transferred' } },
      { code: '4', names: { zh: '需要回访', en: 'Follow-up needed' } },
    ],
    queues: [
      { departmentId: 'emergency', strategy: 'ringAll', ringMs: 10_000, maxWaitMs: 600_000 },
      { departmentId: 'reception', callbackAfterMs: 60_000, announceEveryMs: 30_000 },
      {
        departmentId: 'appointments',
        strategy: 'fewestCalls',
        overflowTo: 'reception',
        maxWaitMs: 300_000,
        callbackAfterMs: 60_000,
        announceEveryMs: 30_000,
      },
      { departmentId: 'fever-clinic', overflowTo: 'reception', maxWaitMs: 180_000, announceEveryMs: 30_000 },
    ],
    trunks: [
      { id: 'main', port: 5060, ...trunk },
      { id: 'backup', port: 5070, backupFor: 'main', ...trunk },
    ],
    emergencyExternal: { trunkIds: ['main', 'backup'], number: '120' },
  });
}
