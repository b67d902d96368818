/** Polls this node's business process, for alarms and metrics. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';

/** Alarms outlast a restart of the process. The node service reports one that stays down. */
const MISSED_POLLS_MAX = 3;
/** Every node reports these alike, so they are listed once. */
const SITE_WIDE: readonly string[] = [
  'campaignNoticesWithheld',
  'chatCodeBudget',
  'chatCodeSource',
  'clinicSessionStopped',
  'codeGuessing',
  'codeGuessingSite',
  'hisBacklog',
  'hisDeadLetters',
  'hisReview',
  'hisUnindexed',
  'phoneCodeBudget',
  'phoneCodeSource',
  'smsNotArriving',
  'surgeRunning',
];

export class BusinessMonitor {
  readonly #node: string;
  readonly #readStatus: () => Promise<BusinessStatus>;
  #missedPolls = 0;
  /** Undefined while the process does not answer. */
  status: BusinessStatus | undefined;

  constructor(node: string, readStatus: () => Promise<BusinessStatus>) {
    this.#node = node;
    this.#readStatus = readStatus;
  }

  async poll(): Promise<void> {
    try {
      this.status = await this.#readStatus();
      this.#missedPolls = 0;
    } catch {
      if (++this.#missedPolls > MISSED_POLLS_MAX) this.status = undefined;
    }
  }

  /** All are warnings, because calls are answered as usual. */
  alarms(): readonly FeatureAlarm[] {
    const node = this.#node;

    return (this.status?.alarms ?? []).map(({ code, detail }) => ({
      code: `business.${code}`,
      severity: 'warning',
      params: SITE_WIDE.includes(code) ? { detail } : { node, detail },
    }));
  }
}
