/** Trains the assistant's intent classifier, and prints its `PackedWeights` as JSON. The result is the same each time. */
import { featuresOf } from '#cluster/rules/assistant/model/intent-features.js';
import { cleanText, respell } from '#cluster/rules/assistant/model/respell.js';
import { fit, type PackedWeights } from '#cluster/rules/assistant/model/softmax.js';
import { TRAINING_EXAMPLES } from '#cluster/rules/assistant/model/training/index.js';
import { toReadings } from '#firmware-config/load/read-readings.js';
import { listCharacters } from '../../prompts/dictionary.js';

const readings = toReadings(await listCharacters());
const { offsets, table } = fit(
  TRAINING_EXAMPLES.map(({ text, intent }) => ({
    intent,
    features: featuresOf(respell(cleanText(text), readings), readings),
  })),
);
const packed: PackedWeights = {
  names: [...offsets.keys()].join('\n'),
  table: Buffer.from(table.buffer).toString('base64'),
};
process.stdout.write(JSON.stringify(packed));
