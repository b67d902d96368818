/**
 * Follows one caller through calls and callbacks, with ordinary behaviour: redials, wrong numbers, mailboxes, hold, any cause
 * code and forwarding loops, with and without an outcome from the agent. It checks both sides: no emergency is dropped, and nobody is pestered.
 */
import type { Rng } from '#cluster/base/rng.js';
import { encryptEmergency, planEmergencyReport } from '#cluster/store/emergency-rows.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { ModelLeg } from '#test/support/sim/emergency-sites.js';
import { AGENT, DUTY_MOBILE, NightShift, PATIENT } from '#test/support/sim/night-shift.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTables, readLines } from '#test/support/store/test-tables.js';

const RUNS = 80;
const CONTACTS_MAX = 12;
/** The caller, the call to the duty mobile, and that call's copy. */
const CHANNELS_MAX = 3;

/** The carrier keeps the caller number, or presents the forwarding number or the hospital's. */
function drawForward(rng: Rng, callers: readonly (string | undefined)[]) {
  return {
    hasDiversion: rng.fraction() < 0.5,
    homeNodeId: rng.pick(['a', 'b'] as const),
    afterMs: rng.pick([100, 1500, 8000]),
    caller: rng.pick([undefined, '+861065129000', ...callers]),
  };
}

function drawContact(rng: Rng) {
  return {
    isAnswered: rng.fraction() < 0.7,
    // The duty mobile rings after 15 s.
    waitMs: rng.pick([1000, 1000, rng.integer(15_000, 40_000)]),
    // A callback that is not answered is busy, or comes back.
    forward: rng.fraction() < 0.5 ? drawForward(rng, []) : undefined,
    // In a callback, 5 s is a wrong number or a mailbox.
    talkMs: rng.pick([300, 5000, 5000, 12_000]),
    isHeld: rng.fraction() < 0.15,
    cause: rng.pick([16, 16, 31, rng.integer(1, 127)]),
    outcomeKeys: rng.fraction() < 0.2 ? rng.pick(['#1', '#2', '##', '991', '992', '993']) : '',
  };
}
type Contact = ReturnType<typeof drawContact>;

/** What the people involved know, since the caller's latest call. */
interface Owed {
  readonly callbacks: number;
  /** The entry of that call. `critical` if nobody has spoken with the caller since. */
  readonly entry: 'closed' | 'toDo' | 'critical';
  /** Whether the entries of the caller's earlier calls may still be open, or even critical. */
  readonly earlier: 'closed' | 'toDo' | 'critical';
  /** The nuisance calls since that call. Their entries are closed, and follow its entry. */
  readonly nuisances?: number;
}

function expectAfter({ isAnswered, talkMs, isHeld, cause, outcomeKeys }: Contact, before?: Owed): Owed {
  if (isAnswered && outcomeKeys !== '') return { callbacks: 0, entry: 'closed', earlier: 'closed' };
  const hasTalked = isAnswered && talkMs >= (before === undefined ? 5000 : 12_000);
  const isCut = isHeld || cause !== 16;
  if (before === undefined) {
    if (!hasTalked) return { callbacks: 3, entry: 'critical', earlier: 'critical' };
    return { callbacks: Number(isCut), entry: isCut ? 'critical' : 'closed', earlier: 'toDo' };
  }
  if (!hasTalked) return { ...before, callbacks: before.callbacks - 1 };
  return { callbacks: Number(isCut && before.earlier === 'critical'), entry: 'toDo', earlier: 'toDo' };
}

/** "Nuisance" on an incoming call closes that call alone. What was owed to the number before it still is. */
function expectSpared(before: Owed): Owed {
  return { ...before, nuisances: (before.nuisances ?? 0) + 1 };
}

async function talk(site: NightShift, agent: ModelLeg, patient: ModelLeg, contact: Contact): Promise<void> {
  const { talkMs, isHeld, cause, outcomeKeys } = contact;
  await site.clock.advance(talkMs);
  if (isHeld) await site.hold(agent);
  if (outcomeKeys.startsWith('#')) await site.press(agent, outcomeKeys);
  await site.bye(patient, `Q.850;cause=${String(cause)}`);
  if (outcomeKeys.startsWith('9')) await site.enterCode(outcomeKeys);
}

async function callIn(site: NightShift, contact: Contact): Promise<void> {
  const caller = site.callIn();
  const channels = await site.peakDuring(contact.waitMs);
  if (channels > CHANNELS_MAX) throw new Error(`one caller has taken ${String(channels)} channels`);
  if ((await site.timeUntil(() => site.rings(AGENT))) > 10_000)
    throw new Error('no seat rings for the caller');
  if (contact.isAnswered) await talk(site, await site.pickUp(AGENT), caller, contact);
  else await site.bye(caller);
}

