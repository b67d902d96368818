/** The rules are those of "Caller identity" in docs/administrator/ivr.md, and "Identity check" in docs/developer/business.md. */
import { randomUUID } from 'node:crypto';
import { Deadline } from '#appliance/business/base/deadline.js';
import { IndexKeys } from '#appliance/business/patients/patient-index/index-keys.js';
import {
  IdentityChecks,
  type IdentityClaim,
} from '#appliance/business/patients/patient-index/identity-checks.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const [MOBILE, SECOND, STRANGER] = ['13800138000', '13900139000', '13700137000'];
const WANG = {
  id: 'wang',
  birthDate: '1949-12-31',
  idNumber: '11010519491231002X',
  phones: [SECOND, MOBILE],
};
const WRONG = { digits: '19491230' };
const FROM_STRANGER = { callerNumber: STRANGER };
const MATCHED = { outcome: 'matched', patientRef: 'wang' };
const [LOCKED, NEEDS_CODE, NOT_VERIFIED] = ['locked', 'needsCode', 'notVerified'].map((outcome) => ({
  outcome,
}));

const mismatch = (attemptsLeft: number) => ({ outcome: 'mismatch', attemptsLeft });
const wangAt = (level: string) => ({ ref: 'wang', patient: WANG, level });

function fakeDirectory(patients: readonly Patient[]) {
  const index = { find: (ref: string) => Promise.resolve(directory.indexed.find((one) => one.ref === ref)) };
  const directory = {
    indexed: patients.map((patient) => ({ ref: patient.id, patient })),
    latest: index,
    replica: index,
    hasFeed: false,
    isStale: false,
    hisQueries: 0,
    isUnconfirmed: () => false,
    findOwners(number: string, deadline?: Deadline): Promise<object> {
      if (deadline !== undefined) this.hisQueries += 1;
      return Promise.resolve({
        patients: this.indexed.filter(
          ({ patient }) => patient.phones?.includes(number) && !this.isUnconfirmed(),
        ),
        doubted: [],
        isStale: this.isStale,
      });
    },
  };
  return directory;
}

async function open(
  t: TestContext,
  patients: readonly Patient[] = [{ id: 'relative', phones: [MOBILE] }, WANG],
) {
  const context = await openTableContext(t, ['his_identity_checks', 'audit_inbox', 'write_receipts']);
  const directory = fakeDirectory(patients);
  const sent: { phones: readonly string[]; key: string; code: string }[] = [];
  const sms = {
    canSendCodes: true,
    isWorking: true,
    sendCode(phones: readonly string[], key: string, code: string) {
      sent.push({ phones, key, code });
      return Promise.resolve(this.isWorking);
    },
    codes: {
      admit: () => Promise.resolve(6),
      check: (key: string, entered: string): Promise<string> =>
        Promise.resolve(
          sms.isWorking && sent.some((one) => one.key === key && one.code === entered) ? 'right' : 'wrong',
        ),
      markUsed: () => Promise.resolve(),
    },
  };
  const queue = { catchUp: (): unknown => undefined };
  const keys = new IndexKeys(() => ({ indexKey: 'key', numberPlan: exampleRouting.numberPlan }));
  const checks = new IdentityChecks(context, { keys, directory, queue, patientMessages: sms } as never);
  const claim = {
    callId: 'c1',
    number: MOBILE,
    callerNumber: MOBILE,
    proof: 'birthDate',
    digits: '19491231',
  } as const;
  return {
    ...context,
    checks,
    directory,
    queue,
    sms,
    sent,
    verify: (changes: Partial<IdentityClaim> = {}, holdsNumber = false) =>
      checks.verify(
        { ...claim, requestKey: randomUUID(), ...changes },
        holdsNumber,
        new Deadline(context.clock, 1000),
      ),
    /** By default, it enters the code that was sent last. */
    enter: async (code = sent.at(-1)?.code ?? '', callId = 'c1') =>
      (await checks.enterCode(callId, randomUUID(), code)).outcome,
    listRefusals: async () =>
      (
        await context.store.read([
          "SELECT subject, action FROM audit_inbox WHERE outcome = 'refused' ORDER BY 1, 2",
        ])
      ).map(({ subject, action }) => `${subject} ${action}`),
  };
}

