/** How good a call was, as its record has it: phones and carrier report by RTCP, the media relay reads along. */
import type { AgentOrder } from '../../ops/softphone/ua-commands.js';
import { CallLab, CARRIER_HZ, isOver, type Phone, rings } from '../support/box/call-lab.js';
import { makeTestBox } from '../support/box/test-box.js';
import { assert, spec } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const COMPLAINTS = '01065129315';
/** The relay takes one report a second from each side. */
const REPORTS: Partial<AgentOrder> = { rtcpEveryMs: 1100 };
/** 6 s: five reports of each side. The relay rates a call when it knows the way to both, after the second one. */
const PACKETS = 300;

spec('the record of a call', { deadlineMs: 60_000 }, (it, before) => {
  let lab: CallLab;
  let seat: Phone;
  /** Encrypts its reports as well. */
  let secure: Phone;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier(REPORTS);
    await lab.openCarrier({ ...REPORTS, agent: 'bad line', port: 5070, loseEvery: 10 });
    seat = await lab.plugIn('8005', REPORTS);
    secure = await lab.plugIn('8012', { ...REPORTS, isSecure: true });
    await lab.logIn(seat, '1005');
    await lab.logIn(secure, '1012');
  });

  /** @returns the mean opinion score (1 to 5) that its record has */
  async function rate(agent: string, dialled: string, phone: Phone, patient: string): Promise<number> {
    const id = await lab.trunk.call(agent, dialled, patient);
    const { id: there } = await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings');
    await lab.phones.order({ do: 'answer', call: there });
    await lab.talk([lab.trunk, agent, id, CARRIER_HZ], [lab.phones, phone.extension, there, phone.hz]);
    const hasTalked = ({ audio }: { audio: { received: number } }): boolean => audio.received > PACKETS;
    await lab.until(lab.phones, phone.extension, there, hasTalked, 'they have talked', 20_000);
    await lab.trunk.order({ do: 'hangUp', call: id });
    await lab.until(lab.phones, phone.extension, there, isOver, 'the seat hears that it is over');
    return waitFor('the record is closed, with its quality', async () => {
      const [row] = await lab.query(`SELECT mos, end_reason FROM calls WHERE caller = '${patient}'`);
      const [mos, reason] = row ?? [];
      return typeof mos === 'number' && reason === 'completed' ? mos : notYet(row);
    });
  }

  it('says that a good line was good, and that one which loses each tenth packet was not', async () => {
    const good = await rate('carrier', MAIN, seat, '13800138001');
    assert.ok(good > 4 && good <= 5, `good: ${String(good)}`);
    await lab.dialCode(seat, '*13');
    const bad = await rate('bad line', MAIN, seat, '13800138002');
    assert.ok(bad >= 1 && bad < 4, `bad: ${String(bad)}`);
  });

  it('says it of a phone that encrypts, too', async () => {
    const mos = await rate('carrier', COMPLAINTS, secure, '13800138003');
    assert.ok(mos > 4, String(mos));
  });
});
