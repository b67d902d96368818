/** Starts the demo as `npm start` does, and carries a call from SIPp to baresip, with TLS and SRTP, through a power cut. */
import { systemRng } from '#cluster/base/rng.js';
import { namespaceName } from '#ops/tooling/lab/box-plan.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { run } from '#ops/tooling/lab/shell.js';
import { LabBaresip } from '#test/support/box/lab-baresip.js';
import { untilPhoneHears } from '#test/support/box/real-phone.js';
import { clock, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { startDemo } from '#test/support/browser/demo-browser.js';
import { projectRoot } from '#test/support/project-files.js';
import { RunningProgram } from '#test/support/running-program.js';
import { assert, spec } from '#test/support/spec.js';

const CALL_MS = 60_000;

spec('the demo with real stacks', { deadlineMs: 300_000 }, (it) => {
  it('carries a call from SIPp to an encrypted softphone through a power cut', async (t) => {
    const boxId = `tr${String(systemRng().integer(0, 99_999))}`;
    await startDemo(t, '--box', boxId, '--calls', '0');
    const place = { namespace: namespaceName(boxId, 'phones'), address: '10.77.0.100' };
    const phone = LabBaresip.encrypted(t, place, { extension: '8011', server: SERVICE_ADDRESSES.a });
    await phone.untilRegistered();
    await phone.dial(`*11*1011*${examplePin('1011')}#`);
    await phone.hangUp();

    // The demo's own agents at seats 8001 to 8004 have been idle for longer, and take the first calls.
    const call = `-sn uac ${SERVICE_ADDRESSES.a} -s 01065129000 -d ${String(CALL_MS)} -m 5 -l 5 -nostdin`;
    const own = '-i 10.77.0.20 -p 5090 -mi 10.77.0.20 -rtp_echo';
    const words = ['netns', 'exec', namespaceName(boxId, 'trunk'), 'sipp', ...`${call} ${own}`.split(' ')];
    const sipp = new RunningProgram('ip', words).endWith(t, 'SIGKILL');
    await phone.program.shows(/Incoming call from/, 30_000);
    await phone.answer();
    // SIPp echoes the audio, so the phone hears its own tone only if both directions work.
    await untilPhoneHears(phone, [phone.hz]);

    await run([process.execPath, `${projectRoot}/artefacts/lab/lab-main.js`, 'kill', 'a', '--box', boxId], {
      clock,
    });
    await untilPhoneHears(phone, [phone.hz]);

    const { code, output } = await sipp.ended();
    assert.is(code, 0, output);
    await phone.untilIdle();
  });
});
