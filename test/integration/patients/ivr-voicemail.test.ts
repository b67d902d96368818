/** A typed prompt and a voicemail on a lab site: from the panel to the caller, and from the caller to the panel. */
import type { TaskList, TaskView } from '#appliance/business/patients/tasks/schemas.js';
import { CallLab, CARRIER_HZ } from '#test/support/box/call-lab.js';
import {
  clock,
  makeTestBox,
  RELAXED_TIMERS,
  SERVICE_ADDRESSES,
  NODE_ADDRESSES,
} from '#test/support/box/test-box.js';
import { AGENT, flowOf, HANG_UP, play, prompt, voicemail } from '#test/support/flow-builder.js';
import { mainToneOf, RecordingClient } from '#test/support/panel/recording-client.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true, hasDemoLogin: true, site: RELAXED_TIMERS });
const SLOW = { deadlineMs: 40_000, intervalMs: 1000 };
const IVR_NUMBER = '01065129777';
const PATIENT = '13800138000';
const MESSAGE_MS = 3000;

spec('voicemail in the lab', { deadlineMs: 200_000 }, (it, before) => {
  let lab: CallLab;
  let panel: RecordingClient;

  async function activate(kind: 'Flows' | 'Routing', change: (config: never) => object): Promise<void> {
    const active = await lab.request<{ config: never }>('a', kind.toLowerCase());
    const { version } = await lab.request<{ version: number }>('a', `propose${kind}`, {
      config: change(active.config),
      by: 'test',
      note: '',
    });
    await waitFor(
      'the version is activated',
      () => lab.request('a', `activate${kind}`, { version, by: 'test' }).catch(notYet),
      SLOW,
    );
  }

  const list = async (role: 'dutyManager' | 'supervisor', which = 'open'): Promise<readonly TaskView[]> =>
    (await panel.call<TaskList>(role, `tasks?list=${which}`)).tasks;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    panel = await RecordingClient.open(box, SERVICE_ADDRESSES.b);
    await panel.call('supervisor', 'session/demo', { role: 'supervisor' });
  });

  it('copies a typed prompt to the DR node', async () => {
    await panel.call('dutyManager', 'prompts/zh-CN/custom-leave', { text: '请留言。' }, 'PUT');
    const typed = await panel.download('dutyManager', 'prompts/zh-CN/custom-leave');
    const atDr = await RecordingClient.logIn(box, NODE_ADDRESSES['d']!);
    await waitFor(
      'the DR node has the audio',
      () =>
        atDr
          .download('dutyManager', 'prompts/zh-CN/custom-leave')
          .then((wav) => wav.equals(typed) || notYet(wav.length), notYet),
      SLOW,
    );
  });

  it('lists a message with its callback, plays it with a grant, and cancels the callback when it is handled', async () => {
    const number = play('number', 'message', { kind: 'digits', variable: 'caller' });
    const message = { ...voicemail('message', 'bye'), say: [prompt('custom-leave')] };
    await activate('Flows', (config: { flows: readonly object[] }) => ({
      ...config,
      flows: [...config.flows, flowOf(number, message, HANG_UP, AGENT)],
    }));
    const rule = {
      id: 'voicemail',
      number: `+86${IVR_NUMBER.slice(1)}`,
      departmentId: 'reception',
      flowId: 'test',
    };
    await activate('Routing', (config: { numbers: readonly object[] }) => ({
      ...config,
      numbers: [rule, ...config.numbers],
    }));

    const call = await lab.trunk.call('carrier', IVR_NUMBER, PATIENT);
    await waitFor(
      'the message is recorded',
      async () => {
        const calls = await lab.request<readonly { recording: string }[]>('a', 'calls');
        return calls[0]?.recording === 'recording' || notYet(calls);
      },
      SLOW,
    );
    await clock.sleep(MESSAGE_MS);
    await lab.trunk.command({ do: 'hangUp', call });

    const left = await waitFor(
      'the message is listed',
      async () => {
        const [found] = await list('dutyManager');
        const seconds = Number(found?.parts[0]?.facts[0]?.values?.['seconds']);
        const isWhole = found?.parts.length === 3 && found.state === 'open' && seconds >= MESSAGE_MS / 1000;
        return isWhole ? { ...found, callId: found.parts[0]!.id } : notYet(found ?? 'no message');
      },
      SLOW,
    );
    assert.equal([left.department, left.number], ['reception', PATIENT]);
    assert.match((await list('supervisor'))[0]?.number ?? '', '138****8000');
    await panel.call('supervisor', `recordings/${left.callId}`);
    await assertRejects(panel.openPlayback(left.callId), /answered 403/);
    assert.is(mainToneOf((await panel.listen(left.callId)).caller), CARRIER_HZ);

    await panel.call('supervisor', `tasks/${left.id}/result`, { result: 'handled' });
    await waitFor(
      'the message is handled and its callback cancelled',
      async () => {
        const [open, [done]] = [await list('dutyManager'), await list('dutyManager', 'done')];
        const isCancelled = done?.parts[0]?.facts[1]?.text === 'voicemailCallback.givenUp';
        return (open.length === 0 && isCancelled) || notYet({ open, done });
      },
      SLOW,
    );
  });
});
