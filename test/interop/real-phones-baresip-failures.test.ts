/** Takes baresip, which never follows a new SRTP key, through the failure of either node. */
import { LabBaresip } from '#test/support/box/lab-baresip.js';
import { specifyFailures } from '#test/support/box/real-phone-calls.js';

specifyFailures('baresip with TLS and SRTP', (t, box, options) => LabBaresip.encrypted(t, box, options));
