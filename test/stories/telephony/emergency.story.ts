import { rings } from '#test/support/box/call-lab.js';
import { EMERGENCY_NUMBER, MAIN_NUMBER, story } from '#test/support/site/story.js';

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
