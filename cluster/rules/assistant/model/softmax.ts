/** Multinomial logistic regression over the intents, with named features. Pure and deterministic. */
import { INTENTS, type Intent, type IntentOdds } from './understanding.js';

export type Features = readonly (readonly [name: string, value: number])[];

export interface Weights {
  /** For each feature, its weight for each intent in the order of `INTENTS`. */
  readonly table: Float32Array;
  /** Where the weights of each feature start in the table. */
  readonly offsets: ReadonlyMap<string, number>;
}

/** `Weights` as two strings, which a program parses much faster than 300,000 numbers. */
export interface PackedWeights {
  /** One feature on each line, in the order of the table. */
  readonly names: string;
  /** The table's bytes in base64. */
  readonly table: string;
}

export interface TrainingRow {
  readonly features: Features;
  readonly intent: Intent;
}

const EPOCHS = 8;
const LEARNING_RATE = 0.5;
/** A smaller error is not worth an update. */
const ERROR_MIN = 0.002;

export function softmax(scores: readonly number[]): IntentOdds {
  const highest = Math.max(...scores);
  const powers = scores.map((score) => Math.exp(score - highest));
  const sum = powers.reduce((total, power) => total + power, 0);
  return powers.map((power) => power / sum);
}

interface Sample {
  readonly index: number;
  readonly target: number;
  readonly offsets: readonly number[];
  readonly values: readonly number[];
}

/** Training runs this some 20,000 times, hence the flat table and the plain loops. */
function oddsOf(table: Float32Array, { offsets, values }: Pick<Sample, 'offsets' | 'values'>): IntentOdds {
  const scores = INTENTS.map((_intent, intent) => {
    let score = 0;
    for (let at = 0; at < offsets.length; at += 1)
      score += (table[(offsets[at] ?? 0) + intent] ?? 0) * (values[at] ?? 0);
    return score;
  });
  return softmax(scores);
}

export function predict({ table, offsets }: Weights, features: Features): IntentOdds {
  const known = features.filter(([name]) => offsets.has(name));
  return oddsOf(table, {
    offsets: known.map(([name]) => offsets.get(name) ?? 0),
    values: known.map(([, value]) => value),
  });
}

/** One step of stochastic gradient descent. */
function learn(table: Float32Array, sample: Sample, rate: number): void {
  const { target, offsets, values } = sample;
  for (const [intent, odds] of oddsOf(table, sample).entries()) {
    const error = odds - Number(intent === target);
    if (Math.abs(error) < ERROR_MIN) continue;
    for (let at = 0; at < offsets.length; at += 1) {
      const place = (offsets[at] ?? 0) + intent;
      table[place] = (table[place] ?? 0) - rate * error * (values[at] ?? 0);
    }
  }
}

export function fit(rows: readonly TrainingRow[]): Weights {
  const offsets = new Map<string, number>();
  const samples = rows.map(({ features, intent }, index) => ({
    index,
    target: INTENTS.indexOf(intent),
    offsets: features.map(([name]) => {
      if (!offsets.has(name)) offsets.set(name, offsets.size * INTENTS.length);
      return offsets.get(name) ?? 0;
    }),
    values: features.map(([, value]) => value),
  }));
  const table = new Float32Array(offsets.size * INTENTS.length);
  for (let epoch = 0; epoch < EPOCHS; epoch += 1) {
    // Multiples of an irrational number mix the intents, differently in each epoch and alike on every node.
    const placeOf = ({ index }: Sample): number => (index * (epoch + 1) * Math.SQRT2) % 1;
    for (const sample of samples.sort((a, b) => placeOf(a) - placeOf(b)))
      learn(table, sample, LEARNING_RATE * (1 - epoch / EPOCHS));
  }
  return { offsets, table };
}

export function unpackWeights({ names, table }: PackedWeights): Weights {
  return {
    table: new Float32Array(new Uint8Array(Buffer.from(table, 'base64')).buffer),
    offsets: new Map(names.split('\n').map((name, at) => [name, at * INTENTS.length])),
  };
}
