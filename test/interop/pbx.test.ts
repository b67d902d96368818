/**
 * The pilot of docs/administrator/pilot.md, with Asterisk as the hospital's PBX and Kamailio as the carrier's proxy.
 * The cases share one site and run in order: calls in every state, a power cut, the loss of the site and a promotion.
 */
import type { GoLiveResult } from '#ops/drill/go-live-contract.js';
import type { Operation } from '#ops/runner/plan.js';
import { PEOPLE, wardline } from '#test/support/backup/backup-commands.js';
import { rings, type Party } from '#test/support/box/call-lab.js';
import { failuresOf, SLOW } from '#test/support/box/dr-site.js';
import type { Sound } from '#test/support/box/hearing.js';
import { clock, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { PBX_MUSIC_HZ } from '#test/support/interop/pbx-peers.js';
import {
  DIRECT_NUMBER,
  EMERGENCY_NUMBER,
  EMERGENCY_SEAT,
  OFFICE_SEAT,
  PILOT_NUMBER,
  PilotSite,
  UNSTAFFED_NUMBER,
} from '#test/support/interop/pilot-site.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

/** The two ways between a patient and Wardline. `number` is both what patients dial and the trunk's caller ID. */
const PATHS = [
  { name: 'through Asterisk', number: PILOT_NUMBER, mobile: '13800138000' },
  { name: 'through Kamailio alone', number: DIRECT_NUMBER, mobile: '13900139000' },
] as const;
const [THROUGH_PBX, DIRECT] = PATHS;
type Path = (typeof PATHS)[number];

/** A session of 90 s that is not refreshed ends after 60 s (RFC 4028 section 10). */
const SESSION_EXPIRY_MS = 62_000;

let site: PilotSite;
let callers = 0;
/** The calls that stay connected until their sessions have been refreshed. */
const lasting: { readonly path: Path; readonly patient: Party; readonly seat: Party }[] = [];

function nextCaller(): string {
  callers += 1;
  return String(13_700_137_000 + callers);
}

async function connect(number: string, at = 'agent') {
  const caller = nextCaller();
  const patient = await site.callIn(number, caller);
  return { caller, patient, seat: await site.answer(patient, at, caller) };
}

async function connectOutbound({ mobile, number }: Path) {
  const seat = await site.dial(OFFICE_SEAT, mobile);
  return { seat, patient: await site.answer(seat, 'patients', number) };
}

function hears([farm, agent, call]: Party, sound: Sound): Promise<void> {
  return site.lab.hears(farm, agent, call, sound);
}

/** Puts a call into a state, and returns the check that follows the power cut. */
type Scenario = (path: Path) => Promise<() => Promise<void>>;

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'an inbound call with caller ID and DTMF': async (path) => {
    const { patient, seat } = await connect(path.number);
    await site.exchangeDigits(patient, seat);
    lasting.push({ path, patient, seat });
    return async () => {
      await site.lab.waitForTwoWayAudio(patient, seat);
      await site.exchangeDigits(patient, seat);
    };
  },
  'an outbound call with caller ID and DTMF': async (path) => {
    const { patient, seat } = await connectOutbound(path);
    await site.exchangeDigits(patient, seat);
    lasting.push({ path, patient, seat });
    return async () => {
      await site.lab.waitForTwoWayAudio(patient, seat);
      await site.exchangeDigits(patient, seat);
    };
  },
  'a call on hold': async ({ number }) => {
    const { patient, seat } = await connect(number);
    await site.hold(seat, true);
    await hears(patient, 'music');
    return async () => {
      await hears(patient, 'music');
      await site.hold(seat, false);
      await site.lab.waitForTwoWayAudio(patient, seat);
      await site.hangUp(seat, patient);
    };
  },
  'a call that was transferred to a ward': async ({ number }) => {
    const { caller, patient, seat } = await connect(number);
    await site.transfer(seat, '6001');
    const ward = await site.answer(patient, '6001', caller);
    await site.untilEnded(seat);
    return async () => {
      await site.lab.waitForTwoWayAudio(patient, ward);
      await site.exchangeDigits(patient, ward);
      await site.hangUp(ward, patient);
    };
  },
  'a transfer that rings at a ward': async ({ number }) => {
    const { caller, patient, seat } = await connect(number);
    await site.transfer(seat, '6002');
    const firstRing = await site.untilRinging('6002', caller);
    return async () => {
      await site.untilEnded(firstRing);
      await site.hangUp(patient, await site.answer(patient, '6002', caller));
    };
  },
};

