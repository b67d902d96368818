/** Regenerates the SIP engine's precompiled configuration check. Build before and after running it. */
import { writeFileSync } from 'node:fs';
import { PRECOMPILED_FILE, precompileConfigSchema } from './precompile-config.js';

writeFileSync(PRECOMPILED_FILE, precompileConfigSchema());
