/**
 * Routing, people and settings of a node as a set. Each is followed by itself, and a version that does not fit the others is
 * refused. After some changes none of them fits the versions that a node was set up with, or came back with: then the
 * newest of all are taken together, or none.
 */
import type { ChangedDocuments } from '../../../firmware-config/validate/check-together.js';
import type { People } from '../../../firmware-config/derive/staff.js';
import { deepFreeze, type DocumentKind } from '../../../firmware-config/validate/problems.js';
import type { Routing } from '../../../firmware-config/schema/routing.js';
import type { Settings } from '../../../firmware-config/schema/settings.js';
import { openSealed } from '../../../firmware-config/load/sealed-config.js';
import type { AcceptedDocument } from './active-config.js';

export interface Followed {
  readonly routing: AcceptedDocument<Routing>;
  readonly people: AcceptedDocument<People>;
  readonly settings: AcceptedDocument<Settings>;
}

export interface DocumentSetOptions {
  readonly followed: () => Followed;
  /** @returns texts of the sealed documents @throws CONFIG_INVALID */
  readonly check: (documents: ChangedDocuments) => Promise<ChangedDocuments<string>>;
  /** All count from now on. */
  readonly onAccepted: () => void;
}

const open = (kind: DocumentKind, json: string): unknown => openSealed(kind, JSON.parse(json)).document;

export class DocumentSet {
  readonly #options: DocumentSetOptions;
  #isTaking = false;

  constructor(options: DocumentSetOptions) {
    this.#options = options;
  }

  /** Some count already, and the others are about to. */
  get isTaking(): boolean {
    return this.#isTaking;
  }

  /** @returns whether the newest of all fit each other, and count now. Never rejects. */
  async accept(): Promise<boolean> {
    const { followed, check, onAccepted } = this.#options;
    const { routing, people, settings } = followed();
    const wanted = { routing: routing.newest, people: people.newest, settings: settings.newest };
    try {
      const texts = await check({
        routing: open('routing', wanted.routing.json),
        people: open('people', wanted.people.json),
        settings: open('settings', wanted.settings.json),
      });
      const isStillWanted =
        wanted.routing === routing.newest &&
        wanted.people === people.newest &&
        wanted.settings === settings.newest;
      if (!isStillWanted) return false;
      this.#isTaking = true;
      const written = [
        routing.take(wanted.routing, deepFreeze(open('routing', texts.routing) as Routing)),
        people.take(wanted.people, deepFreeze(open('people', texts.people) as People)),
        settings.take(wanted.settings, deepFreeze(open('settings', texts.settings) as Settings)),
      ];
      this.#isTaking = false;
      onAccepted();
      await Promise.all(written);
      return true;
    } catch {
      // Whoever has asked says what is wrong with his own.
      return false;
    }
  }
}
