/** Reads labelled sentences from a TSV file with the columns label, category and text. The header is optional. */
import { readFile } from 'node:fs/promises';
import { decodeText } from '#cluster/base/decode-text.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { SENTENCE_LABELS, type LabelledSentence } from '#cluster/rules/triage/model/score-triage.js';
import { triageSetupErrors } from './errors.js';

function parseLine(line: string, index: number): readonly LabelledSentence[] {
  const [first, category = '', text, ...surplus] = line.split('\t').map((field) => field.trim());
  if (line.trim() === '' || (index === 0 && first === 'label')) return [];
  if (text === undefined || surplus.join('') !== '')
    throw new Error(`line ${String(index + 1)} does not have three columns`);
  const label = SENTENCE_LABELS.find((one) => one === first);
  if (label === undefined) throw new Error(`line ${String(index + 1)} has an unknown label`);
  return [{ label, category, text }];
}

/** @throws TRIAGE_BAD_FILE */
export async function readSentences(file: string): Promise<readonly LabelledSentence[]> {
  try {
    const sentences = decodeText(await readFile(file), { fatal: true })
      .split('\n')
      .flatMap(parseLine);
    if (sentences.length === 0) throw new Error('it has no sentences');
    return sentences;
  } catch (error) {
    throw triageSetupErrors.TRIAGE_BAD_FILE({ file, problem: describeErrorChain(error) });
  }
}
