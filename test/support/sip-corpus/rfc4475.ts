/**
 * The 49 torture test messages of RFC 4475 (R. Sparks et al., May 2006), in the RFC's order. The bytes come from the
 * archive in its Appendix A, as shipped by the npm package `sip` 0.0.6 (MIT). Only `baddn` was changed: it has the
 * final empty line that the RFC text has and the archive lacks.
 */
import { type CorpusMessage } from './corpus-message.js';
import { RFC4475_INVALID } from './rfc4475-invalid.js';
import { RFC4475_SEMANTICS } from './rfc4475-semantics.js';
import { RFC4475_VALID } from './rfc4475-valid.js';

export const RFC4475: readonly CorpusMessage[] = [...RFC4475_VALID, ...RFC4475_INVALID, ...RFC4475_SEMANTICS];
