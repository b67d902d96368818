/** Keeps the surge plan, which is versioned and encrypted in the store, and follows changes to it. */
import { requestHints } from '#cluster/base/request-hints.js';
import { normaliseNumber } from '#cluster/base/telephone-number.js';
import type { SurgePlan } from '#cluster/schema/surge.js';
import { isMobileNumber } from '#cluster/rules/sms/model/sms-text.js';
import { configHints } from '#cluster/schema/hints.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { BusinessClientContext, DataContext } from '../../base/context.js';
import { readNumberPlan } from '../../base/number-plan-source.js';
import { defineSettings, type SettingsEdit } from '../../base/settings.js';
import { surgeHints } from './model/hints.js';

const INITIAL: SurgePlan = {
  isAutomatic: false,
  waitSeconds: 180,
  waitingMin: 5,
  trunkPercent: 85,
  startAfterSeconds: 60,
  endAfterSeconds: 600,
  agents: [],
  message: '医院服务中心来电激增，请尽快到岗签入，支援接听。',
  trunkIds: [],
  callbackAfterSeconds: 15,
  announcement: 'surge',
};

async function findProblems({ agents }: SurgePlan, { store }: DataContext): Promise<readonly Problem[]> {
  const numberPlan = await readNumberPlan(store);
  const numbers = agents.map(({ number }) => (numberPlan && normaliseNumber(number, numberPlan)) ?? '');
  return agents.flatMap(({ way }, index) => {
    const [path, number = ''] = [`agents[${String(index)}].number`, numbers[index]];
    if (!number.startsWith(`+${numberPlan?.countryCode ?? ''}`))
      return {
        path,
        problem: 'is not a domestic number',
        fix: configHints.wholeNumber.en,
      };
    if (way !== 'call' && !isMobileNumber(number))
      return {
        path,
        problem: 'cannot receive SMS',
        fix: surgeHints.mobileOrCall.en,
      };
    return numbers.indexOf(number) < index
      ? { path, problem: 'is listed twice', fix: requestHints.numberOnce.en }
      : [];
  });
}

export const surgePlan = defineSettings({ kind: 'surge', initial: INITIAL, findProblems });

/** @throws CONFIG_INVALID, PANEL_CONFLICT */
export async function saveSurgePlan(
  context: BusinessClientContext,
  edit: SettingsEdit<SurgePlan>,
): Promise<number> {
  const version = await surgePlan.save(context, edit);
  // An agent who was added during a surge is notified too.
  await context.store.write([["UPDATE surges SET notified = 'none' WHERE ended_wall_ms IS NULL"]]);
  return version;
}

export const readSurgePlan = surgePlan.read;
