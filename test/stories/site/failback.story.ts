import { isOver } from '#test/support/box/call-lab.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';

story('calls that arrived while a node was off move to it on failback', { needs: 'pair' }, async (site) => {
  const { box, lab } = site;
  await box.kill('a');
  const phone = await site.logInAgent('8005');
  const connected = await site.answer(phone, await site.dial(MAIN_NUMBER, '13800130401'));
  const queued = await site.dial(MAIN_NUMBER, '13800130402');
  await site.hearsMusic(queued);
  await site.untilCallCount('b', 2);

  assert.ok(await box.powerOn('a'), 'the service address returns to node A');

  await site.untilCallCount('a', 2);
  await site.untilCallCount('b', 0);
  await lab.waitForTwoWayAudio(connected.caller, connected.agent);
  await site.hearsMusic(queued);
  await lab.phones.command({ do: 'hangUp', call: connected.agentLeg });
  await lab.until(lab.trunk, 'carrier', connected.callerLeg, isOver, 'the caller receives a BYE');
  await site.answer(await site.logInAgent('8006'), queued);
});