spec("a caller's details", (it) => {
  it("match from any of the patient's phones, for that call only and without a code", async (t) => {
    const { checks, verify, sent, listRefusals } = await open(t);
    assert.equal([await verify(), await verify({ callerNumber: SECOND })], [MATCHED, MATCHED]);
    assert.equal(await checks.require('c1', 'matched'), wangAt('matched'));
    assert.equal(await checks.findForDisplay('c1'), wangAt('matched'));
    assert.equal([await checks.findLevel('c1'), await checks.findLevel('c2')], ['matched', undefined]);
    assert.equal(await checks.require('c2', 'matched'), NOT_VERIFIED);
    assert.equal([sent, await listRefusals()], [[], ['c2 callerNotIdentified']]);
  });

  it('may be the last six digits of the ID number, without its X', async (t) => {
    const { verify } = await open(t);
    assert.equal(await verify({ proof: 'idDigits', digits: '231002' }), MATCHED);
    for (const digits of ['', '31002', '110105', '19491231'])
      assert.equal(await verify({ callId: digits, proof: 'idDigits', digits }), mismatch(2));
  });

  it('never match a missing or partial date of birth', async (t) => {
    const { verify } = await open(t, [
      { ...WANG, birthDate: '1949' },
      { id: 'blank', phones: [MOBILE] },
    ]);
    assert.equal(
      [await verify({ digits: '1949' }), await verify({ digits: '' })],
      [mismatch(2), mismatch(1)],
    );
  });

  it('get the answer of wrong digits for an unknown or unconfirmed number', async (t) => {
    const { verify, directory } = await open(t);
    assert.equal(await verify({ ...FROM_STRANGER, number: STRANGER }), mismatch(2));
    directory.isUnconfirmed = () => true;
    assert.equal(await verify(), mismatch(1));
  });

  it('choose neither of two matching patients, and use no attempt for that', async (t) => {
    const { checks, verify, sent } = await open(t, [WANG, { ...WANG, id: 'twin' }]);
    assert.equal(await verify(), { outcome: 'ambiguous' });
    assert.equal(await checks.require('c1', 'matched'), NOT_VERIFIED);
    assert.equal(await verify(WRONG), mismatch(2));
    assert.equal([await verify({ callerNumber: SECOND }), sent], [NEEDS_CODE, []]);
  });

  it('verify a patient who has proved the number, until a later check fails', async (t) => {
    const { checks, verify } = await open(t);
    assert.equal(await verify(FROM_STRANGER, true), { outcome: 'verified', patientRef: 'wang' });
    assert.equal(await checks.require('c1', 'verified'), wangAt('verified'));
    assert.equal(await verify(WRONG, true), mismatch(2));
    assert.equal(await checks.require('c1', 'matched'), NOT_VERIFIED);
  });

  it('grant nothing once their row has been changed in the store', async (t) => {
    const { checks, verify, store } = await open(t);
    for (const change of ["level = 'verified'", "claimed_ref = 'relative'", 'claimed_ref = NULL']) {
      await verify({ requestKey: change });
      await store.write([[`UPDATE his_identity_checks SET ${change}`]]);
      assert.equal(await checks.require('c1', 'matched'), NOT_VERIFIED);
      assert.equal(await verify({ requestKey: change }), LOCKED);
    }
  });

  it('are compared after the waiting messages of the HIS have been indexed', async (t) => {
    const { checks, verify, queue, directory } = await open(t);
    const { indexed } = directory;
    await verify();
    queue.catchUp = () => Promise.resolve().then(() => (directory.indexed = []));
    assert.equal(await checks.require('c1', 'verified'), NOT_VERIFIED);
    directory.indexed = indexed;
    assert.equal(await verify(), mismatch(2));
  });

  it('are looked up in the HIS, unless a feed has supplied a match', async (t) => {
    const { verify, directory } = await open(t);
    await verify();
    directory.hasFeed = true;
    await verify();
    assert.is(directory.hisQueries, 1);
    await verify(WRONG);
    assert.is(directory.hisQueries, 2);
  });

  it('take as long when they are right, if the caller is not to learn that', async (t) => {
    const { verify, directory } = await open(t);
    directory.hasFeed = true;
    await verify(FROM_STRANGER);
    for (const callId of 'abcdef') await verify({ ...WRONG, callId });
    await verify();
    assert.is(directory.hisQueries, 8);
  });
});