const PBX_SCENARIOS: Readonly<Record<string, Scenario>> = {
  'a queued caller who presses the emergency key': async () => {
    const caller = nextCaller();
    const patient = await site.callIn(UNSTAFFED_NUMBER, caller);
    await hears(patient, 'music');
    return async () => {
      await hears(patient, 'music');
      await site.lab.trunk.command({ do: 'press', call: patient[2], keys: '1' });
      await site.hangUp(patient, await site.answer(patient, EMERGENCY_SEAT, caller));
    };
  },
  'a ward that has called a seat and holds it': async () => {
    const ward = await site.dial('6001', OFFICE_SEAT);
    const seat = await site.answer(ward, OFFICE_SEAT, '6001');
    await site.hold(ward, true);
    await hears(seat, PBX_MUSIC_HZ);
    return async () => {
      await hears(seat, PBX_MUSIC_HZ);
      await site.hold(ward, false);
      await site.lab.waitForTwoWayAudio(ward, seat);
      await site.hangUp(seat, ward);
    };
  },
};

const CASES = PATHS.flatMap((path) =>
  Object.entries({ ...SCENARIOS, ...(path === THROUGH_PBX ? PBX_SCENARIOS : {}) }).map(
    ([name, scenario]) => [`${name}, ${path.name}`, () => scenario(path)] as const,
  ),
);

