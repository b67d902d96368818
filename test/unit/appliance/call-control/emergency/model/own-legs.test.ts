import { isToExternal, type OwnLeg } from '#appliance/call-control/emergency/model/own-legs.js';
import { cases } from '#test/support/cases.js';
import { LEG } from '../own-leg.js';

cases(
  'a leg goes to the external emergency number',
  (purpose: OwnLeg['purpose']) => isToExternal({ ...LEG, purpose }),
  [
    ['for an emergency', 'external', true],
    ['for a test call', 'test', true],
    ['not for a caller who is passed on', 'passedOn', false],
    ["not for an emergency's callback", 'urgentCallback', false],
  ],
);
