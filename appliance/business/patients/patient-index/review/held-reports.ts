/**
 * Finds out whether a message in the review list may withdraw a report or replace a phone number. Such a message often cannot be parsed, or its
 * patient is in doubt, so it is searched as text.
 */
import type { HeldMessage, ReviewStore } from './review-store.js';

/** Bounds the reads of one view. The next view continues. */
const READS_MAX = 200;
const ATTACHMENT = /[\w+/]{200,}/g;

const wordsOf = (text: string): readonly string[] => text.match(/[a-z\d]+/gi) ?? [];

/** Returns the distinct words, each between spaces. The text is cut at 16 kB, so the source is searched too. */
function listWords({ content, source = { events: [] } }: HeldMessage): string {
  const whole = 'hl7' in source ? atob(source.hl7) : JSON.stringify(source.events);
  return ['', ...new Set(wordsOf(`${content.text} ${whole}`.replaceAll(ATTACHMENT, ' '))), ''].join(' ');
}

export class HeldReports {
  readonly #reviews: ReviewStore;
  readonly #listOpen: () => Promise<readonly string[]>;
  readonly #isSearched: (held: HeldMessage) => boolean;
  /** Keyed by the entry's ID. */
  readonly #words = new Map<string, { readonly words: string; readonly wallMs: number }>();

  /**
   * @param listOpen Returns the IDs of the entries to search.
   * @param isSearched Leaves out an entry by its encrypted part.
   */
  constructor(
    reviews: ReviewStore,
    listOpen = () => reviews.listPossibleReports(),
    isSearched: (held: HeldMessage) => boolean = () => true,
  ) {
    this.#reviews = reviews;
    this.#listOpen = listOpen;
    this.#isSearched = isSearched;
  }

  /**
   * Returns a function that says whether an ID occurs in a held message, or undefined if some have not been read yet.
   * Given a time, the function ignores the messages that were held before it.
   */
  async findMatcher(): Promise<((id: string, sinceWallMs?: number) => boolean) | undefined> {
    const open = new Set(await this.#listOpen());
    for (const id of this.#words.keys()) if (!open.has(id)) this.#words.delete(id);
    const unread = [...open].filter((id) => !this.#words.has(id));
    for (const id of unread.slice(0, READS_MAX)) {
      const held = await this.#reviews.find(id);
      if (held === undefined) continue;
      this.#words.set(id, { words: this.#isSearched(held) ? listWords(held) : '', wallMs: held.wallMs });
    }
    if ([...open].some((id) => !this.#words.has(id))) return undefined;
    const messages = [...this.#words.values()];
    return (id, sinceWallMs = 0) => {
      const wanted = wordsOf(id).map((word) => ` ${word} `);
      return messages.some(
        ({ words, wallMs }) => wallMs >= sinceWallMs && wanted.every((word) => words.includes(word)),
      );
    };
  }
}
