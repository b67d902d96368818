/** Ties the books of what people change while the site runs to the store, the disk of this node, and the checks. */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { ConfigurationDocumentsPort } from '../../../cluster/store/config/config-versions-port.js';
import { SignedFile } from '../../../cluster/store/config/signed-file.js';
import type { CheckQuestion } from '../../../firmware-config/validate/check-change.js';
import { checkTelephony } from '../../../firmware-config/validate/check-telephony.js';
import type { ChangedDocuments } from '../../../firmware-config/validate/check-together.js';
import { invalidDocument, type DocumentKind } from '../../../firmware-config/validate/problems.js';
import type { Routing } from '../../../firmware-config/schema/routing.js';
import type { Settings } from '../../../firmware-config/schema/settings.js';
import type { Telephony } from '../../../firmware-config/schema/telephony.js';
import { settingsOf, withoutLostQueues, withSettings } from '../../../firmware-config/derive/settings.js';
import type { Site } from '../../../firmware-config/derive/site-nodes.js';
import { DocumentSet } from './config-set.js';
import { PeopleBook } from './staff-config.js';
import { RoutingBook, type RoutingBookOptions } from './routing-config.js';
import { VersionedBook } from './versioned-config.js';

export interface OpenBooksOptions {
  readonly given: { readonly routing: Routing; readonly telephony: Telephony };
  readonly site: Site;
  /** Of this node, on the disk. */
  readonly folder: string;
  readonly documents: ConfigurationDocumentsPort;
  readonly past: RoutingBookOptions['past'];
  /** checkQuestion, where it holds up no call. */
  readonly check: (question: CheckQuestion) => Promise<string>;
  /** Rules, people or settings have changed; all as they are now. */
  readonly onChange: (routing: Routing, telephony: Telephony) => void;
  readonly clock: Clock;
  readonly log: Log;
}

export interface Books {
  readonly routing: RoutingBook;
  readonly people: PeopleBook;
  readonly settings: VersionedBook<Settings>;
  /** With people and settings: whatever is read of it is as it counts in that moment. */
  readonly telephony: Telephony;
  /** Follows the store. */
  start(): void;
  stop(): void;
}

/** Whoever keeps it need not be told of changes. */
function livingTelephony(now: () => Telephony): Telephony {
  const names = [...Object.keys(now()), 'hospital'] as readonly (keyof Telephony)[];
  const fields = names.map((name) => [name, { enumerable: true, get: () => now()[name] }] as const);
  return Object.defineProperties({}, Object.fromEntries(fields)) as Telephony;
}

type Files = Readonly<Record<'people' | 'settings' | 'routing', SignedFile>>;

/** @throws the system's error when the disk is ill */
export async function openBooks(options: OpenBooksOptions): Promise<Books> {
  const fileOf = (kind: DocumentKind): Promise<SignedFile> =>
    SignedFile.open(`${options.folder}/accepted-${kind}.json`, `${options.folder}/accepted-key.pem`);
  // One after the other: the first one makes the key.
  const files = {
    people: await fileOf('people'),
    settings: await fileOf('settings'),
    routing: await fileOf('routing'),
  };
  const books = new HouseBooks(options, files);
  await books.open();
  return books;
}

class HouseBooks implements Books {
  readonly people: PeopleBook;
  readonly settings: VersionedBook<Settings>;
  readonly routing: RoutingBook;
  readonly telephony: Telephony;
  readonly #options: OpenBooksOptions;
  readonly #set: DocumentSet;
  #isOpen = false;
  #current: Telephony;

