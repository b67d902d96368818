/** Constants of call recording that the routing configuration and call control share. */

export const RECORDING_MODES = ['always', 'onDemand', 'never'] as const;

/** The retention classes, lowest first. A call's class can only rise. */
export const RETENTION_CLASSES = ['emergency', 'outpatient', 'inpatient'] as const;

/** The formats in which a retention class can store its audio. */
export const RECORDING_CODECS = ['opus', 'g711'] as const;

/** Applies to a department without a policy, and to outgoing and internal calls unless they have one. */
export const DEFAULT_RECORDING_POLICY = { mode: 'onDemand', retentionClass: 'outpatient' } as const;

/** The DTMF digit that the `recordingNotice` prompt names. */
export const RECORDING_DECLINE_KEY = '9';
