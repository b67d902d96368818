/** The retention classes, in display order. Pure. */
import type { RetentionClass } from '#cluster/contracts/recorder.js';

export const CLASSES = ['emergency', 'outpatient', 'inpatient'] as const satisfies readonly RetentionClass[];
