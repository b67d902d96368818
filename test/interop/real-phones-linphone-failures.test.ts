/** Takes Linphone through the failure of either node. */
import { LabLinphone } from '#test/support/box/lab-linphone.js';
import { specifyFailures } from '#test/support/box/real-phone-calls.js';

specifyFailures('Linphone with TLS and SRTP', (t, box, options) => new LabLinphone(t, box, options));