spec('the limits on identity checks', (it) => {
  it('lock a call after three failures, also for the right details of another number', async (t) => {
    const { verify } = await open(t);
    await verify();
    for (const expected of [mismatch(2), mismatch(1), LOCKED]) assert.equal(await verify(WRONG), expected);
    assert.equal(await verify({ number: SECOND }), LOCKED);
    assert.equal(await verify({ callId: 'c2' }), MATCHED);
  });

  it('ask a caller ID for a code for 24 hours after six failures, however it is written', async (t) => {
    const { verify, clock } = await open(t);
    for (const callId of 'abcde') await verify({ ...WRONG, callId, callerNumber: `+86${MOBILE}` });
    assert.equal([await verify(), await verify()], [MATCHED, MATCHED]);
    await verify({ ...WRONG, number: SECOND, callId: 'f' });
    clock.jumpWall(86_399_999);
    assert.equal([await verify(), await verify({ callerNumber: SECOND })], [NEEDS_CODE, MATCHED]);
    clock.jumpWall(1);
    assert.equal(await verify(), MATCHED);
  });

  it('give the holder of a number six attempts, in the chat and on the phone together', async (t) => {
    const { verify, enter, sent } = await open(t);
    for (const callId of 'abcdef') await verify({ ...WRONG, ...FROM_STRANGER, callId });
    assert.equal(sent, []);
    for (const callId of 'ghijk') {
      await verify({ ...WRONG, ...FROM_STRANGER, callId });
      assert.is(await enter(undefined, callId), 'wrong');
    }
    assert.is(sent.length, 5, 'the SMS no longer shows whether the details are right');
    assert.is((await verify({}, true)).outcome, 'verified');
    assert.equal([await verify(WRONG, true), await verify({}, true)], [LOCKED, LOCKED]);
    assert.equal([await verify(FROM_STRANGER), await enter()], [NEEDS_CODE, 'wrong']);
  });

  it("never send a code to a number that is no patient's", async (t) => {
    const { verify, sent } = await open(t);
    for (const callId of 'abcdefgh') assert.equal(await verify({ number: STRANGER, callId }), NEEDS_CODE);
    assert.equal(sent, []);
  });

  it('count the failures that were stored without a source', async (t) => {
    const { verify, store } = await open(t);
    for (const callId of 'abcdef') await verify({ ...WRONG, callId });
    await store.write([['UPDATE his_identity_checks SET source_key = NULL']]);
    assert.equal(await verify(), NEEDS_CODE);
  });

  it('give parallel requests no further attempt', async (t) => {
    const { verify } = await open(t);
    assert.equal((await Promise.all([verify(WRONG), verify(WRONG), verify(WRONG), verify()]))[3], LOCKED);
  });

  it('count a repeated request once, but each new guess under its key', async (t) => {
    const { verify } = await open(t);
    const guess = (digits: string) => verify({ requestKey: 'same', digits });
    assert.equal(
      [await guess('19500101'), await guess('19500101'), await guess('19500102')],
      [mismatch(2), mismatch(2), mismatch(1)],
    );
  });

  it('count a miss while the HIS is down', async (t) => {
    const { verify, directory } = await open(t);
    directory.isStale = true;
    assert.equal(await verify(WRONG), { outcome: 'unavailable' });
    directory.isStale = false;
    assert.equal(await verify(WRONG), mismatch(1));
  });

  it('count right details from another phone until their code is entered', async (t) => {
    const { verify, enter } = await open(t);
    await verify(FROM_STRANGER);
    await verify(FROM_STRANGER);
    await enter();
    assert.equal(await verify(WRONG), mismatch(1));
  });
});

