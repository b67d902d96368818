/** Types for `#intent-weights`, which the build generates (ops/tooling/setup/intent-weights.mjs) and the programs contain. */
import type { PackedWeights } from './softmax.js';

declare const trained: PackedWeights;
export default trained;
