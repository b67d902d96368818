import { isOver } from '#test/support/box/call-lab.js';
import { requestStore } from '#test/support/box/test-box.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';

story(
  'a queued call reaches an agent on the other node, is held and resumed, and leaves one CDR',
  async (site) => {
    const { lab } = site;
    const callerLeg = await site.dial(MAIN_NUMBER, '13800130001');
    await site.hearsMusic(callerLeg);

    const phone = await site.logInAgent('8006', 'b');
    const call = await site.answer(phone, callerLeg);

    assert.is(await lab.phones.command({ do: 'hold', call: call.agentLeg, isHolding: true }), 200);
    await site.hearsMusic(callerLeg);
    assert.is(await lab.phones.command({ do: 'hold', call: call.agentLeg, isHolding: false }), 200);
    await lab.waitForTwoWayAudio(call.caller, call.agent);

    await lab.phones.command({ do: 'hangUp', call: call.agentLeg });
    await lab.until(lab.trunk, 'carrier', callerLeg, isOver, 'the caller receives a BYE');
    assert.equal(await site.endReasons('13800130001'), ['completed']);
    const dump = await requestStore(site.box, 'a', { path: 'db/backup?noleader' });
    assert.ok(dump.includes('completed') && !dump.includes('13800130001'), 'the number is stored encrypted');
  },
);
