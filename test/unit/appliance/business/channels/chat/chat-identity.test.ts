import {
  ChatIdentity,
  maskProof,
  type IdentityStep,
  type Proof,
} from '#appliance/business/channels/chat/chat-identity.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';

const NOW_MS = 1_800_000_000_000;
const [phone, OTHER] = ['+8613800138000', '+8613900139000'];
const PHONE = { step: 'phone' } as const;
const CODE = {
  step: 'code',
  phone,
  key: 'sent',
  expiresWallMs: NOW_MS,
  attemptsLeft: 3,
} as const;
const BIRTH_DATE = { step: 'birthDate', phone } as const;
const NOT_IDENTIFIED = { outcome: 'notIdentified' };

const ask = (next: IdentityStep, text: string) => ({ outcome: 'ask', next, text });

/** @param outcome The result of checking a date of birth. */
function open(outcome = 'verified') {
  const claims: unknown[] = [];
  const identity = new ChatIdentity({
    clock: new FakeClock({ wallMs: NOW_MS }),
    codes: {
      findMobileNumber: (typed: string) => Promise.resolve(typed === '13800138000' ? phone : undefined),
      admit: ({ source }: { source: string }) => Promise.resolve(source === '2001:db8:1' ? undefined : 6),
      check: (key: string, entered: string) =>
        Promise.resolve(key === 'sent' && entered === '400997' ? 'right' : 'wrong'),
      markUsed: () => Promise.resolve(),
    },
    selfService: {
      identifyHolder(claim: unknown) {
        claims.push(claim);
        return Promise.resolve({ outcome, patientRef: 'wang' });
      },
    },
  } as never);
  const proof = {
    conversation: { id: 'chat', phone: OTHER },
    provenPhone: OTHER,
    language: 'en',
    id: 'm1',
    settings: {},
  } as Proof;
  const take = (step: IdentityStep, digits: string, changes: Partial<Proof> = {}) =>
    identity.take(step, { ...proof, digits, ...changes });
  return { identity, claims, take };
}

spec("the chat's identity check", (it) => {
  const { identity, take } = open();

  it('sends a new six-digit code to the number, for five minutes and three attempts', async () => {
    const [first, second] = [await take(PHONE, '138-0013 8000'), await take(PHONE, '13800138000')];
    assert.ok(first.outcome === 'ask' && second.outcome === 'ask');
    const { codeRequest, ...progress } = first;
    assert.ok(codeRequest);
    const { key, code } = codeRequest;
    assert.equal(progress, ask({ ...CODE, key, expiresWallMs: NOW_MS + 300_000 }, 'askCode'));
    assert.is(codeRequest.phone, phone);
    assert.match(code, /^\d{6}$/);
    assert.is.not(second.codeRequest?.key, key);
  });

  it('sends no code for a network that has used up its budget', async () => {
    assert.equal(await take(PHONE, '13800138000', { client: '2001:db8:1:2' }), ask(PHONE, 'tooManyCodes'));
  });

  it('skips the code for a number that this chat has proved', async () => {
    for (const proven of [{ provenPhone: phone }, { conversation: { id: 'chat', phone } }])
      assert.equal(await take(PHONE, '13800138000', proven), ask(BIRTH_DATE, 'askBirthDate'));
  });

  it('ends after two numbers that are not mobile numbers', async () => {
    const again = { ...PHONE, hasFailed: true };
    assert.equal(
      [await take(PHONE, '8001'), await take(again, '8001')],
      [ask(again, 'badPhone'), NOT_IDENTIFIED],
    );
  });

  it('accepts the code only if it was sent and has not expired', async () => {
    assert.equal(await take({ ...CODE, attemptsLeft: 1 }, '400 997'), ask(BIRTH_DATE, 'askBirthDate'));
    assert.equal(await take({ ...CODE, expiresWallMs: NOW_MS - 1 }, '400997'), ask(PHONE, 'codeOver'));
    assert.equal(
      await take({ ...CODE, key: 'unsent' }, '400997'),
      ask({ ...CODE, key: 'unsent', attemptsLeft: 2 }, 'wrongCode'),
    );
  });

  it('counts each wrong code, and discards the code after the last attempt', async () => {
    const last = { ...CODE, attemptsLeft: 1 };
    for (const guess of ['400998', '40099', '400997 400998', '']) {
      assert.equal(await take({ ...CODE, attemptsLeft: 2 }, guess), ask(last, 'wrongCode'));
      assert.equal(await take(last, guess), ask(PHONE, 'codeOver'));
    }
  });

  it('checks a complete date of birth against the proved number, within the limits of the conversation', async () => {
    const chat = open();
    assert.equal(await chat.take(BIRTH_DATE, ''), ask(BIRTH_DATE, 'askBirthDate'));
    assert.equal(await chat.take(BIRTH_DATE, '19800517'), {
      outcome: 'identified',
      patientRef: 'wang',
      phone,
    });
    assert.equal(chat.claims, [
      { callId: 'chat', requestKey: 'm1', number: phone, proof: 'birthDate', digits: '19800517' },
    ]);
  });

  it('identifies only a verified patient, and asks again only after a mismatch', async () => {
    assert.equal(await open('mismatch').take(BIRTH_DATE, '19800517'), ask(BIRTH_DATE, 'wrongBirthDate'));
    for (const outcome of ['matched', 'ambiguous', 'locked', 'unavailable'])
      assert.equal(await open(outcome).take(BIRTH_DATE, '19800517'), NOT_IDENTIFIED);
  });

  it('finds the answer to its current question among other words and numbers', () => {
    for (const [step, text, answer] of [
      [PHONE, 'card 6213900139000, 139001390001, mobile 13800138000', '13800138000'],
      [PHONE, 'it is +86 138-0013-8000', '+8613800138000'],
      [CODE, '13800138000 got 860715', '860715'],
      [CODE, '860715', '860715'],
      [CODE, ' 40 09 ', '40 09'],
      [CODE, 'room 4009', undefined],
      [BIRTH_DATE, '860715', '19860715'],
    ] as const)
      assert.is(identity.findAnswer(step, text), answer, text);
  });

  it('hides its answers from agents, except for the ends of a phone number', () => {
    for (const [step, text, stored] of [
      [undefined, '400997', '400997'],
      [PHONE, '13800138000', '138****8000'],
      [PHONE, '138-0013-8000', '138****8000'],
      [PHONE, '13800138000和19800517', '••••••和••••••'],
      [CODE, '13800138000', '••••••'],
      [CODE, '4009', '••••••'],
      [CODE, '400呃99', '••••••呃••••••'],
      [CODE, 'birthday是0517', 'birthday是••••••'],
    ] as const)
      assert.is(maskProof(step, text, NOW_MS), stored);
  });
});
