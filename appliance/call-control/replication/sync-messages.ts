/** Builds the part of a full resync that is otherwise sent only on change. */
import type { BlfNotifier } from '../agents/blf-notifier.js';
import type { PhoneRequests } from '../agents/phone-requests.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { TestCalls } from '../diagnostics/test-calls.js';
import type { OwnLegList } from '../emergency/own-leg-list.js';
import type { Admission } from '../inbound/admission.js';
import type { TrunkCapacity } from '../trunks/trunk-capacity.js';
import type { TrunkRegistrar } from '../trunks/trunk-registration.js';
import type { PartnerMessage } from './partner-messages.js';

interface SyncedParts {
  readonly calls: Pick<CallRegistry, 'states'>;
  readonly admission: Pick<Admission, 'isDraining'>;
  readonly lines: Pick<TrunkCapacity, 'inUse'>;
  readonly ownLegs: Pick<OwnLegList, 'local'>;
  readonly registrar: Pick<TrunkRegistrar, 'serviceRoutes'>;
  readonly blf: Pick<BlfNotifier, 'ringing'>;
  readonly phones: Pick<PhoneRequests, 'dialling'>;
  readonly tests: Pick<TestCalls, 'results'>;
}

export function buildSyncMessages({
  calls,
  admission,
  lines,
  ownLegs,
  registrar,
  blf,
  phones,
  tests,
}: SyncedParts): readonly PartnerMessage[] {
  const unanswered = calls.states.filter(({ caller }) => !caller.isAnswered);
  return [
    { kind: 'drained', isDrained: admission.isDraining },
    { kind: 'lines', lines: lines.inUse },
    { kind: 'ownLegs', legs: ownLegs.local },
    { kind: 'ringing', seatIds: blf.ringing },
    { kind: 'dialling', seatIds: phones.dialling },
    ...unanswered.map(({ callId, sipCallId }) => ({ kind: 'unanswered', callId, sipCallId }) as const),
    ...registrar.serviceRoutes.map((route) => ({ kind: 'serviceRoute', ...route }) as const),
    ...tests.results.map((status) => ({ kind: 'testResult', status }) as const),
  ];
}
