/** The figures of speech recognition, as the panel uses them. */
export { readKeywordQuality } from './keyword-hits.js';
