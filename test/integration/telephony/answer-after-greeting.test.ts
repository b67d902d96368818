/**
 * Tests a caller that is answered and hears music on hold while a seat rings. When the seat answers there must be
 * two-way audio, for every combination of RTP and SRTP.
 */
import { CallLab, CARRIER_HZ, isOver, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { spec } from '#test/support/spec.js';

const { box } = makeTestBox({ isAllDay: true });
const COMPLAINTS = '01065129315';

spec('a caller greeted while the seat rings', { deadlineMs: 60_000 }, (it, before) => {
  let lab: CallLab;
  let plain: Phone;
  let sealed: Phone;
  let asking: Phone;

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    sealed = await lab.plugIn('8012', { isSecure: true });
    plain = await lab.plugIn('8011');
    asking = await lab.plugIn('8006', { isSecure: true });
  });

  for (const [who, seat] of [
    ['a patient', 'sealed'],
    ['a patient', 'plain'],
    ['an SRTP colleague', 'sealed'],
    ['an SRTP colleague', 'plain'],
  ] as const)
    it(`has two-way audio between ${who} and a ${seat} seat`, async (t) => {
      const phone = seat === 'sealed' ? sealed : plain;
      t.defer(() => lab.dialCode(phone, '*12'));
      t.defer(() => lab.reset([phone]));
      await lab.logIn(phone, `1${phone.extension.slice(1)}`);
      const [farm, agent, hz] =
        who === 'a patient'
          ? ([lab.trunk, 'carrier', CARRIER_HZ] as const)
          : ([lab.phones, asking.extension, asking.hz] as const);
      const id = await farm.call(agent, COMPLAINTS, who === 'a patient' ? '13800137400' : undefined);
      const { id: there } = await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings');
      await lab.hears(farm, agent, id, 'music');
      await lab.phones.command({ do: 'answer', call: there });
      await lab.waitForTwoWayAudio([farm, agent, id, hz], [lab.phones, phone.extension, there, phone.hz]);
      await farm.command({ do: 'hangUp', call: id });
      await lab.until(lab.phones, phone.extension, there, isOver, 'the call ends at the seat');
    });
});
