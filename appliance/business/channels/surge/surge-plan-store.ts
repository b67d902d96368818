/** Keeps the surge plan, which is versioned and encrypted in the store, and follows changes to it. */
import { requestHints } from '#cluster/base/request-hints.js';
import { normaliseNumber } from '#cluster/base/telephone-number.js';
import type { StoredConfig } from '#cluster/store/config/config-versions-port.js';
import type { SurgePlan } from '#cluster/schema/surge.js';
import { isMobileNumber } from '#cluster/rules/sms/model/sms-text.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import type { BusinessClientContext, DataContext } from '../../base/context.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import { announceSettings, StoredSettings } from '../../base/stored-settings.js';
import { businessErrors } from '../../errors.js';
import { surgeHints } from './model/hints.js';

interface ActivePlan {
  readonly version: number;
  readonly plan: SurgePlan;
}

const KIND = 'surge';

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

export class SurgePlanStore extends StoredSettings<ActivePlan> {
  readonly #numberPlan: NumberPlanSource;

  constructor(context: DataContext) {
    super(context, KIND, { version: 0, plan: INITIAL });
    this.#numberPlan = new NumberPlanSource(context.store);
  }

  /** @throws CONFIG_INVALID, SURGE_PLAN_CHANGED */
  async put(plan: SurgePlan, editedVersion: number, by: string): Promise<void> {
    await this.#numberPlan.load();
    const problems = this.#findProblems(plan);
    if (problems.length > 0) throw invalidConfig('surge', problems);
    const rewrite = async (): Promise<string> => {
      await this.readAtLeader();
      if (this.active.version !== editedVersion) throw businessErrors.SURGE_PLAN_CHANGED();
      return JSON.stringify(plan);
    };
    await this.save(rewrite, by);
  }

  #findProblems({ agents }: SurgePlan): readonly Problem[] {
    const numberPlan = this.#numberPlan.current;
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

  protected parse({ version, json }: StoredConfig): ActivePlan {
    return { version, plan: JSON.parse(json) as SurgePlan };
  }
}

/** `version` is 0 until the plan is saved for the first time. */
export async function readSurgePlan(context: DataContext): Promise<ActivePlan> {
  const stored = new SurgePlanStore(context);
  await stored.refresh();
  return stored.active;
}

/** @throws CONFIG_INVALID, SURGE_PLAN_CHANGED */
export async function saveSurgePlan(
  context: BusinessClientContext,
  { plan, version, by }: ActivePlan & { readonly by: string },
): Promise<void> {
  await new SurgePlanStore(context).put(plan, version, by);
  await announceSettings(context);
  // An agent who was added during a surge is notified too.
  await context.store.write([["UPDATE surges SET notified = 'none' WHERE ended_wall_ms IS NULL"]]);
}
