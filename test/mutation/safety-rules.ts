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
    sources: [],
    tests: [],
  },
  identity: {
    sources: [],
    tests: [],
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
