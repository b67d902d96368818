/** Documents that people change while the site runs (routing rules), in all their versions, one of each kind active. */

export interface DocumentVersion {
  readonly kind: string;
  /** 1, 2, 3 ... within its kind. */
  readonly version: number;
  /** Of `json`, in hexadecimal. */
  readonly sha256: string;
  readonly createdBy: string;
  readonly createdWallMs: number;
  readonly isActive: boolean;
  readonly activatedBy: string | null;
  /** The last time. */
  readonly activatedWallMs: number | null;
  /** Somebody went back from it, and nobody has activated it since: nobody comes back to it by going back. */
  readonly isRolledBack: boolean;
}

export interface StoredDocument extends DocumentVersion {
  readonly json: string;
}

/** Each throws STORE_AWAY, STORE_NO_LEADER, STORE_NO_TABLES or STORE_REFUSED; after the first three the same may be asked again. */
export interface ConfigurationDocumentsPort {
  /**
   * A new version, not active yet; the same text again is the version that it was. Whether it is right was checked before.
   */
  add(kind: string, json: string, createdBy: string): Promise<DocumentVersion>;
  /** The first version, which is active at once; nothing happens when there is any already. */
  addFirst(kind: string, json: string, createdBy: string): Promise<void>;
  /**
   * @param insteadOf what is active as far as somebody knows, 0 for none: when another one is, nothing happens, and the
   * answer is not active. Undefined: whatever is active
   * @throws STORE_NO_SUCH_DOCUMENT
   */
  activate(kind: string, version: number, activatedBy: string, insteadOf?: number): Promise<DocumentVersion>;
  /**
   * Makes a new version out of the active one and activates it; when somebody else was quicker, out of his. For documents
   * that people change piece by piece: the last versions are kept, not all.
   * @param change of the text that is active, undefined for none; called again when it has to be. What it throws is thrown
   * @throws STORE_CONTENDED
   */
  change(
    kind: string,
    change: (json: string | undefined) => string | Promise<string>,
    changedBy: string,
  ): Promise<DocumentVersion>;
  /**
   * Activates the version that was active before this one, and was not itself gone back from.
   * @param insteadOf as for `activate`
   * @throws STORE_NO_SUCH_DOCUMENT when there was none
   */
  rollBack(kind: string, activatedBy: string, insteadOf?: number): Promise<DocumentVersion>;
  /**
   * This node's own copy, there without a leader. It may be days old: a store that has just started gives back its last
   * snapshot until it has a leader.
   */
  findActive(kind: string): Promise<StoredDocument | undefined>;
  /** Proven to be current; not there without a leader. */
  findActiveAtLeader(kind: string): Promise<StoredDocument | undefined>;
  /** As the leader has it, or else this node's own copy; the list as well. @throws STORE_NO_SUCH_DOCUMENT */
  getVersion(kind: string, version: number): Promise<StoredDocument>;
  /** The latest first. */
  list(kind: string): Promise<readonly DocumentVersion[]>;
}
