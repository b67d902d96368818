import type { SealedContext } from '#appliance/business/governance/sharing/index.js';
import type { QualificationContext } from '#appliance/business/workforce/qualifications/index.js';
import type { StaffingContext } from '#appliance/business/workforce/staffing/index.js';

/** What the services would get from admin. */
export interface DemoContext extends SealedContext, StaffingContext, Pick<QualificationContext, 'files'> {
  /** Returns the origin of the partner API. */
  readonly findPartnerApi: () => Promise<string>;
  /** Leaves the store to the site between two large transactions. */
  readonly pause: () => Promise<void>;
}
