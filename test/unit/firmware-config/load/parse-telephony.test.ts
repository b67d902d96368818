import { OperatingError } from '#cluster/base/errors.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { Problem } from '#cluster/schema/problems.js';
import { assert, spec } from '#test/support/spec.js';

type Json = Record<string, unknown>;
type Lists = Json &
  Record<'seats' | 'agents' | 'queues' | 'trunks' | 'dispositions' | 'notReadyReasons', Json[]>;

const site = parseSite(exampleSite());
const routing = parseRouting(exampleRouting);
const example = exampleTelephony() as Lists;

function changed(change: (telephony: Lists) => void): unknown {
  const telephony = structuredClone(example);
  change(telephony);
  return telephony;
}

function problemsOf(input: unknown, of = routing): readonly Problem[] {
  try {
    parseTelephony(input, { routing: of, site });
  } catch (error) {
    if (error instanceof OperatingError) return error.details['problems'] as readonly Problem[];
    throw error;
  }
  return [];
}

type Refusal = readonly [title: string, path: string, change: (all: Lists) => void];

const WITH_SCHEMA: readonly Refusal[] = [
  ['an unknown key', 'trnuks', (all) => (all['trnuks'] = [])],
  ['an unknown key in a seat', 'seats[0].exten', (all) => (all.seats[0]!['exten'] = '8001')],
  ['a password in place of its hash', 'seats[0].ha1', (all) => (all.seats[0]!['ha1'] = 'demo-8001')],
  ['a truncated hash', 'seats[1].ha1.sha256', (all) => (all.seats[1]!['ha1'] = { sha256: 'ab' })],
  ['a PIN in place of its hash', 'agents[0].pinHash', (all) => (all.agents[0]!['pinHash'] = '4001')],
  ['an agent ID that cannot be dialled', 'agents[0].id', (all) => (all.agents[0]!['id'] = 'wang')],
  ['an unsupported media type', 'seats[0].media', (all) => (all.seats[0]!['media'] = 'dtls')],
  ['a feature code without a star', 'featureCodes.login', (all) => (all['featureCodes'] = { login: '11' })],
  ['a trunk source that allows every address', 'trunks[0].allowedSources[0]', allowEverybody],
  [
    'a caller ID that is not normalised',
    'trunks[0].callerId',
    (all) => (all.trunks[0]!['callerId'] = '010-65'),
  ],
  ['a language that has no prompts', 'prompts.languageOrder[0]', speakFrench],
];

function allowEverybody(all: Lists): void {
  all.trunks[0]!['allowedSources'] = ['0.0.0.0/0'];
}

function speakFrench(all: Lists): void {
  all['prompts'] = { languageOrder: ['fr'] };
}

function withoutMd5(all: Lists): void {
  all.seats[1]!['ha1'] = { sha256: '0'.repeat(64) };
}

