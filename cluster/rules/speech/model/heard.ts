/** What a recogniser makes of some speech, with and without Wardline's help (docs/developer/speech.md#bias). */

/** Only `text` is the caller's word. The others are absent if they say the same, or if the recogniser takes no bias. */
export interface Heard {
  /** Recognised without any bias. Simplified Chinese, with or without punctuation. Empty if the sound was not speech. */
  readonly text: string;
  /** Recognised with the emergency and routing phrases favoured. It can cause a question, but no action. */
  readonly asKeyword?: string | undefined;
  /** Recognised with the expected replies of the open question favoured. It never counts as a yes. */
  readonly asExpected?: string | undefined;
}

/** The readings that may answer a question. */
export interface Words {
  readonly text: string;
  readonly asExpected?: string;
}

export function wordsOf({ text, asExpected }: Heard): Words {
  return asExpected === undefined ? { text } : { text, asExpected };
}

export function listBiased({ asKeyword, asExpected }: Heard): readonly string[] {
  return [asKeyword, asExpected].filter((one) => one !== undefined);
}

/** Applies a correction to each reading, and leaves out those that then add nothing. */
export function mapHeard({ text, asKeyword, asExpected }: Heard, correct: (text: string) => string): Heard {
  const plain = correct(text);
  const [keyword, expected] = [asKeyword, asExpected]
    .map((one) => correct(one ?? ''))
    .map((one) => (one === '' || one === plain ? undefined : one));
  return {
    text: plain,
    ...(keyword !== undefined && { asKeyword: keyword }),
    ...(expected !== undefined && { asExpected: expected }),
  };
}
