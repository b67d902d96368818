/**
 * The sentences on which the learned layer is trained. The signs were developed with them too, so figures measured on
 * them are too good. No clinician has checked the labels.
 */
import { SENTENCE_LABELS, type LabelledSentence } from '../score-triage.js';
import { COMPLAINTS } from './complaints.js';
import { HARD } from './hard.js';
import { ILLNESS } from './illness.js';
import { INJURY } from './injury.js';
import { PLAIN } from './plain.js';

const BY_LABEL = { emergency: { ...ILLNESS, ...INJURY }, hard: HARD, plain: { ...PLAIN, ...COMPLAINTS } };

export const TRAINING_SENTENCES: readonly LabelledSentence[] = SENTENCE_LABELS.flatMap((label) =>
  Object.entries<string>(BY_LABEL[label]).flatMap(([category, lines]) =>
    lines
      .trim()
      .split(/\n\s*/)
      .map((text) => ({ label, category, text })),
  ),
);