  constructor(options: OpenBooksOptions, files: Files) {
    this.#options = options;
    const { given, past, documents, clock, log } = options;
    this.#current = given.telephony;
    this.telephony = livingTelephony(() => this.#current);
    this.#set = this.#makeSet();
    const acceptTogether = (): Promise<boolean> =>
      this.#isOpen ? this.#set.accept() : Promise.resolve(false);
    const onAccepted = (): void => {
      this.#onAccepted();
    };
    const shared = { documents, acceptTogether, clock };
    this.people = new PeopleBook({
      ...shared,
      log,
      given: given.telephony,
      file: files.people,
      onPeople: onAccepted,
      check: (document) => {
        const telephony = this.#served(given.telephony);
        return this.#check({ kind: 'people', document, telephony, routing: this.#rules, site: options.site });
      },
      checkFit: (telephony) => {
        this.#checkFit('people', this.#served(telephony), this.#rules);
      },
    });
    this.settings = new VersionedBook({
      ...shared,
      kind: 'settings',
      given: settingsOf(given.telephony),
      file: files.settings,
      onAccepted,
      log: log.child({ part: 'settings' }),
      check: (document) => {
        const { telephony } = this.people;
        return this.#check({
          kind: 'settings',
          document,
          telephony,
          routing: this.#rules,
          site: options.site,
        });
      },
      checkFit: (document) => {
        this.#checkFit('settings', withSettings(this.people.telephony, document), this.#rules);
      },
    });
    this.routing = new RoutingBook({
      ...shared,
      given: given.routing,
      past,
      file: files.routing,
      onRouting: onAccepted,
      log: log.child({ part: 'routing' }),
      check: (document) =>
        this.#check({ kind: 'routing', document, telephony: this.#now(), site: options.site }),
      checkFit: (document) => {
        this.#checkFit('routing', this.#now(), document);
      },
    });
  }

  #makeSet(): DocumentSet {
    const { given, site, check } = this.#options;
    return new DocumentSet({
      followed: () => ({
        routing: this.routing.accepted,
        people: this.people.accepted,
        settings: this.settings.accepted,
      }),
      check: async (documents) => {
        const { telephony } = given;
        const texts = await check({ kind: 'together', documents, telephony, site });
        return JSON.parse(texts) as ChangedDocuments<string>;
      },
      onAccepted: () => {
        this.#onAccepted();
      },
    });
  }

  get #books(): readonly [PeopleBook, VersionedBook<Settings>, RoutingBook] {
    return [this.people, this.settings, this.routing];
  }

  get #rules(): Routing {
    return this.routing.status().document;
  }

  /** Of one with other people. */
  #served(telephony: Telephony): Telephony {
    return withoutLostQueues(withSettings(telephony, this.settings.status().document), this.#rules);
  }

  #now(): Telephony {
    return this.#served(this.people.telephony);
  }

  async open(): Promise<void> {
    const books = this.#books;
    for (const book of books) await book.open();
    const isWhole =
      books.every(({ accepted }) => accepted.status().refused === null) || (await this.#set.accept());
    this.#isOpen = true;
    if (!isWhole) {
      const problem = 'what was accepted last does not fit together: the node goes by what fits by itself';
      this.#options.log.error(problem);
      for (const book of books) await book.open();
      // And the store is asked again.
      for (const book of books) book.reconsider();
    }
    this.#current = this.#now();
  }

  start(): void {
    for (const book of this.#books) book.start();
  }

  stop(): void {
    for (const book of this.#books) book.stop();
  }

  /** What another release has sealed is checked once at a start, as a whole: that costs a second. */
  #check(question: CheckQuestion): Promise<string> {
    return this.#isOpen
      ? this.#options.check(question)
      : Promise.reject(new Error('it is of another release'));
  }

  #checkFit(kind: DocumentKind, telephony: Telephony, routing: Routing): void {
    // What the files of all books hold was accepted together; the routing, which is opened last, is checked against it.
    if (!this.#isOpen && kind !== 'routing') return;
    const { site } = this.#options;
    const problems = checkTelephony(withoutLostQueues(telephony, routing), { routing, site });
    if (problems.length > 0) throw invalidDocument(kind, problems);
  }

  /** What did not fit one of the others may fit now. */
  #onAccepted(): void {
    if (this.#set.isTaking || !this.#isOpen) return;
    for (const book of this.#books) book.reconsider();
    this.#current = this.#now();
    this.#options.onChange(this.#rules, this.#current);
  }
}
