/** Does at a scripted phone what "Check this phone" asks the installer to do. */
import type { CallReport } from '#ops/softphone/ua-call.js';
import type { PhoneCheckRun, StepResult } from '#web-admin/features/telephony/phone-check/schemas.js';
import { rings, type CallLab, type Phone } from '../box/call-lab.js';
import type { PanelSession } from '../site/panel-session.js';
import { assert } from '../spec.js';
import { notYet, waitFor } from '../wait.js';

interface Installation {
  readonly id: string;
  readonly phone: Phone;
  readonly panel: PanelSession;
  /** The phone's dial plan. Default: it sends every string whole. */
  readonly dial?: (keys: string) => string | undefined;
  /** What the phone does after a resync. */
  readonly fetchFile?: () => Promise<unknown>;
}

export async function checkPhone(
  lab: CallLab,
  { id, phone, panel, dial = (keys) => keys, fetchFile }: Installation,
): Promise<PhoneCheckRun> {
  const { phones } = lab;
  const path = `phones/${id}/check`;
  let call = '';
  const confirmEcho = async (): Promise<void> => {
    await lab.hears(phones, phone.extension, call, phone.hz);
    await phones.command({ do: 'press', call, keys: '1' });
  };
  const dialCode = (keys: string) => lab.dialCode(phone, dial(keys)!);
  const countResyncs = async (): Promise<number> =>
    JSON.stringify(await phones.command({ do: 'notices', agent: phone.extension })).split('check-sync')
      .length;
  const resyncsBefore = await countResyncs();
  const actions: Record<StepResult['step'], (keys: string) => Promise<unknown>> = {
    async call() {
      const isNew = (report: CallReport): boolean => rings(report) && report.id !== call;
      ({ id: call } = await lab.until(phones, phone.extension, undefined, isNew, 'the check call rings'));
      await phones.command({ do: 'answer', call });
    },
    echo: confirmEcho,
    async hold() {
      for (const isHolding of [true, false])
        assert.is(await phones.command({ do: 'hold', call, isHolding }), 200);
      await confirmEcho();
    },
    emergency: dialCode,
    async transfer(to) {
      assert.is(await phones.command({ do: 'refer', call, to }), 202);
    },
    login: dialCode,
    async resync() {
      await waitFor('the phone is told to resync', async () => (await countResyncs()) > resyncsBefore);
      await fetchFile?.();
    },
  };
  const until = (description: string, fits: (run: PhoneCheckRun) => boolean): Promise<PhoneCheckRun> =>
    waitFor(
      description,
      async () => {
        const { run } = await panel.get<{ run: PhoneCheckRun }>(path);
        return fits(run) ? run : notYet(run);
      },
      { deadlineMs: 10_000, intervalMs: 200 },
    );

  const { steps } = await panel.post<PhoneCheckRun>(path);
  for (const [index, { step, dial: keys = '' }] of steps.entries()) {
    const run = await until(`the step ${step} begins`, (now) => now.steps[index]!.state !== 'pending');
    if (run.steps[index]!.state === 'running') await actions[step](keys);
  }
  return until('the check ends', ({ state }) => state !== 'running');
}
