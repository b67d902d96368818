/**
 * A long flood of one-ring calls to the emergency number, from forged numbers, against a site with its usual timers
 * (ADR 91). The agents answer only the real callers.
 */
import { CALLBACKS_MAX } from '#appliance/call-control/callbacks/callback-limits.js';
import { openCarriers, staffSeat, withBenchBox } from '#test/support/box/bench-box.js';
import { confirmConversations } from '#test/support/box/emergency-ends.js';
import { largeHospital, largeSeats } from '#test/support/box/large-hospital.js';
import { clock, SITE_NODES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const EMERGENCY = '01065129120';
const SEATS = 8;
const FLOOD_CALLS = 1500;
const FLOOD_EVERY_MS = 70;
const ONE_RING_MS = 250;
const PATIENT_EVERY_MS = 1000;
const PATIENT_PREFIX = '139';

const nodeOf = (index: number): string => SITE_NODES[index % SITE_NODES.length] ?? 'a';
const numberOf = (prefix: string, index: number): string => `${prefix}${String(index).padStart(8, '0')}`;

spec('a long flood of one-ring emergency calls', { deadlineMs: 300_000 }, (it) => {
  it('leaves every real caller an agent, even while call control restarts', async () => {
    await withBenchBox(largeHospital(SEATS, SEATS / 2), async (box, phones, trunk) => {
      for (const seat of largeSeats(SEATS)) await staffSeat(phones, seat, { policy: { kind: 'ring' } });
      await openCarriers(trunk);
      const connected = new Set<string>();
      const callers = new Map<string, string>();
      phones.onEvent((event) => {
        if (event.event === 'up') connected.add(callers.get(event.call) ?? '');
        if (event.event !== 'incoming' || !event.caller.startsWith(PATIENT_PREFIX)) return;
        callers.set(event.call, event.caller);
        phones.command({ do: 'answer', call: event.call }).catch(() => undefined);
      });

      let flooded = 0;
      const stopping = new AbortController();
      const ringOnce = async (index: number): Promise<void> => {
        // Every third number is foreign, and is therefore left to a user.
        const number = numberOf(index % 3 === 0 ? '00882' : '137', index);
        const call = await trunk.call(`carrier-${nodeOf(index)}`, EMERGENCY, number);
        await clock.sleep(ONE_RING_MS);
        await trunk.command({ do: 'hangUp', call });
      };
      const flood = (async (): Promise<void> => {
        for (; flooded < FLOOD_CALLS && !stopping.signal.aborted; flooded += 1) {
          ringOnce(flooded).catch(() => undefined);
          await clock.sleep(FLOOD_EVERY_MS);
        }
      })();
      let patients = 0;
      const callUntil = async (floodCalls: number): Promise<void> => {
        while (flooded < floodCalls) {
          patients += 1;
          const number = numberOf(PATIENT_PREFIX, patients);
          const call = await trunk.call(`carrier-${nodeOf(patients)}`, EMERGENCY, number);
          const what = `an agent answers ${number}, after ${String(flooded)} one-ring calls`;
          await waitFor(what, () => connected.has(number), { deadlineMs: 15_000 });
          await clock.sleep(PATIENT_EVERY_MS);
          await confirmConversations(box);
          await trunk.command({ do: 'hangUp', call });
        }
      };

      try {
        await callUntil(FLOOD_CALLS * 0.8);
        await box.killService('a', 'calls');
        await callUntil(FLOOD_CALLS);
      } finally {
        stopping.abort();
        await flood;
      }
      const queue = await box.requestCallControl('b', 'queue');
      const limited = queue.filter(({ callback }) => callback?.reason === 'abandoned');
      // While the link is down, each node counts only its own requests.
      assert.ok(
        limited.length <= 2 * (CALLBACKS_MAX.oneRing + CALLBACKS_MAX.unreached),
        String(limited.length),
      );
      const dropped = queue.filter(({ callback }) => callback?.reason === 'lost');
      assert.equal(dropped.filter(({ callback }) => callback?.number.includes('882') === true).length, 0);
    });
  });
});
