/** Constants of call recording that the routing configuration and call control share. */

export const RECORDING_MODES = ['always', 'onDemand', 'never'] as const;

/** The retention classes, lowest first. A call's class can only rise. */
export const RETENTION_CLASSES = ['emergency', 'outpatient', 'inpatient'] as const;

/** The formats in which a retention class can store its audio. */
export const RECORDING_CODECS = ['opus', 'g711'] as const;

/** Applies to a department without a policy, and to outgoing and internal calls unless they have one. */
export const DEFAULT_RECORDING_POLICY = { mode: 'onDemand', retentionClass: 'outpatient' } as const;

/** Returns the mode for a new department: `always` if the site has chosen it at least as often as `onDemand`. */
export function decideSiteRecordingMode(
  departments: readonly { readonly recording?: { readonly mode: (typeof RECORDING_MODES)[number] } }[],
): 'always' | 'onDemand' {
  const modes = departments.map(({ recording }) => recording?.mode);
  const count = (mode: string): number => modes.filter((own) => own === mode).length;
  return count('always') > 0 && count('always') >= count('onDemand') ? 'always' : 'onDemand';
}

/** The DTMF digit that the `recordingNotice` prompt names. */
export const RECORDING_DECLINE_KEY = '9';
