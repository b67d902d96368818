import { isOver } from '#test/support/box/call-lab.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';

const END_WRAP_UP = '*13';

story(
  'connected, held and queued calls survive a node failure and its failback',
  { needs: 'pair' },
  async (site) => {
    const { box, lab } = site;
    const phone = await site.logInAgent('8005');
    const connected = await site.answer(phone, await site.dial(MAIN_NUMBER, '13800130301'));
    const held = await site.answer(
      await site.logInAgent('8006'),
      await site.dial(MAIN_NUMBER, '13800130302'),
    );
    await lab.phones.command({ do: 'hold', call: held.agentLeg, isHolding: true });
    const first = await site.dial(MAIN_NUMBER, '13800130303');
    await site.hearsMusic(first);
    const second = await site.dial(MAIN_NUMBER, '13800130304');
    await site.hearsMusic(second);

    await box.kill('a');

    await site.untilCallCount('b', 4);
    await lab.waitForTwoWayAudio(connected.caller, connected.agent);
    await Promise.all([held.callerLeg, first, second].map((leg) => site.hearsMusic(leg)));
    assert.is(await lab.phones.command({ do: 'hold', call: held.agentLeg, isHolding: false }), 200);
    await lab.waitForTwoWayAudio(held.caller, held.agent);

    // The queue keeps its order: the next free agent gets the first caller.
    await lab.phones.command({ do: 'hangUp', call: connected.agentLeg });
    await lab.until(lab.trunk, 'carrier', connected.callerLeg, isOver, 'the caller receives a BYE');
    await site.answer(await site.logInAgent('8011'), first);
    assert.equal(await site.endReasons('13800130301', 'b'), ['completed']);

    // Calls that arrive while the node is off move to it as well.
    await lab.trunk.command({ do: 'hangUp', call: second });
    await site.untilCallCount('b', 2);
    await lab.dialCode(phone, END_WRAP_UP);
    const later = await site.answer(phone, await site.dial(MAIN_NUMBER, '13800130401'));
    const queued = await site.dial(MAIN_NUMBER, '13800130402');
    await site.hearsMusic(queued);
    await site.untilCallCount('b', 4);

    assert.ok(await box.powerOn('a'), 'the service address returns to node A');

    await site.untilCallCount('a', 4);
    await site.untilCallCount('b', 0);
    for (const { caller, agent } of [held, later]) await lab.waitForTwoWayAudio(caller, agent);
    await site.hearsMusic(queued);
    await lab.phones.command({ do: 'hangUp', call: later.agentLeg });
    await lab.until(lab.trunk, 'carrier', later.callerLeg, isOver, 'the caller receives a BYE');
    await lab.dialCode(phone, END_WRAP_UP);
    await site.answer(phone, queued);
  },
);
