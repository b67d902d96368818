/**
 * Calls of random length and kind at a real rtpengine, many at the same time: after each step everybody hears whom he
 * should, whether or not he encrypts, whatever he speaks, and also when the relay dies on the way.
 */
import { seededRng } from '../../cluster/base/rng.js';
import { assert, spec, type TestContext } from '../support/spec.js';
import { TalkLab } from '../support/talks/talk-lab.js';
import { PATIENT, placeOf, TalkWalk } from '../support/talks/talk-walk.js';
import { notYet, waitFor } from '../support/wait.js';

const WALKS = 16;
/** Packets of 20 ms. */
const UNTIL_ANEW = 250;
/** Two samples of what is heard. */
const LISTEN_MS = 500;
/** Until everybody has other media from a relay that has forgotten all. */
const HEAL_MS = 2500;

/** @param interrupt while it rings somewhere in each call */
async function walk(
  t: TestContext,
  steps: number,
  interrupt: (lab: TalkLab, step: number) => Promise<void>,
): Promise<void> {
  const lab = await TalkLab.open(t);
  const walks = Array.from(
    { length: WALKS },
    (_, index) => new TalkWalk(lab, `c${String(index)}`, seededRng(`${t.seed} ${String(index)}`)),
  );
  for (let step = 0; step <= steps; step += 1) {
    await Promise.all(walks.map((one) => (step === 0 ? one.begin() : one.step())));
    await interrupt(lab, step);
    await Promise.all(walks.map((one) => one.goOn()));
    await waitFor('everybody hears whom he should', async () => {
      for (const one of walks) one.listen();
      await lab.clock.sleep(LISTEN_MS);
      const complaints = walks.flatMap((one) => one.complain() ?? []);
      return complaints.length === 0 || notYet(complaints);
    });
    assert.not(lab.relay.hasFailed, lab.relay.lastWords);
  }
}

spec('who hears whom', (it) => {
  it('is right after every step of a call', { deadlineMs: 60_000 }, async (t) => {
    await walk(t, 8, () => Promise.resolve());
  });

  it('includes the keys of a caller whose carrier sends them as tones', async (t) => {
    const lab = await TalkLab.open(t);
    const kind = { codecs: ['PCMA'], isSecure: false, isRestless: false } as const;
    const line = await lab.invite(
      lab.add({ ...kind, name: 'patient', hz: 450, hasToneKeys: true }),
      PATIENT,
      0,
    );
    line.call?.apply({ kind: 'queued', place: placeOf() });
    await waitFor('he is answered', () => line.call?.state.caller.isAnswered);
    await lab.untilKeyHeard(line, '1', 'he waits');
    lab.add({ ...kind, name: 'seat', hz: 550 });
    line.call?.apply({ kind: 'seatOffered', offerId: 'offer', seatId: 'seat' });
    await lab.ringsAt('seat');
    await lab.untilKeyHeard(line, '2', 'it rings at a seat');
  });

  it(
    'includes who encrypts and answers after the numbers of the packets have begun anew',
    { deadlineMs: 30_000 },
    async (t) => {
      const lab = await TalkLab.open(t);
      const kind = { codecs: ['PCMA'], isSecure: false, isRestless: false } as const;
      const patient = await lab.invite(
        lab.add({ ...kind, name: 'patient', hz: 450, firstSequence: 65_536 - UNTIL_ANEW }),
        PATIENT,
        0,
      );
      patient.call?.apply({ kind: 'queued', place: placeOf() });
      lab.add({ ...kind, name: 'seat', hz: 550 });
      patient.call?.apply({ kind: 'seatOffered', offerId: 'offer', seatId: 'seat' });
      const seat = await lab.ringsAt('seat');
      await seat.answer();
      await waitFor('they talk', () => patient.call?.state.name === 'talking');
      lab.add({ ...kind, name: 'colleague', hz: 650, isSecure: true });
      const to = { kind: 'seat', seatId: 'colleague' } as const;
      patient.call?.apply({ kind: 'transferAsked', legId: seat.legId, isReferred: true, to });
      const colleague = await lab.ringsAt('colleague');
      assert.match(colleague.told ?? '', /a=crypto:\d+ AES_CM_128_HMAC_SHA1_80 /);
      assert.not.match(colleague.told ?? '', /NULL_|F8_|a=fingerprint/, 'nothing that is weak, and no DTLS');
      await lab.clock.sleep(UNTIL_ANEW * 20);
      await colleague.answer();
      await waitFor('she hears him', async () => {
        colleague.heard();
        await lab.clock.sleep(LISTEN_MS);
        const heard = colleague.heard();
        return heard === '450 Hz' || notYet(heard);
      });
    },
  );

  it(
    'is right after the relay has died, also when it has forgotten all calls',
    { deadlineMs: 90_000 },
    async (t) => {
      await walk(t, 6, async (lab, step) => {
        if (step % 4 === 1) await lab.relay.restart();
        if (step % 4 !== 3) return;
        await lab.relay.restartEmpty();
        await lab.clock.sleep(HEAL_MS);
      });
    },
  );
});
