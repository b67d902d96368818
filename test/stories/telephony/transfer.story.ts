import { isOver } from '#test/support/box/call-lab.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';

story('a blind transfer connects the caller to an SRTP phone on the other node', async (site) => {
  const { lab } = site;
  const phone = await site.logInAgent('8005');
  const target = await site.registerPhone('8012', 'b', { isSecure: true });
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
