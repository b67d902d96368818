import { CARRIER_HZ, isOver, rings } from '#test/support/box/call-lab.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';

story('a blind transfer connects the caller to a phone on the other node', async (site) => {
  const { lab } = site;
  const phone = await site.logInAgent('8005');
  const target = await site.registerPhone('8012', 'b');
  const { callerLeg, agentLeg } = await site.answer(phone, await site.dial(MAIN_NUMBER, '13800130201'));

  assert.is(await lab.phones.command({ do: 'refer', call: agentLeg, to: target.extension }), 202);
  await site.answer(target, callerLeg);

  const { referred } = await lab.until(
    lab.phones,
    phone.extension,
    agentLeg,
    isOver,
    'the first agent is released',
  );
  assert.is(referred.at(-1), 200);
});

story(
  'an attended transfer keeps the keys of a phone that has been consulted through the other node',
  async (site) => {
    const { lab } = site;
    const phone = await site.logInAgent('8005', site.otherNode);
    const target = await site.registerPhone('8006');
    const call = await site.answer(phone, await site.dial(MAIN_NUMBER, '13800130202'));

    await lab.phones.command({ do: 'hold', call: call.agentLeg, isHolding: true });
    const replaced = await lab.phones.call(phone.extension, target.extension);
    const { id } = await lab.until(lab.phones, target.extension, undefined, rings, 'the colleague rings');
    await lab.phones.command({ do: 'answer', call: id });
    const colleague = [lab.phones, target.extension, id, target.hz] as const;
    await lab.waitForTwoWayAudio([lab.phones, phone.extension, replaced, phone.hz], colleague);

    assert.is(
      await lab.phones.command({ do: 'refer', call: call.agentLeg, to: target.extension, replaced }),
      202,
    );
    await lab.waitForTwoWayAudio(call.caller, colleague);
  },
);

story('a pickup keeps the keys of a phone at the other node', async (site) => {
  const { lab } = site;
  const { extension } = await site.logInAgent('8005');
  const picker = await site.registerPhone('8006', site.otherNode);
  const callerLeg = await site.dial(MAIN_NUMBER, '13800130203');
  await lab.until(lab.phones, extension, undefined, rings, 'the agent rings');

  const id = await lab.phones.call(picker.extension, `*8*${extension}`);
  await lab.waitForTwoWayAudio(
    [lab.trunk, 'carrier', callerLeg, CARRIER_HZ],
    [lab.phones, picker.extension, id, picker.hz],
  );
});
