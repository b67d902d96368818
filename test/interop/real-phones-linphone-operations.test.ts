/** Takes Linphone through every call operation. */
import { LabLinphone } from '#test/support/box/lab-linphone.js';
import { specifyOperations } from '#test/support/box/real-phone-calls.js';

specifyOperations('Linphone with TLS and SRTP', (t, box, options) => new LabLinphone(t, box, options));
