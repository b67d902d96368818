import { addNat, addPhoneAddress, assertSweepFails } from '../support/box/eavesdropper.js';
import { MAIN_NUMBER, story } from '../support/site/story.js';

const BEHIND_NAT = '192.168.50.2';

story('a port sweep from the HIS host receives nothing and injects nothing', async (site, t) => {
  const { box, lab } = site;
  await addPhoneAddress(t, box, BEHIND_NAT);
  await addNat(t, box, BEHIND_NAT, '10.77.0.115');
  const phone = await site.logInAgent('8005', 'a', { address: BEHIND_NAT });
  const call = await site.answer(phone, await site.dial(MAIN_NUMBER, '13800131901'));
  // A phone that holds sends nothing, so rtpengine would accept any source for it: only the firewall protects this call.
  await lab.phones.command({ do: 'hold', call: call.agentLeg, isHolding: true });
  await site.hearsMusic(call.callerLeg);

  await assertSweepFails(box, lab, 'his');

  await lab.phones.command({ do: 'hold', call: call.agentLeg, isHolding: false });
  await lab.waitForTwoWayAudio(call.caller, call.agent);
  await assertSweepFails(box, lab, 'his');
});