spec("the IVR's one-time code", (it) => {
  it('is needed from another phone, and goes to the registered number that was given', async (t) => {
    const { checks, verify, enter, sent } = await open(t);
    assert.equal(await verify(FROM_STRANGER), NEEDS_CODE);
    assert.equal(await checks.require('c1', 'matched'), NOT_VERIFIED);
    assert.equal([...new Set(sent[0]?.phones)], [MOBILE, SECOND]);
    assert.match(sent[0]?.code ?? '', /^\d{6}$/);
    assert.is(await enter(), 'verified');
    assert.equal(await checks.require('c1', 'verified'), wangAt('verified'));
  });

  it('is asked for but not sent after wrong details from a withheld number', async (t) => {
    const { verify, enter, sent } = await open(t);
    assert.equal(
      [await verify({ ...WRONG, callerNumber: '' }), await enter('000000'), sent],
      [NEEDS_CODE, 'wrong', []],
    );
  });

  it('is valid for five minutes from the first step that needs it', async (t) => {
    const { checks, verify, enter, clock, listRefusals } = await open(t);
    await verify();
    await verify({ callId: 'c2' });
    for (const [callId, waitMs, outcome] of [
      ['c1', 300_001, 'notVerified'],
      ['c2', 300_000, 'verified'],
    ] as const) {
      assert.equal(await checks.require(callId, 'verified'), NEEDS_CODE);
      clock.jumpWall(waitMs);
      await checks.require(callId, 'verified');
      assert.is(await enter(undefined, callId), outcome);
    }
    assert.equal(await listRefusals(), ['c1 callerCodeFailed']);
  });

  it('allows three attempts in each call', async (t) => {
    const { checks, verify, enter, sent, listRefusals } = await open(t);
    await verify({ ...FROM_STRANGER, callId: 'c2' });
    await verify(FROM_STRANGER);
    assert.equal(
      [await enter('1'), await enter('2'), await enter('3'), await enter()],
      ['wrong', 'wrong', 'notVerified', 'notVerified'],
    );
    assert.equal(
      [await enter('1', 'c2'), await enter('2', 'c2'), await enter(sent[0]?.code, 'c2')],
      ['wrong', 'wrong', 'verified'],
    );
    assert.equal([await checks.findLevel('c1'), await listRefusals()], [undefined, ['c1 callerCodeFailed']]);
  });

  it('is valid once, and only in its own call', async (t) => {
    const { verify, enter } = await open(t);
    await verify({ ...FROM_STRANGER, callId: 'c2' });
    await verify(FROM_STRANGER);
    assert.equal([await enter(), await enter()], ['verified', 'notVerified']);
    assert.equal([await enter(undefined, 'c2'), await enter(undefined, 'c3')], ['wrong', 'notVerified']);
  });

  it('does not count unless its SMS went out', async (t) => {
    const { checks, verify, enter, sms } = await open(t);
    sms.isWorking = false;
    await verify();
    assert.equal([await checks.require('c1', 'verified'), await enter()], [NOT_VERIFIED, 'wrong']);
  });

  it('is not waived at a site without SMS', async (t) => {
    const { checks, verify, sms, listRefusals } = await open(t);
    sms.canSendCodes = false;
    assert.equal(await verify(), MATCHED);
    assert.equal(await checks.require('c1', 'verified'), NOT_VERIFIED);
    assert.equal(await verify({ ...FROM_STRANGER, callId: 'c2' }), NOT_VERIFIED);
    assert.equal(await listRefusals(), ['c1 callerCodeNotSent', 'c2 callerCodeNotSent']);
  });

  it('is entered before the stored check names the patient', async (t) => {
    const { verify, enter, store } = await open(t);
    const listRefs = async () =>
      (await store.read(['SELECT patient_ref FROM his_identity_checks ORDER BY rowid'])).map(
        (row) => row.patient_ref,
      );
    await verify();
    await verify(FROM_STRANGER);
    assert.equal(await listRefs(), ['wang', null]);
    await enter();
    assert.equal(await listRefs(), ['wang', 'wang']);
  });
});
