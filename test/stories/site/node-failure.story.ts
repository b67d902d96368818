import { isOver } from '#test/support/box/call-lab.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';

story('connected, held and queued calls survive a node failure', { needs: 'pair' }, async (site) => {
  const { box, lab } = site;
  const phone = await site.logInAgent('8005');
  const connected = await site.answer(phone, await site.dial(MAIN_NUMBER, '13800130301'));
  const held = await site.answer(await site.logInAgent('8006'), await site.dial(MAIN_NUMBER, '13800130302'));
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
});
