import type { Timestamps } from '../../base/hl7/timestamp.js';
import type { NumberPlan } from '#cluster/base/telephone-number.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { FeatureContext } from '../../base/feature.js';
import type { NumberPlanSource } from '../../base/number-plan-source.js';
import type { DialerFeature } from '../dialer/feature.js';
import type { SlotSearch } from '../../patients/appointments/slot-search.js';
import type { OutreachIndex } from '../../patients/access/outreach-index.js';
import type { SmsFeature } from '../sms/feature.js';
import type { CampaignStore } from './campaign-store.js';
import type { RecipientStore } from './recipient-store.js';

/** The other features that campaigns use. */
export interface CampaignServices {
  readonly sms: SmsFeature;
  readonly dialer: DialerFeature;
  readonly his: OutreachIndex;
  readonly slots: Pick<SlotSearch, 'find'>;
}

/** What the modules of this feature share. */
export interface CampaignParts extends FeatureContext, CampaignServices {
  readonly campaigns: CampaignStore;
  readonly recipients: RecipientStore;
  readonly timestamps: Timestamps;
  /** Kept current while a campaign runs. */
  readonly routingSource: NumberPlanSource;
  readonly getRouting: () => Promise<Routing>;
  readonly getNumberPlan: () => Promise<NumberPlan>;
  readonly nowWallMs: () => number;
}
