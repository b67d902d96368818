/**
 * Defaults of the telephony config. The feature codes, dispatch settings and PIN rules duplicate those in appliance/,
 * which this folder may not import; a test keeps them equal.
 */
export const TELEPHONY_DEFAULTS = {
  featureCodes: {
    login: '*11',
    logout: '*12',
    ready: '*13',
    notReady: '*14',
    disposition: '*15',
    record: '*16',
    pauseRecording: '*17',
    emergency: '*99',
    pickup: '*8',
  },
  /**
   * One reserved seat is enough, because the next seat to become free anywhere refills the reserve (measured in
   * simulation).
   */
  dispatch: {
    reserve: 1,
    emergencyRingAllAfterMs: 5000,
    emergencyExternalAfterMs: 15_000,
    ageingMs: 60_000,
    unansweredMax: 2,
  },
  /**
   * Three wrong PINs are free. The lockout then starts at 30 s and doubles each time, so trying 10 000 PINs takes three
   * months.
   */
  pinRules: { free: 3, lockMs: 30_000, lockMsMax: 900_000, forgetMs: 3_600_000 },
  /** Queue settings for a department that the config does not list. */
  queue: { strategy: 'longestIdle', ringMs: 15_000, maxWaitMs: 600_000 },
  /** Many phones fail to register if they are offered any other algorithm as well (ADR 18). */
  digestAlgorithms: ['MD5'],
  wrapUpMs: 30_000,
  /** Short enough for a caller to wait, and long enough for an agent at the desk to answer. */
  ringFirstMs: 3000,
  testCallsEverySeconds: 300,
  trunk: { port: 5060, optionsEverySeconds: 30 },
  /** Chinese is the product's primary language. */
  languageOrder: ['zh', 'en'],
} as const;
