/** A caller books in plain words, with real audio through a real recogniser, and the node fails halfway. */
import process from 'node:process';
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { CONFIRMING_WORDS } from '#cluster/rules/speech/model/spoken-keys.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { clock, type SiteNodeId } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { obtainModel, speakMandarin } from '#test/support/speech/clips.js';
import { SpeechSite } from '#test/support/speech/speech-site.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SELF_SERVICE_LINE = '01065129100';
const SLOW = { deadlineMs: 60_000, intervalMs: 300 };
/** Call control tells what it has said only to the demo's patient. */
const PATIENT = demoPatient(0);

spec('booking by voice', { deadlineMs: 240_000 }, (it, before) => {
  let site: SpeechSite;
  let his: LabHis;

  before({ deadlineMs: 900_000 }, async (t) => {
    const print = (line: string): void => void process.stdout.write(`${line}\n`);
    site = await SpeechSite.start(t, await obtainModel(process.env['WARDLINE_SPEECH_MODEL'], print), true);
    his = new LabHis(site.box, clock);
    t.defer(() => his.stop());
    await his.start();
    await his.connectSms();
    await his.ask('feed', { patients: 1 });
    await his.untilIndexed();
  });

  it('reaches the HIS once, although the node fails during the read-back and a yes is misheard', async () => {
    const { box, lab } = site;
    const caller = await site.dial(SELF_SERVICE_LINE, PATIENT.phones[0]);
    let node: SiteNodeId = 'a';
    const say = async (text: string): Promise<void> => site.say(caller, await speakMandarin(text));
    const press = (keys: string) => lab.trunk.command({ do: 'press', call: caller.id, keys });
    const untilSaid = (...prompts: readonly string[]): Promise<string> =>
      waitFor(
        `the IVR says ${prompts.join(' and ')}`,
        async () => {
          const said = JSON.stringify(await box.requestCallControl(node, 'demoCaption'));
          return prompts.every((id) => said.includes(id)) ? said : notYet(said);
        },
        SLOW,
      );
    const listBookings = async () => (await his.ask('received')).filter(({ type }) => type === 'SRM^S01');

    await untilSaid('ivrAssistant');
    await say('我想预约明天上午心内科的门诊');
    await untilSaid('assistant-askSlot');
    await say('第一个就可以');
    await untilSaid('ivrEnterPhone');
    await press(`#${PATIENT.birthDate}`);
    await untilSaid('ivrEnterCode');
    const findCode = async () => /\d{6}/.exec((await his.ask('smsReceived')).at(-1)?.text ?? '')?.[0];
    await press(await waitFor('the code has arrived', async () => (await findCode()) ?? notYet(''), SLOW));
    await untilSaid('assistant-readBackBook');
    await box.kill('a');
    node = 'b';
    await untilSaid('assistant-readBackBook', 'assistant-choiceConfirm');
    // This is what the recogniser has made of a synthetic caller's 这个可以.
    await say('这些可谓');
    await untilSaid('assistant-needsClearAnswer', 'ivrSayToConfirm');
    assert.equal(await listBookings(), []);
    await say(CONFIRMING_WORDS);

    const outcome = await untilSaid('assistant-booked');
    assert.match(outcome, dayOf(clock.wallMs() + DAY_MS, box.site.timeZone));
    assert.match(outcome, '心内科');
    assert.equal(
      (await listBookings()).map(({ patientId }) => patientId),
      [PATIENT.id],
    );
  });
});
