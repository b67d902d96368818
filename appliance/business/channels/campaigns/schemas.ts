/** The views of a campaign. */
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type {
  CampaignChannel,
  CampaignState,
  RecipientResult,
  RecipientState,
} from '#cluster/schema/campaign-states.js';
import type { Obstacle } from './model/obstacles.js';

/** Counts the patients whom the selection for a broadcast has examined. */
export interface Selection {
  readonly matched: number;
  /** These match, and have no usable number. */
  readonly withoutNumber: number;
  /** The region of these is unknown, so they do not match. */
  readonly withoutRegion: number;
}

export interface Campaign {
  readonly id: string;
  readonly state: CampaignState;
  readonly settings: CampaignSettings;
  readonly selection: Selection | null;
  readonly createdBy: string;
  readonly approvedBy: string | null;
  readonly createdWallMs: number;
  readonly changedWallMs: number;
  readonly startedWallMs: number | null;
}

export interface CampaignProgress extends Campaign {
  readonly isQuiet: boolean;
  /** While there is one, the campaign cannot be started or resumed. */
  readonly obstacle: Obstacle | null;
  /** Why the SMS of a running campaign do not arrive. */
  readonly smsProblem: string | null;
  readonly counts: readonly {
    readonly channel: CampaignChannel;
    readonly state: RecipientState;
    readonly result: RecipientResult | null;
    readonly count: number;
  }[];
}

export interface CampaignDetail extends CampaignProgress {
  /** The messages with sample values. Null if the channel is not used, or if SMS or the template is not available. */
  readonly smsPreview: string | null;
  readonly callPreview: string | null;
  /** The numbers of a draft that are on the do-not-contact list. */
  readonly doNotContact: number;
}
