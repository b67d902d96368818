import { Deadline } from '#appliance/business/base/deadline.js';
import { PatientDirectory } from '#appliance/business/patients/patient-index/patient-directory.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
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
