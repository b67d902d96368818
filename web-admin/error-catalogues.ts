/**
 * The error catalogues that no single feature owns, and from which the panel needs a status, a form field or a text. A
 * feature lists its own in its manifest.
 */
import type { ErrorCatalogue } from '#cluster/base/errors.js';

export const SHARED_CATALOGUES: readonly ErrorCatalogue[] = [];
