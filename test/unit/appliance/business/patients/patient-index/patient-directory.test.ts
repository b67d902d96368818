import { Deadline } from '#appliance/business/base/deadline.js';
import { PatientDirectory } from '#appliance/business/patients/patient-index/patient-directory.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { openLog } from '#cluster/base/log.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';

const log = openLog({ name: 'test', level: 'silent' });
const NUMBER = '13800138000';
const INDEXED = ['named', 'former', 'doubted', 'survivor'];

/** The index has four patients with the number. The HIS names two of them, and a duplicate of a third. */
function open({ hasFeed = false, isDown = false } = {}) {
  const clock = new FakeClock();
  const link = {
    config: { id: 'his', kind: 'hl7', inbound: hasFeed ? {} : undefined },
    adapter: { findPatients: () => ['named', 'doubted', 'duplicate'].map((id) => ({ id })) },
    query: async (ask: () => unknown) => {
      if (isDown) throw new Error('the HIS is down');
      return ask();
    },
  };
  const directory = new PatientDirectory(
    { clock, log } as never,
    {
      keys: {
        findPhoneKey: String,
        nationalForm: String,
        patientRef: String,
        isRegistered: (number: string, phones: string[]) => phones.includes(number),
      },
      links: { all: [link], findFor: () => link },
      reviews: {
        submitOrHold: async (_type: string, message: unknown) =>
          JSON.stringify(message).includes('doubted') ? 'name' : undefined,
      },
    } as never,
  );
  const rows = INDEXED.map((ref) => ({ ref, mergedRefs: ref === 'survivor' ? ['duplicate'] : [] }));
  for (const reader of [directory.replica, directory.latest])
    Object.assign(reader, { findByKey: async () => rows });
  const find = async () => {
    const { patients, isStale } = await directory.findByNumber(NUMBER, new Deadline(clock, 1000));
    return [patients.map(({ ref }) => ref), isStale];
  };
  return { directory, find };
}

spec('the patient directory', (it) => {
  it("finds neither a number's former owner nor a contradicted record, if there is no feed", async () => {
    assert.equal(await open().find(), [['named', 'survivor'], false]);
    assert.equal(await open({ hasFeed: true }).find(), [INDEXED, false]);
  });

  it('marks its answer as stale if the HIS fails', async () => {
    assert.equal(await open({ isDown: true }).find(), [INDEXED, true]);
  });

  it('lets a query report a death, but revoke one or correct an identity only if there is no feed', () => {
    const alive = { id: 'P1', isDeceased: false };
    const dead = { id: 'P1', isDeceased: true };
    const { directory } = open({ hasFeed: true });
    assert.equal(directory.eventOf(alive), { kind: 'patient', patient: { id: 'P1' }, corrects: 'none' });
    assert.equal(directory.eventOf(dead), { kind: 'patient', patient: dead, corrects: 'none' });
    assert.equal(open().directory.eventOf(alive), { kind: 'patient', patient: alive, corrects: 'one' });
  });

  it('tells a number that came from a file from a registered one', () => {
    const { directory } = open();
    const indexed = { hasLoadedNumbers: true, mergedRefs: [], patient: { phones: [NUMBER] } };
    assert.is(directory.isUnconfirmed(NUMBER, indexed as never), false);
    assert.is(directory.isUnconfirmed('13900139000', indexed as never), true);
  });
});

cases(
  'a number that has found a patient is unconfirmed',
  (given: object) =>
    open().directory.isUnconfirmed(NUMBER, {
      hasLoadedNumbers: false,
      mergedRefs: ['duplicate'],
      patient: { phones: ['13900139000'] },
      ...given,
    } as never),
  [
    ['if only a merged record has it', {}, true],
    ['not if the survivor has it', { patient: { phones: [NUMBER] } }, false],
    ["not if the HIS has never stated the survivor's numbers", { patient: {} }, false],
    ['if the HIS has removed all of them', { patient: { phones: [] } }, true],
    ['not without a merge or a file', { mergedRefs: [] }, false],
  ],
);

interface Copy {
  readonly ageMs: number;
  readonly source: 'query' | 'feed' | 'poll' | 'file';
  /** The query fails, the feed has been silent, or the poll is behind. */
  readonly isDown?: true;
  readonly hasLoadedNumbers?: true;
  /** The review list names the patient, or has not been read yet. */
  readonly review?: 'held' | 'unread';
}

