/** What `judgeHeard` needs, for the example routing. */
import { respellAsEmergency } from '#cluster/rules/triage/model/misheard-emergency.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { readings } from '../readings.js';

const POLICY = { rules: parseRouting(exampleRouting).keywords, readings };

export const EXAMPLE_RULES = {
  triage: (text: string) => triage(POLICY, text),
  respellAsEmergency: (text: string) => respellAsEmergency(POLICY, text),
};
