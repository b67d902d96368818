/** Tests the call quality recorded in the CDR. Phones and carrier send RTCP reports, which rtpengine evaluates. */
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';
import { CallLab, CARRIER_HZ, isOver, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const COMPLAINTS = '01065129315';
/** rtpengine accepts one report per second from each side. */
const REPORTS: Partial<OpenUaCommand> = { rtcpIntervalMs: 1100 };
/**
 * 6 s of audio, or five reports from each side. rtpengine can rate a call after the second report, when it knows the
 * path to both sides.
 */
const PACKETS = 300;

spec('call quality in the CDR', { deadlineMs: 60_000 }, (it, before) => {
  let lab: CallLab;
  let seat: Phone;
  /** This phone encrypts RTCP as well as RTP. */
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

  /** Makes a call and returns the mean opinion score (1 to 5) from its CDR. */
  async function rate(agent: string, dialled: string, phone: Phone, patient: string): Promise<number> {
    const id = await lab.trunk.call(agent, dialled, patient);
    const { id: there } = await lab.until(lab.phones, phone.extension, undefined, rings, 'the seat rings');
    await lab.phones.command({ do: 'answer', call: there });
    await lab.waitForTwoWayAudio(
      [lab.trunk, agent, id, CARRIER_HZ],
      [lab.phones, phone.extension, there, phone.hz],
    );
    const hasTalked = ({ audio }: { audio: { received: number } }): boolean => audio.received > PACKETS;
    await lab.until(
      lab.phones,
      phone.extension,
      there,
      hasTalked,
      'enough packets have been received',
      20_000,
    );
    await lab.trunk.command({ do: 'hangUp', call: id });
    await lab.until(lab.phones, phone.extension, there, isOver, 'the call ends at the seat');
    return waitFor('the CDR is closed and has a MOS', async () => {
      const [row] = await lab.query(`SELECT mos, end_reason FROM calls WHERE caller = '${patient}'`);
      const [mos, reason] = row ?? [];
      return typeof mos === 'number' && reason === 'completed' ? mos : notYet(row);
    });
  }

  it('records a MOS above 4 for a clean line and below 4 with 10 % packet loss', async () => {
    const good = await rate('carrier', MAIN, seat, '13800138001');
    assert.ok(good > 4 && good <= 5, `good: ${String(good)}`);
    await lab.dialCode(seat, '*13');
    const bad = await rate('bad line', MAIN, seat, '13800138002');
    assert.ok(bad >= 1 && bad < 4, `bad: ${String(bad)}`);
  });

  it('records a MOS for a phone that uses SRTP', async () => {
    const mos = await rate('carrier', COMPLAINTS, secure, '13800138003');
    assert.ok(mos > 4, String(mos));
  });
});
