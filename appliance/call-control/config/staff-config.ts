/**
 * Who works here, as people change it while the site runs: call-takers with their PINs, departments and skills, and what
 * each seat is for. In the store, and in a file of this node, like the routing (active-config.ts).
 */
import type { ConfigurationDocumentsPort } from '../../../cluster/store/config/config-versions-port.js';
import {
  changePeople,
  peopleOf,
  refuseChangedMeanwhile,
  withPeople,
  type People,
  type PeopleChange,
} from '../../../firmware-config/derive/staff.js';
import { deepFreeze } from '../../../firmware-config/validate/problems.js';
import { openSealed, sealDocument } from '../../../firmware-config/load/sealed-config.js';
import type { Telephony } from '../../../firmware-config/schema/telephony.js';
import { AcceptedDocument, type AcceptedDocumentOptions } from './active-config.js';

export interface PeopleBookOptions extends Pick<
  AcceptedDocumentOptions<People>,
  'file' | 'acceptTogether' | 'clock' | 'log'
> {
  /** That this node was set up with. */
  readonly given: Telephony;
  readonly documents: Pick<
    ConfigurationDocumentsPort,
    'findActive' | 'findActiveAtLeader' | 'addFirst' | 'change'
  >;
  /** Everything, and slowly. @returns text of the sealed document @throws CONFIG_INVALID */
  readonly check: (people: People) => Promise<string>;
  /** With these people: does it fit the routing of this node? @throws CONFIG_INVALID */
  readonly checkFit: (telephony: Telephony) => void;
  /** The telephony document with the people of now. */
  readonly onPeople: (telephony: Telephony) => void;
}

const KIND = 'people';

export class PeopleBook {
  readonly #options: PeopleBookOptions;
  readonly accepted: AcceptedDocument<People>;
  #telephony: Telephony;
  #isOpen = false;

  constructor(options: PeopleBookOptions) {
    this.#options = options;
    const { given, file, documents, acceptTogether, clock, log } = options;
    this.#telephony = given;
    this.accepted = new AcceptedDocument({
      kind: KIND,
      given: peopleOf(given),
      file,
      documents,
      acceptTogether,
      clock,
      log: log.child({ part: 'people' }),
      read: (json) => this.#read(json),
      onAccepted: (people) => {
        this.#telephony = withPeople(given, people);
        options.onPeople(this.#telephony);
      },
    });
  }

  /** With the people of now. */
  get telephony(): Telephony {
    return this.#telephony;
  }

  /** Before the routing: what both files hold was accepted together, and the routing is checked against this. */
  async open(): Promise<Telephony> {
    const people = await this.accepted.open();
    this.#isOpen = true;
    this.#telephony = withPeople(this.#options.given, people);
    return this.#telephony;
  }

  start(): void {
    this.accepted.start();
  }

  stop(): void {
    this.accepted.stop();
  }

  /** The routing has changed. */
  reconsider(): void {
    this.accepted.reconsider();
  }

  /**
   * Counts on every node as soon as its copy of the store has it.
   * @throws CONFIG_INVALID, CONFIG_CHANGED_MEANWHILE, and what the store throws
   */
  async change(change: PeopleChange, by: string): Promise<void> {
    const { given, check, checkFit, documents } = this.#options;
    await check(changePeople(this.accepted.document, change));
    const { version } = await documents.change(
      KIND,
      (json) => {
        const { document, isSealed } =
          json === undefined
            ? { document: peopleOf(given), isSealed: true }
            : openSealed(KIND, JSON.parse(json));
        const before = document as People;
        // A seat that was added to the set-up since is in no document yet, and was seen as it was set up.
        refuseChangedMeanwhile(peopleOf(withPeople(given, before)), change);
        const after = changePeople(before, change);
        // Under a seal of this release nobody would look at what an older one has let in.
        if (!isSealed) return check(after);
        checkFit(withPeople(given, after));
        return sealDocument(KIND, after);
      },
      by,
    );
    await this.accepted.reach(version);
  }

  /** What this release has sealed need not be checked by the slow library again. @throws CONFIG_INVALID */
  async #read(json: string): Promise<People> {
    const { given, check, checkFit } = this.#options;
    const { document, isSealed } = openSealed(KIND, JSON.parse(json));
    const people = document as People;
    if (!isSealed) return openSealed(KIND, JSON.parse(await check(people))).document as People;
    if (this.#isOpen) checkFit(withPeople(given, people));
    return deepFreeze(people);
  }
}