async function findOwners({ ageMs, source, isDown, hasLoadedNumbers, review }: Copy) {
  const clock = new FakeClock({ wallMs: 1000 * DAY_MS });
  const config = {
    query: { kind: 'hl7' },
    feed: { id: 'feed', kind: 'hl7', inbound: {} },
    poll: mapped('pollPatients'),
    file: { kind: 'hl7' },
  }[source];
  const link = {
    config,
    adapter: { findPatients: () => [] },
    status: { health: source === 'query' && isDown ? 'down' : 'up' },
    isCurrent: () => !isDown,
  };
  const readLatest = async ([, sinceWallMs, ids]: readonly unknown[]) =>
    !isDown && sinceWallMs === 999 * DAY_MS && ids === '["feed"]' ? [{}] : [];
  const directory = new PatientDirectory(
    { clock, log, store: { readLatest }, isServing: () => true } as never,
    {
      keys: { findPhoneKey: String, isRegistered: () => false },
      links: { all: [link], findFor: () => (source === 'query' ? link : undefined) },
      queue: { overdue: [] },
      heldNumbers: { findMatcher: async () => (review === 'unread' ? undefined : () => review === 'held') },
    } as never,
  );
  const indexed = { mergedRefs: [], patient: {}, hasLoadedNumbers, phonesWallMs: clock.wallMs() - ageMs };
  Object.assign(directory.latest, { findByKey: async () => [indexed] });
  const { patients, doubted, isStale } = await directory.findOwners(NUMBER);
  return `${String(patients.length)} ${isStale ? 'stale' : doubted.length > 0 ? 'doubted' : 'current'}`;
}

cases('the owners of a number', findOwners, [
  [
    'include a recent copy while the HIS is down',
    { source: 'query', isDown: true, ageMs: DAY_MS - 1 },
    '1 stale',
  ],
  [
    'exclude a copy of a day while the HIS is down',
    { source: 'query', isDown: true, ageMs: DAY_MS },
    '0 stale',
  ],
  ['include an old copy while the feed delivers', { source: 'feed', ageMs: 180 * DAY_MS }, '1 current'],
  [
    'exclude an old copy while the feed is silent',
    { source: 'feed', isDown: true, ageMs: DAY_MS },
    '0 stale',
  ],
  ['include an old copy while the poll is current', { source: 'poll', ageMs: 180 * DAY_MS }, '1 current'],
  [
    'exclude an old copy while the poll is behind',
    { source: 'poll', isDown: true, ageMs: DAY_MS },
    '0 stale',
  ],
  ['include a recent copy at a site that has only files', { source: 'file', ageMs: DAY_MS - 1 }, '1 current'],
  ['exclude a copy of a day at a site that has only files', { source: 'file', ageMs: DAY_MS }, '0 doubted'],
  ['exclude a patient whose change awaits review', { source: 'feed', ageMs: 0, review: 'held' }, '0 doubted'],
  [
    'exclude a patient until the review list is read',
    { source: 'feed', ageMs: 0, review: 'unread' },
    '0 doubted',
  ],
  ['exclude an unconfirmed number', { source: 'feed', ageMs: 0, hasLoadedNumbers: true }, '0 current'],
]);

const mapped = (...names: string[]) => ({
  kind: 'sql',
  uses: ['patients', 'appointments', 'reports'],
  operations: names.map((name) => ({ name, fields: { id: 'id', patientId: 'patient' } })),
});

interface Site {
  /** The interfaces besides the one that can be asked. */
  readonly configs?: readonly object[];
  readonly isPollBehind?: true;
  readonly isQueueBehind?: true;
  readonly isDown?: true;
  readonly adapter?: object;
  /** The appointment in the index. */
  readonly stored?: object;
}

