import { rm } from 'node:fs/promises';
import { socketClient } from '#cluster/base/contract.js';
import type { HostContract } from '#cluster/contracts/host.js';
import { writeSetting, type RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { speechFiles } from '#firmware-config/paths/speech-files.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { clock, type SiteNodeId } from '#test/support/box/test-box.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { FakeFunAsr } from '#test/support/speech/fake-funasr.js';
import { notYet, waitFor } from '#test/support/wait.js';

const IVR_NUMBER = '01065129100';
const SLOW = { deadlineMs: 30_000, intervalMs: 200 };
/** Call control tells what it has said only to the demo's patient. */
const PATIENT = demoPatient(0);
const PHONE = PATIENT.phones[0]!;

/** Does what `wardline speech use-funasr` and `stop-funasr` do. They take no Unix socket, which is all that a lab node can reach. */
async function setRecogniser(
  box: Box,
  id: SiteNodeId,
  setting: RecogniserSetting | undefined,
): Promise<void> {
  const root = await box.rootOf(id);
  const node = { paths: DEFAULTS.paths } as unknown as NodeConfig;
  const file = root + speechFiles(node).setting;
  await (setting === undefined ? rm(file, { force: true }) : writeSetting(file, setting));
  const host = socketClient<HostContract>({
    path: root + hostFiles(node).socket,
    deadlineMs: SLOW.deadlineMs,
    clock,
  });
  await host('controlService', { service: 'speech', action: setting === undefined ? 'stop' : 'restart' });
}

story(
  'a spoken booking with a misheard yes reaches the HIS once, across a power cut',
  { needs: 'pair' },
  async (site, t) => {
    const { box, lab, hospital } = site;
    const funasr = new FakeFunAsr();
    await funasr.start(t);
    let node: SiteNodeId = 'a';
    const untilSpeech = (state: 'ready' | undefined) =>
      waitFor(
        `speech is ${state ?? 'off'} on both nodes`,
        async () => {
          const all = await Promise.all(
            site.nodes.map(async (id) => (await box.requestCallControl(id, 'status')).speech),
          );
          return (
            all.every((one) => (state === undefined ? one : one?.status?.state) === state) || notYet(all)
          );
        },
        SLOW,
      );
    const untilSaid = (pattern: RegExp): Promise<string> =>
      waitFor(
        `the IVR says ${String(pattern)}`,
        async () => {
          const said = JSON.stringify(await box.requestCallControl(node, 'demoCaption'));
          return pattern.test(said) ? said : notYet(said);
        },
        SLOW,
      );
    const countBookings = async () =>
      (await hospital.his.ask('received')).filter(
        ({ type, patientId }) => type === 'SRM^S01' && patientId === PATIENT.id,
      ).length;

    try {
      await Promise.all(site.nodes.map((id) => setRecogniser(box, id, funasr.setting)));
      await untilSpeech('ready');
      const call = await site.dial(IVR_NUMBER, PHONE);
      const say = (text: string): Promise<void> => funasr.say(lab.trunk, call, text);
      const press = (keys: string) => lab.trunk.command({ do: 'press', call, keys });

      await untilSaid(/ivrAssistant/);
      await say('我想预约心内科');
      await untilSaid(/assistant-askDay/);
      funasr.biased.set('名片', '明天');
      await say('名片');
      await untilSaid(/assistant-askSlot.*ivrPress-2/);
      assert.match(funasr.requests.at(-1)?.options['hotwords'] as string, '"后天"');
      await say('第一个');
      await untilSaid(/ivrEnterPhone/);
      await press('#');
      await untilSaid(/ivrOrSayIt/);
      await say(PATIENT.birthDate.replace(/(....)(..)(..)/, '$1年$2月$3日'));
      await untilSaid(/ivrEnterCode/);
      await press(await hospital.untilSms(PHONE, /(?<=验证码是)\d{6}/));
      await untilSaid(/assistant-readBackBook/);

      await box.kill('a');
      node = 'b';
      await untilSaid(/assistant-readBackBook.*assistant-choiceConfirm/);
      funasr.biased.set('科医', '可以');
      await say('科医');
      assert.not.match(
        await untilSaid(/(?:needsClearAnswer|notUnderstood).*ivrSayToConfirm/),
        'readBackBook',
      );
      assert.is(await countBookings(), 0);
      await press('2');

      assert.match(await untilSaid(/assistant-booked/), '心内科');
      assert.is(await countBookings(), 1);
    } finally {
      // The other stories run without speech recognition.
      if (!box.isOn('a')) await box.powerOn('a');
      await Promise.all(site.nodes.map((id) => setRecogniser(box, id, undefined)));
      await untilSpeech(undefined);
    }
  },
);
