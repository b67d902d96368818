import { rings } from '#test/support/box/call-lab.js';
import { addNat, addPhoneAddress, assertSweepFails } from '#test/support/box/eavesdropper.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { waitFor } from '#test/support/wait.js';

const BEHIND_NAT = '192.168.50.2';

story(
  'a port sweep from the HIS host receives nothing and injects nothing',
  { needs: 'firewall' },
  async (site, t) => {
    const { box, lab } = site;
    const call = await site.answer(
      await site.logInAgent('8005'),
      await site.dial(MAIN_NUMBER, '13800131901'),
    );

    // rtpengine accepts any source for a phone behind NAT that has sent nothing yet, so only the firewall protects it.
    await addPhoneAddress(t, box, BEHIND_NAT);
    await addNat(t, box, BEHIND_NAT, '10.77.0.115');
    await site.logInAgent('8011', 'a', { address: BEHIND_NAT, rtpEvery: 0 });
    await site.dial(MAIN_NUMBER, '13800131902');
    const { id } = await lab.until(lab.phones, '8011', undefined, rings, 'the muted phone rings');
    await lab.phones.command({ do: 'answer', call: id });
    await waitFor('both calls are connected', async () => {
      const calls = await box.requestCallControl('a', 'calls');
      return calls.filter(({ name }) => name === 'talking').length === 2;
    });

    await assertSweepFails(box, lab, 'his');
    await lab.waitForTwoWayAudio(call.caller, call.agent);
  },
);
