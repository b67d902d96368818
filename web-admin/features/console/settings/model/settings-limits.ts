/** Value ranges of the settings, so that most mistakes are shown while typing. A test compares them with the schema. */
export const LIMITS = {
  wrapUpMs: [0, 3_600_000],
  ringFirstMs: [0, 30_000],
  'dispatch.reserve': [0, 50],
  'dispatch.emergencyRingAllAfterMs': [1000, 60_000],
  'dispatch.emergencyExternalAfterMs': [2000, 120_000],
  'queues.ringMs': [3000, 120_000],
  'queues.maxWaitMs': [10_000, 86_400_000],
  'queues.callbackAfterMs': [0, 86_400_000],
  'queues.announceEveryMs': [10_000, 3_600_000],
} as const satisfies Readonly<Record<string, readonly [least: number, most: number]>>;

export type Limited = keyof typeof LIMITS;
