import type { PhoneProfile } from '#cluster/contracts/call-control-devices.js';
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { planCompleteNumbers } from '#firmware-config/derive/complete-numbers.js';

/** The profile of a site in China with the default codes. */
export const EXAMPLE_PROFILE: PhoneProfile = {
  featureCodes: TELEPHONY_DEFAULTS.featureCodes,
  completeNumbers: planCompleteNumbers({
    devices: { seats: [], trunks: [] },
    routing: { numberPlan: exampleRouting.numberPlan, numbers: [], outbound: [] },
  }),
  language: 'zh',
  utcOffsetMinutes: 480,
};
