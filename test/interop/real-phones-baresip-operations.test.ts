/** Takes baresip, which never follows a new SRTP key, through every call operation. */
import { LabBaresip } from '#test/support/box/lab-baresip.js';
import { specifyOperations } from '#test/support/box/real-phone-calls.js';

specifyOperations('baresip with TLS and SRTP', (t, box, options) => LabBaresip.encrypted(t, box, options));
