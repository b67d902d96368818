/** Measures triage on labelled sentences. Pure. */
import type { Verdict } from './triage-types.js';

/** `hard` is a routine sentence with alarming words, and `plain` any other routine sentence. */
export const SENTENCE_LABELS = ['emergency', 'hard', 'plain'] as const;

export interface LabelledSentence {
  readonly label: (typeof SENTENCE_LABELS)[number];
  readonly category: string;
  readonly text: string;
}

type Judged = Omit<LabelledSentence, 'text'> & { readonly verdict: Verdict };

/** Shares are from 0 to 1, and 0 if there is no such sentence. */
export interface TriageScore {
  /** Emergencies with the verdict `emergency` or `unsure`. */
  readonly recall: number;
  /** Emergencies that escalate without a question. */
  readonly sureRecall: number;
  readonly hardFalseAlarms: number;
  readonly plainFalseAlarms: number;
  readonly routineUnsure: number;
  readonly categories: readonly {
    readonly category: string;
    readonly found: number;
    readonly total: number;
  }[];
}

export function scoreTriage(sentences: readonly Judged[]): TriageScore {
  const labelled = (wanted: Judged['label']): Judged[] => sentences.filter(({ label }) => label === wanted);
  const count = (among: readonly Judged[], ...verdicts: Verdict[]): number =>
    among.filter(({ verdict }) => verdicts.includes(verdict)).length;
  const share = (among: readonly Judged[], ...verdicts: Verdict[]): number =>
    count(among, ...verdicts) / Math.max(1, among.length);
  const emergencies = labelled('emergency');
  return {
    recall: share(emergencies, 'emergency', 'unsure'),
    sureRecall: share(emergencies, 'emergency'),
    hardFalseAlarms: share(labelled('hard'), 'emergency'),
    plainFalseAlarms: share(labelled('plain'), 'emergency'),
    routineUnsure: share([...labelled('hard'), ...labelled('plain')], 'unsure'),
    categories: [...new Set(emergencies.map(({ category }) => category))].sort().map((category) => {
      const among = emergencies.filter((sentence) => sentence.category === category);
      return { category, found: count(among, 'emergency', 'unsure'), total: among.length };
    }),
  };
}
