/**
 * Tests one department across two nodes. It must make no difference at which node calls, registrations and feature
 * codes arrive.
 */
import type { CallReport } from '#ops/softphone/ua-call.js';
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import {
  largeHospital,
  largeSeats,
  PASSWORD,
  PIN,
  type LargeSeat,
} from '#test/support/box/large-hospital.js';
import { makeTestBox, SITE_NODES, type SiteNodeId } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SEATS = 30;
/** Emergency seats per node. */
const EMERGENCY_SEATS = 2;
const MAIN = '01065129000';
const EMERGENCY = '01065129120';

/** The patient's node, whether the colleague has answered, and whether the phone hangs up right after its REFER. */
const TRANSFERS = SITE_NODES.flatMap((node) =>
  [true, false].flatMap((isAnswered) => [false, true].map((hangsUp) => ({ node, isAnswered, hangsUp }))),
);

interface SeatStatus {
  readonly extension: string;
  readonly state: string;
  readonly isReachable: boolean;
}

const { box } = makeTestBox({ calls: largeHospital(SEATS, EMERGENCY_SEATS) });
const ordinary = largeSeats(SEATS).slice(EMERGENCY_SEATS * 2);

spec('two nodes', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  const phones = new Map<string, Phone>();
  let calls = 0;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ agent: 'carrier-a', port: 5060 }, 'a');
    await lab.openCarrier({ agent: 'carrier-b', port: 5070 }, 'b');
  });

  const plugIn = async ({ extension }: LargeSeat, node: SiteNodeId): Promise<Phone> => {
    const address = `10.77.0.${String(100 + (Number(extension) % 16))}`;
    const phone = await lab.plugIn(extension, { password: PASSWORD, address }, node);
    phones.set(extension, phone);
    return phone;
  };
  const logIn = async (phone: Phone, agent: string): Promise<void> => {
    assert.is(await lab.dialCode(phone, `*11*${agent}*${PIN}#`), 200);
  };
  const seatAt = async (node: SiteNodeId, extension: string): Promise<SeatStatus | undefined> =>
    (await lab.request<readonly SeatStatus[]>(node, 'seats')).find((seat) => seat.extension === extension);
  const isReadyAtBoth = (extension: string): Promise<unknown> =>
    waitFor(`both nodes see that ${extension} is ready`, async () => {
      const seen = await Promise.all(SITE_NODES.map((node) => seatAt(node, extension)));
      return seen.every((seat) => seat?.state === 'ready') || notYet(seen);
    });
  const incoming = async (extension: string): Promise<readonly CallReport[]> =>
    (await lab.phones.calls(extension)).filter(({ isIncoming }) => isIncoming);

  const isTaken = ({ progress, isIncoming }: CallReport): boolean => progress === 'up' && isIncoming;
  const party = (phone: Phone, id: string): Party => [lab.phones, phone.extension, id, phone.hz];

  /** Connects a patient arriving at `node` to the agent at this phone and returns the patient's call ID. */
  async function talk(node: SiteNodeId, phone: Phone, dialled = MAIN): Promise<string> {
    const patient = await lab.trunk.call(`carrier-${node}`, dialled, '13800138000');
    calls += 1;
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, `${phone.extension} rings`);
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(
      [lab.trunk, `carrier-${node}`, patient, CARRIER_HZ],
      [lab.phones, phone.extension, id, phone.hz],
    );
    return patient;
  }

  it('serve a caller on b from a seat dispatched by a, which both see as busy', async () => {
    const seat = ordinary.find(({ node }) => node === 'a');
    assert.ok(seat);
    const phone = await plugIn(seat, 'a');
    await logIn(phone, seat.agent);
    await isReadyAtBoth(seat.extension);
    const patient = await talk('b', phone);
    await waitFor('both nodes see that the seat is busy', async () => {
      const seen = await Promise.all(SITE_NODES.map((node) => seatAt(node, seat.extension)));
      return seen.every((one) => one?.state === 'talking') || notYet(seen);
    });
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await isReadyAtBoth(seat.extension);
  });

  it('serve a phone that registers and logs in at the node that does not dispatch it', async () => {
    const seat = ordinary.find(({ node }) => node === 'b');
    assert.ok(seat);
    const phone = await plugIn(seat, 'a');
    await logIn(phone, seat.agent);
    await isReadyAtBoth(seat.extension);
    const [other] = [...phones.values()];
    assert.ok(other);
    await lab.dialCode(other, '*12');
    for (const node of SITE_NODES) await lab.trunk.command({ do: 'hangUp', call: await talk(node, phone) });
    await isReadyAtBoth(seat.extension);
    await lab.dialCode(phone, '*12');
    await waitFor('a sees the seat as logged out', async () => {
      const seen = await seatAt('a', seat.extension);
      return seen?.state === 'loggedOut' || notYet(seen);
    });
  });

  it('complete a transfer before or after the answer, whichever node has the consultation', async () => {
    const [seat, colleague] = ordinary.filter(({ extension }) => !phones.has(extension));
    assert.ok(seat);
    assert.ok(colleague);
    const phone = await plugIn(seat, 'a');
    const third = await plugIn(colleague, 'b');
    await logIn(phone, seat.agent);
    const untilColleagueRings = (previous?: string): Promise<CallReport> =>
      lab.until(
        lab.phones,
        third.extension,
        undefined,
        (one) => rings(one) && one.id !== previous,
        'the colleague rings',
      );
    for (const { node, isAnswered, hangsUp } of TRANSFERS) {
      await isReadyAtBoth(seat.extension);
      const patient = await talk(node, phone);
      const own = await lab.until(lab.phones, seat.extension, undefined, isTaken, 'the call is up');
      assert.is(await lab.phones.command({ do: 'hold', call: own.id, isHolding: true }), 200);
      const consultation = await lab.phones.call(seat.extension, colleague.extension);
      calls += 1;
      let { id } = await untilColleagueRings();
      if (isAnswered) {
        await lab.phones.command({ do: 'answer', call: id });
        await lab.waitForTwoWayAudio(party(phone, consultation), party(third, id));
      }
      const request = { do: 'refer', call: own.id, to: colleague.extension, replaced: consultation } as const;
      assert.is(await lab.phones.command(request), 202);
      if (hangsUp) await lab.phones.command({ do: 'hangUp', call: own.id });
      if (!isAnswered) {
        ({ id } = await untilColleagueRings(id));
        await lab.phones.command({ do: 'answer', call: id });
      }
      await lab.waitForTwoWayAudio([lab.trunk, `carrier-${node}`, patient, CARRIER_HZ], party(third, id));
      for (const call of [own.id, consultation])
        await lab.until(lab.phones, seat.extension, call, isOver, 'the transferor is released');
      await lab.phones.command({ do: 'hangUp', call: id });
      await lab.until(lab.trunk, `carrier-${node}`, patient, isOver, 'the call ends for the patient');
    }
    await lab.dialCode(phone, '*12');
    for (const node of SITE_NODES) await lab.waitUntilIdle(node);
  });

  it('serve callers on both nodes in arrival order and ring each seat once', async () => {
    await lab.phones.command({ do: 'forgetEnded' });
    const callers: string[] = [];
    for (const [index] of ordinary.entries()) {
      const number = `139${String(index).padStart(8, '0')}`;
      const id = await lab.trunk.call(`carrier-${index % 3 === 0 ? 'a' : 'b'}`, MAIN, number);
      await lab.until(
        ...([lab.trunk, `carrier-${index % 3 === 0 ? 'a' : 'b'}`, id] as const),
        ({ progress }) => progress === 'up',
        'the queued caller is answered',
      );
      callers.push(number);
      calls += 1;
    }
    const served: string[] = [];
    for (const [index, seat] of ordinary.entries()) {
      const phone = phones.get(seat.extension) ?? (await plugIn(seat, index % 2 === 0 ? 'a' : 'b'));
      await logIn(phone, seat.agent);
      const call = await lab.until(lab.phones, seat.extension, undefined, rings, `${seat.extension} rings`);
      await lab.phones.command({ do: 'answer', call: call.id });
      served.push(call.caller);
    }
    assert.equal(served, callers);
    for (const { extension } of ordinary) assert.is((await incoming(extension)).length, 1, extension);
    for (const { id } of await lab.trunk.allCalls()) await lab.trunk.command({ do: 'hangUp', call: id });
    for (const node of SITE_NODES) await lab.waitUntilIdle(node);
  });

  it('ring a seat dispatched by a for an emergency on b when b has no seat', async () => {
    const seat = largeSeats(SEATS).find(({ node }) => node === 'a');
    assert.ok(seat);
    const phone = await plugIn(seat, 'a');
    for (const other of ordinary) {
      const known = phones.get(other.extension);
      if (known !== undefined) await lab.dialCode(known, '*12');
    }
    await logIn(phone, seat.agent);
    await isReadyAtBoth(seat.extension);
    const call = await talk('b', phone, EMERGENCY);
    await lab.untilConversations();
    await lab.trunk.command({ do: 'hangUp', call });
    await isReadyAtBoth(seat.extension);
  });

  it('keep the agents of a logged in and reachable through b when a fails', async () => {
    const seat = largeSeats(SEATS).find(({ node }) => node === 'a');
    const phone = phones.get(seat?.extension ?? '');
    assert.ok(phone);
    await box.kill('a');
    const { length } = await waitFor('b dispatches the seats of both', async () => {
      const seats = await lab.request<readonly { dispatchNode: string }[]>('b', 'seats');
      return seats.every(({ dispatchNode }) => dispatchNode === 'b') ? seats : notYet(seats[0]);
    });
    assert.is(length, SEATS);
    // b now holds the failed node's address, so this call arrives at b.
    const call = await talk('a', phone, EMERGENCY);
    await lab.untilConversations();
    await lab.trunk.command({ do: 'hangUp', call });
  });

  it('leave one closed CDR per call, whichever nodes handled it', async () => {
    await lab.closedRecords('', calls, 'b');
  });
});
