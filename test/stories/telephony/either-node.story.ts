import { isOver, rings, type Phone } from '#test/support/box/call-lab.js';
import { EMERGENCY_NUMBER, MAIN_NUMBER, story, type StorySite } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

/** The phone registers at this node only, and accepts no connection. */
function logInOverTls(site: StorySite, extension: string, node: 'a' | 'b'): Promise<Phone> {
  const server = { address: site.addressOf(node), port: site.box.site.ports.sipTls };
  return site.logInAgent(extension, node, { protocol: 'tls', server });
}

for (const [kind, extension, dialled, caller] of [
  ['a call', '8005', MAIN_NUMBER, '13800132201'],
  ['an emergency', '8002', EMERGENCY_NUMBER, '13800132202'],
] as const)
  story(
    `a TLS phone that is registered only at node B takes ${kind} at node A, holds it and ends it`,
    { needs: 'pair' },
    async (site) => {
      const { lab } = site;
      const phone = await logInOverTls(site, extension, 'b');
      const call = await site.answer(phone, await site.dial(dialled, caller));

      await lab.phones.command({ do: 'hold', call: call.agentLeg, isHolding: true });
      await site.hearsMusic(call.callerLeg);
      await lab.phones.command({ do: 'hold', call: call.agentLeg, isHolding: false });
      await lab.waitForTwoWayAudio(call.caller, call.agent);

      await lab.trunk.command({ do: 'hangUp', call: call.callerLeg });
      await lab.until(lab.phones, extension, call.agentLeg, isOver, 'the phone gets the BYE');
    },
  );

story('three agents at two nodes share six calls that arrive at one', { needs: 'pair' }, async (site) => {
  const { lab, box } = site;
  const phones = [
    await logInOverTls(site, '8005', 'a'),
    await logInOverTls(site, '8006', 'b'),
    await logInOverTls(site, '8011', 'a'),
  ];
  for (const [index, phone] of [...phones, ...phones].entries()) {
    await eventually('every agent is ready', async () => {
      const seats = await box.requestCallControl('a', 'seats');
      return seats.filter(({ state }) => state === 'ready').length === phones.length || notYet(seats);
    });
    const callerLeg = await site.dial(MAIN_NUMBER, `1380013221${String(index)}`);
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, 'the longest idle rings');
    await lab.phones.command({ do: 'answer', call: id });
    await lab.until(lab.trunk, 'carrier', callerLeg, ({ progress }) => progress === 'up', 'it is answered');
    await lab.phones.command({ do: 'hangUp', call: id });
    await lab.until(lab.trunk, 'carrier', callerLeg, isOver, 'the caller is released');
    assert.is(await lab.dialCode(phone, '*13'), 200);
  }
});