spec('a pilot beside Asterisk and Kamailio', { deadlineMs: 40_000 }, (it, before) => {
  const checks = new Map<string, () => Promise<void>>();
  let cutMs = 0;

  async function expectHuntGroup(): Promise<void> {
    const { patient, seat } = await connect(PILOT_NUMBER, '6101');
    await site.hangUp(patient, seat);
  }

  /** @param unmarkedCaller The caller ID by which the call must be recognised, if not by its mark. */
  async function expectTestCall(trunk: string, unmarkedCaller?: string): Promise<void> {
    const { outcome, returnsAs } = await site.box.requestCallControl('a', 'runTestCall', {
      number: '+861065129120',
      trunk,
    });
    const calls = await site.lab.phones.calls(EMERGENCY_SEAT);
    assert.equal(
      calls.filter(({ isIncoming }) => isIncoming),
      [],
    );
    assert.equal([outcome, returnsAs], ['ok', unmarkedCaller]);
  }

  before({ deadlineMs: 150_000 }, async (t) => {
    site = await PilotSite.start(t);
  });

  it('rings the old hunt group until the number is moved, and an agent afterwards', async () => {
    await expectHuntGroup();
    for (const number of [PILOT_NUMBER, UNSTAFFED_NUMBER, EMERGENCY_NUMBER])
      await site.peers.console(`database put wardline ${number} on`);
    const { patient, seat } = await connect(PILOT_NUMBER);
    await site.hangUp(patient, seat);
  });

  it('recognises a test call whose mark and caller ID the PBX has replaced', async (t) => {
    await site.peers.console('database put lab callerid 01088886666');
    t.defer(() => site.peers.console('database del lab callerid'));
    await expectTestCall('pbx', '01088886666');
    await expectTestCall('pbx', '01088886666');
  });

  it('recognises a test call by its mark over each trunk', async () => {
    for (const trunk of ['pbx', 'carrier']) await expectTestCall(trunk);
  });

  it(
    'passes the lines of wardline doctor for trunks, phones and the emergency path',
    { deadlineMs: 90_000 },
    async () => {
      const { lines } = JSON.parse(await wardline(site.box, 'a', 'doctor', '--json')) as GoLiveResult;
      const problemsOf = (id: string) => lines.find((line) => line.id === id)!.problems;
      assert.equal(['trunks', 'phones', 'emergency'].flatMap(problemsOf), []);
    },
  );

  for (const [name, arrange] of CASES)
    it(`sets up ${name}`, async () => {
      checks.set(name, await arrange());
    });

  it('loses the power of node A, which has all those calls', async () => {
    const { calls } = await site.box.requestCallControl('a', 'status');
    await site.box.kill('a');
    cutMs = clock.monotonicMs();
    assert.is(calls, CASES.length);
  });

  for (const [name] of CASES)
    it(`continues ${name}`, async () => {
      const check = checks.get(name);
      assert.ok(check, 'the call was set up');
      await check();
    });

  it('hides a withheld number from the agent and the ward, but not from an emergency seat', async () => {
    const caller = nextCaller();
    const headers = [
      ['P-Asserted-Identity', `<sip:${caller}@carrier.example>`],
      ['Privacy', 'id'],
    ] as const;
    const patient = await site.callIn(PILOT_NUMBER, 'anonymous', { headers });
    await site.transfer(await site.answer(patient, 'agent', 'anonymous'), '6001');
    await site.hangUp(patient, await site.answer(patient, '6001', 'anonymous'));

    const urgent = await site.callIn(EMERGENCY_NUMBER, 'anonymous', { headers });
    await site.hangUp(urgent, await site.answer(urgent, EMERGENCY_SEAT, caller));
  });

  it("shows the agent's extension to a ward, completes an attended transfer, and lets the ward pass the call on", async () => {
    const { patient, seat } = await connect(PILOT_NUMBER);
    const [phones, extension, call] = seat;
    await site.hold(seat, true);
    const consultation = await site.dial(extension, '6001');
    const ward = await site.answer(consultation, '6001', extension);
    assert.is(await phones.command({ do: 'refer', call, to: '6001', replaced: consultation[2] }), 202);
    await site.lab.waitForTwoWayAudio(patient, ward);

    await site.transfer(ward, '6002');
    // The PBX is not told who has replaced the agent.
    await site.hangUp(patient, await site.answer(patient, '6002', extension));
  });

  it('takes a call that a ward transfers to the moved number', async () => {
    const caller = nextCaller();
    const patient = await site.callIn('01065129555', caller);
    await site.transfer(await site.answer(patient, '6101', caller), PILOT_NUMBER);
    await site.hangUp(patient, await site.answer(patient, 'agent', caller));
  });

  it(
    'keeps calls beyond their session interval, and ends them through the proxy',
    { deadlineMs: 90_000 },
    async () => {
      await clock.sleep(Math.max(0, cutMs + SESSION_EXPIRY_MS - clock.monotonicMs()));
      assert.is(lasting.length, 2 * PATHS.length);
      for (const { path, patient, seat } of lasting) {
        await site.lab.waitForTwoWayAudio(patient, seat);
        await site.hangUp(seat, patient);
        if (path !== DIRECT) continue;
        const { sipCallId, isIncoming } = await site.lab.trunk.report(patient[2]);
        const requests = site.peers.proxiedRequests(sipCallId);
        assert.is(requests.at(-1), `BYE from ${SERVICE_ADDRESSES.a}`);
        if (!isIncoming) assert.match(requests.join(), /(INVITE|UPDATE) from 10\.77\.0\.11/);
      }
    },
  );

  it('leaves no call at the PBX or in Wardline, and one closed CDR for each patient', async () => {
    await site.lab.waitUntilIdle('b');
    assert.match(await site.peers.console('core show channels count'), /^0 active channels/m);
    assert.equal((await site.lab.phones.allCalls()).filter(rings), []);
    // The first caller reached only the hunt group, and another withheld the number.
    await site.lab.closedRecords('137001370', callers - 2, 'b');
  });

  it('falls back to the hunt group before the PBX has noticed that the site is lost', async () => {
    await site.box.kill('b');
    await expectHuntGroup();
  });

  it('falls back to the hunt group while the DR site is on standby', async () => {
    await site.peers.untilReachable('dr');
    await expectHuntGroup();
  });

  it('promotes the DR site, whose test call returns through the PBX', { deadlineMs: 120_000 }, async () => {
    await waitFor(
      'the primary site is silent',
      async () => (await site.box.requestNode('d', 'drStatus')).peers.every(({ report }) => report === null),
      SLOW,
    );
    const output = await wardline(site.box, 'd', 'promote', ...PEOPLE, '--json');
    assert.match(output, /^\{/);
    const operation = JSON.parse(output) as Operation;
    assert.equal([operation.state, failuresOf(operation)], ['passed', []]);
    await waitFor('the agents are ready at the DR site', async () => {
      const states = (await site.box.requestCallControl('d', 'seats')).map(({ state }) => state);
      return states.includes('ready') || notYet(states);
    });
  });

  for (const path of PATHS)
    it(`serves calls, DTMF, hold and a transfer at the DR site, ${path.name}`, async () => {
      const { caller, patient, seat } = await connect(path.number);
      await site.exchangeDigits(patient, seat);
      await site.hold(seat, true);
      await hears(patient, 'music');
      await site.transfer(seat, '6001');
      await site.hangUp(patient, await site.answer(patient, '6001', caller));

      const outbound = await connectOutbound(path);
      await site.hangUp(outbound.patient, outbound.seat);
    });

  it('returns the number to the hunt group without disturbing a connected call', async () => {
    const { patient, seat } = await connect(PILOT_NUMBER);
    await site.peers.console(`database del wardline ${PILOT_NUMBER}`);
    await expectHuntGroup();
    await site.lab.waitForTwoWayAudio(patient, seat);
  });
});
