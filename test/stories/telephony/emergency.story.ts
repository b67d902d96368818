import type { EmergencyList } from '#appliance/business/channels/emergencies/schemas.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { CARRIER_HZ, isOver, rings } from '#test/support/box/call-lab.js';
import { greet } from '#test/support/box/emergency-ends.js';
import { closeOpenEntry } from '#test/support/emergencies/open-entry.js';
import { EMERGENCY_NUMBER, MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { soxTones } from '#test/support/speech/sox-tones.js';
import { waitFor } from '#test/support/wait.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';

story('the reserved seat takes an emergency call while an ordinary call keeps waiting', async (site) => {
  const ordinary = await site.dial(MAIN_NUMBER, '13800130101');
  await site.hearsMusic(ordinary);
  // Without an agent on duty, the emergency would be forwarded to the external emergency number.
  const phone = await site.logInAgent('8001');
  const emergency = await site.dial(EMERGENCY_NUMBER, '13800130102');
  await site.answer(phone, emergency);
  await site.hearsMusic(ordinary);
});

story('a queued caller who presses 1 reaches the seat reserved for emergencies', async (site) => {
  const phone = await site.logInAgent('8001');
  const callerLeg = await site.dial(MAIN_NUMBER, '13800130103');
  await site.hearsMusic(callerLeg);
  await site.lab.trunk.command({ do: 'press', call: callerLeg, keys: '1' });
  await site.answer(phone, callerLeg);
});

story("a colleague takes over an emergency call when the agent's phone loses power", async (site) => {
  const { lab } = site;
  const failing = await site.logInAgent('8001');
  const { callerLeg } = await site.answer(failing, await site.dial(EMERGENCY_NUMBER, '13800130104'));
  const colleague = await site.logInAgent('8002');

  await lab.phones.command({ do: 'close', agent: failing.extension });
  try {
    await lab.until(lab.phones, colleague.extension, undefined, rings, 'the colleague rings', 30_000);
    await site.answer(colleague, callerLeg);
  } finally {
    // The clean-up after the story logs the agent out at this phone.
    await lab.plugIn(failing.extension);
  }
});

story(
  'a colleague takes over an emergency call from a phone that answers and sends no audio',
  async (site) => {
    const { lab } = site;
    await site.logInAgent('8001', 'a', { rtpEvery: 0, policy: { kind: 'answer', afterMs: 0 } });
    const callerLeg = await site.dial(EMERGENCY_NUMBER, '13800130179');
    await site.untilCall('13800130179', 'is connected', ({ name }) => name === 'talking');
    const colleague = await site.logInAgent('8002', site.otherNode);

    await lab.until(lab.phones, colleague.extension, undefined, rings, 'the colleague rings', 30_000);
    await site.answer(colleague, callerLeg);
  },
);

story('a muted agent who speaks while a colleague rings keeps the emergency call', async (site) => {
  const { lab } = site;
  const phone = await site.logInAgent('8001', 'a', { rtpEvery: 0, policy: { kind: 'answer', afterMs: 0 } });
  await site.dial(EMERGENCY_NUMBER, '13800130180');
  const isUp = ({ progress, isIncoming }: CallReport): boolean => isIncoming && progress === 'up';
  const { id } = await lab.until(lab.phones, phone.extension, undefined, isUp, 'the phone answers');
  const { extension } = await site.logInAgent('8002');
  const ringing = await lab.until(lab.phones, extension, undefined, rings, 'the colleague rings', 30_000);

  await greet(lab.phones, id);
  await lab.until(lab.phones, extension, ringing.id, isOver, 'the colleague stops ringing');
  await site.untilCall('13800130180', 'is connected', ({ name }) => name === 'talking');
});

story('a code at the phone stops the callback of an emergency after the caller has hung up', async (site) => {
  const { lab } = site;
  const phone = await site.logInAgent('8001');
  const { callerLeg, agentLeg } = await site.answer(phone, await site.dial(EMERGENCY_NUMBER, '13800130178'));
  await lab.phones.command({ do: 'hold', call: agentLeg, isHolding: true });
  await lab.trunk.command({ do: 'hangUp', call: callerLeg });
  const countQueued = async () => (await site.box.requestCallControl('a', 'queue')).length;
  await waitFor('it leaves a callback', async () => (await countQueued()) === 1);

  await lab.dialCode(phone, '*15*993#');
  await waitFor('the callback is cancelled', async () => (await countQueued()) === 0);
  const panel = await site.panel('dutyManager');
  await waitFor('the entry has the outcome', async () =>
    (await panel.get<EmergencyList>('emergencies')).closed.some(
      ({ outcome, phone: number }) => outcome === 'nuisance' && number.endsWith('0178'),
    ),
  );
});

story('an emergency caller is answered after a burst of one-ring calls', async (site) => {
  const [first, second] = [await site.logInAgent('8001'), await site.logInAgent('8003')];
  const callbacks = async () =>
    (await site.box.requestCallControl('a', 'queue')).filter(({ callback }) => callback !== undefined);
  // The last number is domestic, so it is the only one that is called back.
  const numbers = ['1', '2', '3', '4'].map((digit) => `0088216900010${digit}`).concat('13800130191');
  for (const [index, number] of numbers.entries()) {
    const call = await site.dial(EMERGENCY_NUMBER, number);
    await waitFor(
      'the call is queued',
      async () => (await site.box.requestCallControl('a', 'queue')).length > index,
    );
    await site.lab.trunk.command({ do: 'hangUp', call });
    await waitFor('it leaves a callback', async () => (await callbacks()).length > index);
  }
  const ringing = await waitFor('a seat rings for a callback', async () =>
    (await callbacks()).find(({ offer }) => offer !== undefined),
  );
  assert.is(ringing.callback?.number, '13800130191');

  const free = ringing.offer?.seatIds.includes('seat-8001') === true ? second : first;
  await site.answer(free, await site.dial(EMERGENCY_NUMBER, '13800130192'));

  const panel = await site.panel('dutyManager');
  // The panel cancels the callbacks that it has seen, and it looks less often while no page is open.
  await waitFor('the panel has seen the callbacks', async () => {
    const { calls } = await panel.get<SiteSnapshot>('live');
    return (await callbacks()).every(({ callId }) => calls.some((call) => call.callId === callId));
  });
  for (const { callback } of await callbacks())
    if (callback?.isGivenUp === true) await closeOpenEntry(panel, callback.ofCallId!);
  await waitFor('call control has ended the closed callbacks', async () => (await callbacks()).length <= 1);
  assert.equal(
    (await callbacks()).map(({ callback }) => callback?.number),
    ['13800130191'],
  );
  for (const { callId } of await callbacks())
    await site.box.requestCallControl('a', 'endCallback', { call: callId });
});

story(
  'the emergency key counts as a tone from a gateway that has negotiated telephone events',
  async (site) => {
    const phone = await site.logInAgent('8001');
    const callerLeg = await site.dial(MAIN_NUMBER, '13800130166');
    await site.hearsMusic(callerLeg);
    await site.lab.trunk.command({ do: 'say', call: callerLeg, audio: soxTones('1').toString('base64') });
    await site.answer(phone, callerLeg);
  },
);

story(
  "a doctor's mobile takes a transferred emergency only with a key, and closes it with ##",
  async (site) => {
    const { lab } = site;
    const phone = await site.logInAgent('8001');
    const { caller, callerLeg, agentLeg } = await site.answer(
      phone,
      await site.dial(EMERGENCY_NUMBER, '13800130177'),
    );
    await lab.phones.command({ do: 'refer', call: agentLeg, to: '13900000077' });
    const { id } = await lab.until(lab.trunk, 'carrier', undefined, rings, 'the mobile rings');
    await lab.trunk.command({ do: 'answer', call: id });
    await lab.until(
      lab.trunk,
      'carrier',
      id,
      ({ audio }) => audio.received > 25,
      'the mobile hears the prompt',
    );
    await site.untilCall('13800130177', 'is still waiting', ({ name }) => name === 'waiting');

    await lab.trunk.command({ do: 'press', call: id, keys: '1' });
    await lab.waitForTwoWayAudio(caller, [lab.trunk, 'carrier', id, CARRIER_HZ]);
    await lab.trunk.command({ do: 'press', call: id, keys: '##' });
    await lab.until(lab.trunk, 'carrier', callerLeg, ({ progress }) => progress === 'over', 'the call ends');
    await site.untilCallCount('a', 0);
    assert.equal(await site.box.requestCallControl('a', 'queue'), []);
  },
);
