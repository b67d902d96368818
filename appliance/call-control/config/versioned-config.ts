/**
 * The versions of a document of the hospital: proposed, activated, rolled back by people, in the store; and the one by
 * which this node goes (active-config.ts).
 */
import type {
  ConfigurationDocumentsPort,
  DocumentVersion,
} from '../../../cluster/store/config/config-versions-port.js';
import { configErrors } from '../../../firmware-config/errors.js';
import { deepFreeze } from '../../../firmware-config/validate/problems.js';
import { openSealed } from '../../../firmware-config/load/sealed-config.js';
import { AcceptedDocument, type AcceptedDocumentOptions, type DocumentStatus } from './active-config.js';

export interface VersionedBookOptions<T extends object> extends Omit<
  AcceptedDocumentOptions<T>,
  'read' | 'documents'
> {
  readonly documents: ConfigurationDocumentsPort;
  /** As a person wrote it. @returns text of the sealed document @throws CONFIG_INVALID */
  readonly check: (document: unknown) => Promise<string>;
  /** Checked before, by itself: does it fit what this node has besides? @throws CONFIG_INVALID */
  readonly checkFit: (document: T) => void;
}

export class VersionedBook<T extends object> {
  readonly #options: VersionedBookOptions<T>;
  readonly accepted: AcceptedDocument<T>;

  constructor(options: VersionedBookOptions<T>) {
    this.#options = options;
    this.accepted = new AcceptedDocument({ ...options, read: (json) => this.#read(json) });
  }

  open(): Promise<T> {
    return this.accepted.open();
  }

  start(): void {
    this.accepted.start();
  }

  stop(): void {
    this.accepted.stop();
  }

  status(): DocumentStatus<T> {
    return this.accepted.status();
  }

  /** Never rejects. */
  look(): Promise<void> {
    return this.accepted.look();
  }

  reconsider(): void {
    this.accepted.reconsider();
  }

  versions(): Promise<readonly DocumentVersion[]> {
    return this.#options.documents.list(this.#options.kind);
  }

  /** @throws CONFIG_INVALID when it does not fit this node any more, and what the store throws */
  async read(version: number): Promise<T> {
    return this.#read((await this.#options.documents.getVersion(this.#options.kind, version)).json);
  }

  /** @throws CONFIG_INVALID, and what the store throws */
  async propose(document: unknown, by: string): Promise<DocumentVersion> {
    const { check, documents, kind } = this.#options;
    return documents.add(kind, await check(document), by);
  }

  /**
   * @param insteadOf which was active when somebody decided it
   * @throws CONFIG_INVALID when it does not fit this node any more, CONFIG_CHANGED_MEANWHILE, and what the store throws
   */
  async activate(version: number, by: string, insteadOf?: number): Promise<DocumentVersion> {
    const { documents, kind } = this.#options;
    await this.read(version);
    return this.#reach(await documents.activate(kind, version, by, insteadOf));
  }

  /**
   * To the version that was active before.
   * @param insteadOf as for `activate`
   * @throws STORE_NO_SUCH_DOCUMENT, CONFIG_CHANGED_MEANWHILE, and what the store throws
   */
  async rollBack(by: string, insteadOf?: number): Promise<DocumentVersion> {
    const { documents, kind } = this.#options;
    return this.#reach(await documents.rollBack(kind, by, insteadOf));
  }

  async #reach(activated: DocumentVersion): Promise<DocumentVersion> {
    if (!activated.isActive) throw configErrors.CONFIG_CHANGED_MEANWHILE({ what: this.#options.kind });
    await this.accepted.reach(activated.version);
    return activated;
  }

  /** What this release has sealed need not be checked by the slow library again. @throws CONFIG_INVALID */
  async #read(json: string): Promise<T> {
    const { kind, check, checkFit } = this.#options;
    const { document, isSealed } = openSealed(kind, JSON.parse(json));
    if (!isSealed) return openSealed(kind, JSON.parse(await check(document))).document as T;
    const checked = deepFreeze(document as T);
    checkFit(checked);
    return checked;
  }
}