async function callBack(site: NightShift, contact: Contact): Promise<void> {
  const { isAnswered, forward } = contact;
  if (!isAnswered && forward !== undefined) site.forward(PATIENT, forward);
  else if (!isAnswered) site.busy.add(PATIENT);
  const agent = await site.pickUp(AGENT);
  if (isAnswered) await talk(site, agent, await site.pickUp(PATIENT), contact);
  else if (forward !== undefined) {
    await site.timeUntil(() => agent.state === 'over' || site.control.calls.states[0]?.name === 'talking');
    // The agent hears the hospital's own announcement, and hangs up as on a mailbox.
    if (agent.state !== 'over') await site.bye(agent);
  }
  site.busy.clear();
  site.forwards.delete(PATIENT);
}

/** Returns the states of the caller's entries, oldest first. */
async function readEntries(site: NightShift, store: StorePort): Promise<readonly string[]> {
  const reports = [site.nodes.a, site.nodes.b].flatMap(({ emergencyReports }) => emergencyReports.splice(0));
  const statements = reports.flatMap((one) =>
    planEmergencyReport({ ...one, entry: encryptEmergency(dataKey, one.entry) }),
  );
  if (statements.length > 0) await store.execute(statements, 5000);
  const state = "iif(outcome IS NOT NULL, 'closed', iif(has_talked, 'toDo', 'critical'))";
  const lines = await readLines(
    store,
    `SELECT created_wall_ms, iif(reason = 'possibleCopy', 'question', ${state}) FROM emergencies`,
  );
  return lines.map((line) => line.split(' ')[1]!);
}

/** @returns What went wrong. */
async function play(rng: Rng, store: StorePort): Promise<string | undefined> {
  const ranks = ['closed', 'toDo', 'critical'];
  const site = await new NightShift().start();
  const forward = rng.fraction() < 0.5 ? drawForward(rng, [DUTY_MOBILE]) : undefined;
  if (forward !== undefined) site.forward(DUTY_MOBILE, forward);
  const story: object[] = [{ forward }];
  let calls = 0;
  let owed: Owed | undefined;
  while (story.length <= CONTACTS_MAX) {
    const [contact, dials] = [drawContact(rng), owed === undefined || rng.fraction() < 0.3];
    if (!dials && owed?.callbacks === 0) break;
    // The model's phones do not renew their registrations.
    site.nodes.a.register(AGENT, String(story.length));
    story.push({ dials, ...contact });
    calls += Number(dials);
    await (dials ? callIn(site, contact) : callBack(site, contact)).catch((cause: unknown) => {
      throw new Error(`${String(cause)} in ${JSON.stringify(story)}`);
    });
    const isNuisance = dials && contact.isAnswered && ['##', '993'].includes(contact.outcomeKeys);
    const spared = isNuisance ? owed : undefined;
    const nuisances = dials ? 0 : (owed?.nuisances ?? 0);
    owed = spared ? expectSpared(spared) : { ...expectAfter(contact, dials ? undefined : owed), nuisances };
    await site.clock.advance(1000);
    const rows = await readEntries(site, store);
    const all = rows.filter((one) => one !== 'question');
    const entries = all.slice(0, all.length - (owed.nuisances ?? 0));
    // A code comes after the hang-up, when the conversation has already lowered the earlier alarms.
    if (spared && contact.outcomeKeys === '993' && contact.talkMs >= 5000 && owed.entry === 'critical')
      owed = { ...owed, entry: 'toDo' };
    const worstEarlier = Math.max(0, ...entries.slice(0, -1).map((one) => ranks.indexOf(one)));
    const waiting = site.callbacks.filter(({ isGivenUp }) => isGivenUp !== true).length;
    // A copy may leave a question, which is only a warning, but never an entry.
    const isRight =
      all.length === calls &&
      rows.length - all.length <= story.length - 1 &&
      all.slice(entries.length).every((one) => one === 'closed') &&
      site.channels === 0 &&
      (forward !== undefined || !site.loopAlarms.some((code) => code.startsWith('external'))) &&
      waiting === Math.min(1, owed.callbacks) &&
      entries.at(-1) === owed.entry &&
      worstEarlier <= ranks.indexOf(owed.earlier);
    if (!isRight) return JSON.stringify({ owed, waiting, all, channels: site.channels, story });
  }
  return undefined;
}

spec('an emergency caller', { deadlineMs: 120_000 }, (it) => {
  it('is called back three times before a conversation and once after a cut one, is critical only until then, and holds at most three channels', async (t) => {
    const store = await openTables(t, ['emergencies', 'calls']);
    const violations: string[] = [];
    for (let run = 0; run < RUNS; run += 1) {
      await store.execute([['DELETE FROM emergencies']], 5000);
      const violation = await play(t.rng, store);
      if (violation !== undefined) violations.push(violation);
    }
    assert.equal(violations.slice(0, 3), []);
  });
});
