/** Keeps the surge plan, which is versioned and encrypted in the store, and follows changes to it. */
import { normaliseNumber } from '#cluster/base/telephone-number.js';
import type { ConfigVersionsPort, StoredConfig } from '#cluster/store/config/config-versions-port.js';
import { encryptedConfigVersions } from '#cluster/store/config/encrypted-config-versions.js';
import type { SurgePlan } from '#firmware-config/schema/surge.js';
import { isMobileNumber } from '#firmware-config/sms/model/sms-text.js';
import { invalidConfig, type Problem } from '#firmware-config/schema/problems.js';
import type { FeatureContext } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import { businessErrors } from '../../errors.js';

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

export class SurgePlanStore {
  readonly #versions: ConfigVersionsPort;
  readonly #numberPlan: NumberPlanSource;
  active = { version: 0, plan: INITIAL };

  constructor({ store, dataKey }: FeatureContext) {
    this.#versions = encryptedConfigVersions(store.configVersions, dataKey);
    this.#numberPlan = new NumberPlanSource(store);
  }

  /** Reads the replica. A change is confirmed at the leader, because the replica may be behind. */
  async poll(): Promise<void> {
    const local = await this.#versions.findActive(KIND);
    if ((local?.version ?? 0) === this.active.version) return;
    await this.readAtLeader().catch(() => {
      if (this.active.version === 0) this.#take(local);
    });
  }

  async readAtLeader(): Promise<void> {
    this.#take(await this.#versions.findActiveAtLeader(KIND));
  }

  /** @throws CONFIG_INVALID, SURGE_PLAN_CHANGED */
  async put(plan: SurgePlan, editedVersion: number, by: string): Promise<void> {
    await this.#numberPlan.poll();
    const problems = this.#findProblems(plan);
    if (problems.length > 0) throw invalidConfig('surge', problems);
    const rewrite = async (): Promise<string> => {
      await this.readAtLeader();
      if (this.active.version !== editedVersion) throw businessErrors.SURGE_PLAN_CHANGED();
      return JSON.stringify(plan);
    };
    await this.#versions.change(KIND, rewrite, by);
    await this.readAtLeader();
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
          fix: 'Enter a whole telephone number, without spaces.',
        };
      if (way !== 'call' && !isMobileNumber(number))
        return {
          path,
          problem: 'cannot receive SMS',
          fix: 'Enter a mobile number, or notify this agent by a call.',
        };
      return numbers.indexOf(number) < index
        ? { path, problem: 'is listed twice', fix: 'List each number once.' }
        : [];
    });
  }

  #take(stored: StoredConfig | undefined): void {
    if (stored !== undefined)
      this.active = { version: stored.version, plan: JSON.parse(stored.json) as SurgePlan };
  }
}
