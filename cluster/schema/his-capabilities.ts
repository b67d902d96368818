/** What a HIS interface can do, and which features need that. A capability has the name of its operation. Pure. */
import { OPERATION_NAMES, OPERATIONS, type OperationName } from './his-catalogue.js';
import { findKeyGap, type KeyedOperation } from './his-keys.js';
import type { InterfaceKind, InterfaceUse } from './interfaces.js';

interface Described {
  readonly kind: InterfaceKind;
  readonly uses?: readonly InterfaceUse[];
  readonly inbound?: object;
  readonly outbound?: object;
  readonly operations?: readonly KeyedOperation[];
}

/** A feature needs one capability from each of its groups. Different interfaces may supply them. */
const NEEDS = {
  screenPop: [['findPatients', 'pollPatients', 'receivePatients']],
  appointments: [['listAppointments', 'pollAppointments', 'receiveAppointments']],
  booking: [['listSlots'], ['book']],
  cancelling: [['listAppointments', 'pollAppointments', 'receiveAppointments'], ['cancel']],
  registration: [['findPatients'], ['register']],
  reminders: [['pollAppointments', 'receiveAppointments']],
  followUp: [['pollEncounters', 'receiveEncounters']],
  reports: [['listReports', 'pollReports', 'receiveReports']],
  medication: [['listMedication', 'receiveMedication']],
  callNotes: [['sendCallNote']],
} satisfies Record<string, readonly (readonly OperationName[])[]>;

export type HisFeatureName = keyof typeof NEEDS;
export const HIS_FEATURES = Object.keys(NEEDS) as HisFeatureName[];

/** A mapped operation counts only if Wardline makes use of it, and it is not switched off. */
export function capabilitiesOf(config: Described): readonly OperationName[] {
  const { kind, uses = [], inbound, outbound, operations = [] } = config;
  return OPERATION_NAMES.filter((name) => {
    const { mode, use } = OPERATIONS[name];
    const isUsed = use !== undefined && uses.includes(use);
    if (mode === 'poll' && (kind === 'fhir' || kind === 'hl7')) return false;
    if (kind === 'fhir') return isUsed || (name === 'receiveEncounters' && uses.includes('encounters'));
    if (kind !== 'hl7')
      return (
        (isUsed || mode === 'event') &&
        operations.some((one) => one.name === name && findKeyGap(kind, one) === undefined)
      );
    if (mode === 'event') return inbound !== undefined;
    return isUsed && outbound !== undefined && use !== 'reports' && use !== 'medication';
  });
}

/** Returns the groups of which no capability is present. The feature can work if there is none. */
export function listMissing(
  feature: HisFeatureName,
  capabilities: readonly OperationName[],
): readonly (readonly OperationName[])[] {
  const groups: readonly (readonly OperationName[])[] = NEEDS[feature];
  return groups.filter((group) => !group.some((name) => capabilities.includes(name)));
}
