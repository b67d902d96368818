/**
 * The rules whose failure harms a patient or a record (docs/developer/safety-rules.md). `npm run test:mutation` mutates
 * the sources of each area, and runs that area's tests against each mutant.
 */
export interface SafetyArea {
  /** Paths from the project root. A source belongs to one area. */
  readonly sources: readonly string[];
  /** Unit test files. They run many times in one process, so a test must not change state that outlives it. */
  readonly tests: readonly string[];
}

export const SAFETY_RULES: Readonly<Record<string, SafetyArea>> = {
  emergency: {
    sources: [
      'appliance/business/channels/inbox/plan-queue.ts',
      'appliance/business/channels/inbox/plan-urgency.ts',
      'appliance/call-control/acd/model/assign-conversations.ts',
      'appliance/call-control/acd/model/capped-callbacks.ts',
      'appliance/call-control/acd/model/choose-seats.ts',
      'appliance/call-control/acd/model/offer-calls.ts',
      'appliance/call-control/acd/model/queue-deadlines.ts',
      'appliance/call-control/acd/model/queue-entry.ts',
      'appliance/call-control/acd/model/queue-order.ts',
      'appliance/call-control/acd/model/unattended-phones.ts',
      'appliance/call-control/callbacks/abandoned-emergencies.ts',
      'appliance/call-control/callbacks/callback-limits.ts',
      'appliance/call-control/calls/model/call-attendance.ts',
      'appliance/call-control/calls/model/call-emergency.ts',
      'appliance/call-control/emergency/emergency-supervisor.ts',
      'appliance/call-control/emergency/model/choose-nodes.ts',
      'appliance/call-control/emergency/model/phone-liveness.ts',
      'appliance/call-control/emergency/model/supervision.ts',
      'appliance/call-control/inbound/admission.ts',
      'appliance/call-control/inbound/rejected-emergencies.ts',
      'appliance/call-control/routing/model/decide-route.ts',
      'appliance/call-control/routing/model/decide-trigger.ts',
    ],
    tests: [
      'test/unit/appliance/business/channels/inbox/plan-urgency.test.ts',
      'test/unit/appliance/call-control/acd/model/assign-conversations.test.ts',
      'test/unit/appliance/call-control/acd/model/capped-callbacks.test.ts',
      'test/unit/appliance/call-control/acd/model/dispatch-state.test.ts',
      'test/unit/appliance/call-control/callbacks/callback-limits.test.ts',
      'test/unit/appliance/call-control/calls/model/call-attendance.test.ts',
      'test/unit/appliance/call-control/calls/model/call-emergency.test.ts',
      'test/unit/appliance/call-control/emergency/emergency-supervisor.test.ts',
      'test/unit/appliance/call-control/emergency/missed-emergencies.test.ts',
      'test/unit/appliance/call-control/emergency/model/choose-nodes.test.ts',
      'test/unit/appliance/call-control/emergency/model/phone-liveness.test.ts',
      'test/unit/appliance/call-control/emergency/model/supervision.test.ts',
      'test/unit/appliance/call-control/inbound/admission.test.ts',
      'test/unit/appliance/call-control/routing/model/decide-route.test.ts',
      'test/unit/appliance/call-control/routing/model/decide-trigger.test.ts',
    ],
  },
  identity: {
    sources: [
      'appliance/business/channels/chat/chat-identity.ts',
      'appliance/business/channels/sms/one-time-codes.ts',
      'appliance/business/patients/access/caller-identity.ts',
      'appliance/business/patients/access/model/identity-proof.ts',
      'appliance/business/patients/his/patients/decide-identity.ts',
      'appliance/business/patients/his/patients/index-keys.ts',
      'appliance/business/patients/his/patients/loaded-numbers.ts',
      'appliance/business/patients/his/self-service/identity-checks.ts',
    ],
    tests: [
      'test/unit/appliance/business/channels/chat/birth-date.test.ts',
      'test/unit/appliance/business/channels/chat/chat-identity.test.ts',
      'test/unit/appliance/business/channels/sms/one-time-codes.test.ts',
      'test/unit/appliance/business/patients/access/caller-identity.test.ts',
      'test/unit/appliance/business/patients/access/model/identity-proof.test.ts',
      'test/unit/appliance/business/patients/his/patients/decide-identity.test.ts',
      'test/unit/appliance/business/patients/his/patients/index-keys.test.ts',
      'test/unit/appliance/business/patients/his/patients/loaded-numbers.test.ts',
      'test/unit/appliance/business/patients/his/self-service/identity-checks.test.ts',
    ],
  },
  access: {
    sources: [],
    tests: [],
  },
  'opt-out': {
    sources: [],
    tests: [],
  },
  'key-release': {
    sources: [],
    tests: [],
  },
  retention: {
    sources: [],
    tests: [],
  },
  promotion: {
    sources: [],
    tests: [],
  },
};