function openSite({ configs = [], isPollBehind, isQueueBehind, isDown, adapter, stored }: Site) {
  const clock = new FakeClock();
  const steps: unknown[] = [];
  const asked = adapter && {
    config: { id: 'his' },
    adapter,
    query: async (ask: () => unknown) => ask(),
    findOperation: () => undefined,
  };
  const all = configs.map((config) => ({
    config,
    status: { health: isDown ? 'down' : 'up' },
    isCurrent: () => !isPollBehind,
  }));
  const directory = new PatientDirectory(
    { clock, log, isServing: () => true, store: { read: async () => [{ ref: 'a' }] } } as never,
    {
      keys: { patientRef: String },
      links: { all, findFor: () => asked },
      queue: { overdue: isQueueBehind ? ['queue'] : [] },
      writer: {
        planListEnd: (...values: Record<string, string[]>[]) =>
          steps.push(
            ...Object.values(values[3]!)
              .flat()
              .map((ref) => `removes ${ref}`),
          ),
      },
      ingest: {
        submit: async (change: { askedWallMs?: number; events: { appointment: Partial<Appointment> }[] }) =>
          steps.push(
            ...change.events.flatMap((one) => one.appointment.doubt?.reason ?? []),
            change.askedWallMs === clock.wallMs(),
          ),
      },
      reviews: {
        submitOrHold: async (_type: string, message: unknown) =>
          JSON.stringify(message).includes('doubted') ? 'name' : undefined,
      },
    } as never,
  );
  const nowWallMs = clock.wallMs();
  const item = { id: 'A', status: 'booked', startWallMs: nowWallMs + 1 };
  const items = stored
    ? [{ ref: 'a', item, changedWallMs: nowWallMs - 1, eventWallMs: nowWallMs - 70_000, ...stored }]
    : [];
  for (const reader of [directory.replica, directory.latest])
    Object.assign(reader, { listItems: async () => items });
  return { directory, steps, deadline: new Deadline(clock, 1000) };
}

const PATIENT = { ref: 'p', patient: { id: 'P' }, syncedWallMs: {} } as never;
const HL7_FEED = { kind: 'hl7', inbound: {} };
const REPORT_POLL = [mapped('pollReports')];

cases(
  'reports that no interface can be asked for are stale',
  async (site: Site) => (await openSite(site).directory.listItems(PATIENT, 'report')).isStale,
  [
    ['not while their feed works', { configs: [HL7_FEED] }, false],
    ['while it is down', { configs: [HL7_FEED], isDown: true }, true],
    ['while its messages wait', { configs: [HL7_FEED], isQueueBehind: true }, true],
    ['not while another feed is down', { configs: [mapped('receivePatients')], isDown: true }, false],
    ['not while their poll is current', { configs: REPORT_POLL }, false],
    ['while it is behind', { configs: REPORT_POLL, isPollBehind: true }, true],
    [
      'not while another poll is behind',
      { configs: [mapped('pollAppointments')], isPollBehind: true },
      false,
    ],
  ],
);

const listing = (count: number, more: object = {}) => ({
  listAppointments: async () =>
    Object.assign(
      Array.from({ length: count }, () => ({})),
      more,
    ),
});

cases(
  'a list of appointments is dated by its request, and one that it lacks',
  async ({ isInherited = false, ...site }: Site & { readonly isInherited?: boolean }) => {
    const { directory, steps, deadline } = openSite({ adapter: listing(200), stored: {}, ...site });
    const syncedWallMs = isInherited ? { appointment: new FakeClock().wallMs() } : {};
    await directory.listItems({ ...(PATIENT as object), syncedWallMs } as never, 'appointment', deadline);
    return steps;
  },
  [
    ['is missing if it is whole', {}, ['missing', true]],
    ['is unreadable if it was cut at 200', { adapter: listing(201) }, ['unreadable', true]],
    ['or if a record was unusable', { adapter: listing(1, { isPartial: true }) }, ['unreadable', true]],
    ['is left to a poll that has seen it', { configs: [mapped('pollAppointments')] }, [true]],
    ['stays if it was written since', { stored: { changedWallMs: Infinity } }, [true]],
    ['stays if it has begun', { stored: { item: { id: 'A', startWallMs: 0 } } }, [true]],
    ['is removed if release 1.3 has assumed whose it is', { isInherited: true }, ['removes a', true]],
    ['but not by a partial list', { isInherited: true, adapter: listing(201) }, [true]],
  ],
);

cases(
  'a search by an identifier asks the HIS, and is complete',
  async ([identifier, found = 'P']: readonly [string, string?]) => {
    const asked: string[] = [];
    const answer = (by: string) => async () => {
      asked.push(by);
      if (found === 'error') throw new Error('the HIS is down');
      return [{ id: found }];
    };
    const adapter = { findPatientsById: answer('ID'), findPatientsByIdNumber: answer('ID number') };
    const { directory, deadline } = openSite({ adapter });
    return [await directory.fetchByIdentifier(identifier, deadline), ...asked];
  },
  [
    ['for a patient ID', ['P123'], [true, 'ID']],
    ['for an ID number', ['11010519491231002x'], [true, 'ID number']],
    ['for both if the check digit is wrong', ['110105194912310021'], [true, 'ID number', 'ID']],
    ['not if the answer contradicts the index', ['P123', 'doubted'], [false, 'ID']],
    ['not if the HIS fails', ['P123', 'error'], [false, 'ID']],
  ],
);
