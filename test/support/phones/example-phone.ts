import type { PhoneProfile } from '#cluster/contracts/call-control-devices.js';
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.js';

/** The profile of a site in China with the default codes. */
export const EXAMPLE_PROFILE: PhoneProfile = {
  featureCodes: TELEPHONY_DEFAULTS.featureCodes,
  language: 'zh',
  utcOffsetMinutes: 480,
};
