/** The figures of speech recognition, as admin uses them. */
export { readKeywordQuality } from './keyword-hits.js';
