import { modelOf } from '#web-admin/features/telephony/phone-check/model/phone-model.js';
import { cases } from '#test/support/cases.js';

cases<string>('the model in a User-Agent', (userAgent) => modelOf([{}, { userAgent }]), [
  ['leaves out the firmware of a Yealink', 'Yealink SIP-T31P 124.86.0.40', 'Yealink SIP-T31P'],
  ['leaves out the MAC address of a Fanvil', 'Fanvil X6U Pro 0.0.10 0c383e2cd782', 'Fanvil X6U Pro'],
  [
    'leaves out a MAC address before the firmware',
    'Grandstream GRP2614 c0:74:ad:0b:63:ee 1.0.5',
    'Grandstream GRP2614',
  ],
  ['ends at the slash of a Poly', 'PolycomVVX-VVX_411-UA/5.9.0.9373', 'PolycomVVX-VVX_411-UA'],
  ['ends at a version with a v', 'baresip v1.0.0 (x86_64/linux)', 'baresip'],
]);