const BETWEEN_FIELDS: readonly Refusal[] = [
  ['a seat without a hash for an offered digest algorithm', 'seats[1].ha1', withoutMd5],
  ['a duplicate extension', 'seats[1].extension', (all) => (all.seats[1]!['extension'] = '8001')],
  ['a duplicate SIP user', 'seats[1].user', (all) => (all.seats[1]!['user'] = '8001')],
  ['a duplicate seat ID', 'seats[2].id', (all) => (all.seats[2]!['id'] = 'seat-8001')],
  ['a duplicate agent ID', 'agents[1].id', (all) => (all.agents[1]!['id'] = '1001')],
  ['a duplicate trunk ID', 'trunks[1].id', (all) => (all.trunks[1]!['id'] = 'main')],
  ['a duplicate queue', 'queues[1].departmentId', (all) => (all.queues[1]!['departmentId'] = 'emergency')],
  [
    'a duplicate not-ready reason',
    'notReadyReasons[1].code',
    (all) => (all.notReadyReasons[1]!['code'] = '1'),
  ],
  ['a duplicate disposition code', 'dispositions[2].code', (all) => (all.dispositions[2]!['code'] = '1')],
  ['a duplicate feature code', 'featureCodes.logout', (all) => (all['featureCodes'] = { logout: '*11' })],
  [
    'a seat in an unknown department',
    'seats[0].departments[1]',
    (all) => (all.seats[0]!['departments'] = ['emergency', 'ghost']),
  ],
  [
    'an agent in an unknown department',
    'agents[2].departments[0]',
    (all) => (all.agents[2]!['departments'] = ['ghost']),
  ],
  [
    'a queue for an unknown department',
    'queues[0].departmentId',
    (all) => (all.queues[0]!['departmentId'] = 'ghost'),
  ],
  [
    'an overflow to an unknown department',
    'queues[0].overflowTo',
    (all) => (all.queues[0]!['overflowTo'] = 'ghost'),
  ],
  ['an overflow cycle', 'queues[2].overflowTo', (all) => (all.queues[1]!['overflowTo'] = 'appointments')],
  [
    'a queue that overflows to itself',
    'queues[1].overflowTo',
    (all) => (all.queues[1]!['overflowTo'] = 'reception'),
  ],
  ['a backup for an unknown trunk', 'trunks[1].backupFor', (all) => (all.trunks[1]!['backupFor'] = 'ghost')],
  ['a cycle of backup trunks', 'trunks[0].backupFor', (all) => (all.trunks[0]!['backupFor'] = 'backup')],
  [
    'an external emergency number on an unknown trunk',
    'emergencyExternal.trunkIds[0]',
    (all) => (all['emergencyExternal'] = { trunkIds: ['ghost'], number: '120' }),
  ],
  [
    'an external emergency number that is both in use and declined',
    'emergencyExternal.trunkIds',
    (all) => (all['emergencyExternal'] = { trunkIds: ['main'], number: '120', isDeclined: true }),
  ],
  [
    'an outbound rule with an unknown trunk',
    'routing.outbound[0].trunkIds[1]',
    (all) => (all.trunks[1]!['id'] = 'spare'),
  ],
  [
    'no seat that takes emergencies',
    'seats',
    (all) => {
      for (const seat of all.seats) seat['takesEmergencies'] = false;
    },
  ],
  [
    'an extension that equals an emergency number',
    'seats[4].extension',
    (all) => (all.seats[4]!['extension'] = '120'),
  ],
  [
    'an extension that is not a short number',
    'seats[4].extension',
    (all) => (all.seats[4]!['extension'] = '800512'),
  ],
  ['a registering trunk without a user', 'trunks[0].user', (all) => (all.trunks[0]!['kind'] = 'registering')],
  [
    'an external emergency number that rings before all seats do',
    'dispatch.emergencyExternalAfterMs',
    (all) => (all['dispatch'] = { emergencyRingAllAfterMs: 10_000, emergencyExternalAfterMs: 5000 }),
  ],
  [
    'a maximum lockout shorter than the initial one',
    'pinRules.lockMsMax',
    (all) => (all['pinRules'] = { lockMs: 60_000, lockMsMax: 30_000 }),
  ],
  [
    'a callback offer after the maximum wait',
    'queues[0].maxWaitMs',
    (all) => (all.queues[0]!['callbackAfterMs'] = 700_000),
  ],
  [
    'a PIN hash with too low a cost',
    'agents[0].pinHash',
    (all) => (all.agents[0]!['pinHash'] = String(all.agents[0]!['pinHash']).replace('$1024$', '$16$')),
  ],
];

spec('a telephony config', (it) => {
  it('is returned complete and frozen when valid', () => {
    const telephony = parseTelephony(example, { routing, site });
    assert.is(telephony.seats.length, 12);
    assert.is(telephony.wrapUpMs, 30_000);
    assert.is(telephony.featureCodes.emergency, '*99');
    assert.is(telephony.trunks[1]?.optionsEverySeconds, 30);
    assert.equal(telephony.prompts.languageOrder, ['zh', 'en']);
    assert.ok(Object.isFrozen(telephony.seats[0]?.ha1));
  });

  for (const [title, path, change] of [...WITH_SCHEMA, ...BETWEEN_FIELDS]) {
    it(`with ${title} is rejected at ${path} with a fix`, () => {
      const problems = problemsOf(changed(change));
      const problem = problems.find((one) => one.path === path);
      assert.ok(problem, JSON.stringify(problems));
      assert.ok(problem.fix.length > 5);
    });
  }

  it('of a new site needs no phones and no trunks', () => {
    const { version, realm, sharedSecret } = example as Record<string, unknown>;
    assert.equal(problemsOf({ version, realm, sharedSecret }, { ...routing, outbound: [] }), []);
  });

  it('rejects an on-call number that cannot be dialled', () => {
    const isRejected = (onCallNumber: string): boolean => {
      const departments = routing.departments.map((one) => ({ ...one, onCallNumber }));
      return problemsOf(example, { ...routing, departments }).length > 0;
    };
    const numbers = ['8001', '13900001200', '8099', '0088213000000', '120'];
    assert.equal(numbers.filter(isRejected), numbers.slice(2));
  });

  it('has all its problems reported at once', () => {
    const input = changed((all) => {
      all.seats[1]!['user'] = '8001';
      all.trunks[0]!['backupFor'] = 'ghost';
    });
    assert.equal(
      problemsOf(input).map(({ path }) => path),
      ['seats[1].user', 'trunks[0].backupFor'],
    );
  });

  it('that matches one routing config is rejected with another', () => {
    const other = { ...routing, departments: routing.departments.filter(({ id }) => id !== 'complaints') };
    assert.equal(
      problemsOf(example, other).map(({ problem }) => problem),
      Array.from({ length: 4 }, () => 'there is no department "complaints"'),
    );
  });

  it('is rejected without a crash for arbitrary input', () => {
    for (const rubbish of [null, 1, 'x', [], {}, { version: 2 }, { seats: 'all' }])
      assert.ok(problemsOf(rubbish).length > 0);
  });
});
