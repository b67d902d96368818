import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import type { FeatureContext } from '../../base/feature.js';
import type { PatientAccess } from '../../patients/access/feature.js';
import type { Conversations } from '../conversations/feature.js';
import type { DialerFeature } from '../dialer/feature.js';
import type { InboxFeature } from '../inbox/feature.js';
import type { SmsFeature } from '../sms/feature.js';
import type { ContactStore } from './contact-store.js';
import type { FollowedPatients } from './followed-patients.js';

/** The other features that plans use. */
export interface ProgrammeServices {
  readonly his: PatientAccess;
  readonly sms: SmsFeature;
  readonly dialer: DialerFeature;
  readonly inbox: InboxFeature;
  readonly conversations: Conversations;
  /** By which a misheard answer matches its choice. */
  readonly readings: Readings;
}

/** What the modules of this feature share in the business process. */
export interface ProgrammeParts extends FeatureContext, ProgrammeServices {
  readonly contacts: ContactStore;
  readonly patients: FollowedPatients;
}
