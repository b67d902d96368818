/**
 * Routes new requests to applications and tracks which application owns each transaction and dialog. Performs no I/O.
 *
 * Invariant: a dialog outlives its application. drachtio-server responds 481 for every dialog whose connection has
 * closed. Here the dialog becomes an orphan, and its next message assigns it to a connection with the same tags (the
 * restarted application, or another instance on this node).
 */

/** The router's view of an application connection. */
export interface Application {
  readonly id: string;
  readonly tags: readonly string[];
  hasRoute(verb: string): boolean;
}

/** Selects an application for a new request: it must have a route for the verb and, if a tag is given, that tag. */
export interface RouteCriteria {
  /** The SIP method in lower case, or a CDR event. */
  readonly verb: string;
  readonly tag?: string;
}

/** Returns the SIP status to send when no application can take a request. */
export function noApplicationStatus(wanted: RouteCriteria): 480 | 503 {
  return wanted.tag === undefined ? 503 : 480;
}

export interface ApplicationLoss {
  /** Unanswered requests. Pass each to `findSuccessor`, now and whenever a route is added. */
  readonly pendingRequests: readonly string[];
  /** Transactions that are partly answered or cannot be redelivered. The router has removed them. */
  readonly lostTransactions: readonly string[];
  /** Dialogs that continue without an owner; see `findDialogOwner`. */
  readonly orphanedDialogs: readonly string[];
}

interface Slot<A> {
  readonly application: A;
  /**
   * Connection sequence number. The round robin uses it so that connects and disconnects do not cause an application to
   * be skipped.
   */
  readonly number: number;
}

interface Transaction {
  /** Undefined while the transaction waits for a successor. */
  ownerId: string | undefined;
  /** Set while the request can still be redelivered to another application. */
  wanted: RouteCriteria | undefined;
}

interface DialogOwner {
  /** Undefined for an orphaned dialog. */
  ownerId: string | undefined;
  /** The owner only received a message because the dialog was orphaned, and may not know the dialog. */
  isStandIn?: boolean;
  tags: readonly string[];
}

export class ApplicationRouter<A extends Application> {
  readonly #slots = new Map<string, Slot<A>>();
  readonly #transactions = new Map<string, Transaction>();
  readonly #dialogs = new Map<string, DialogOwner>();
  /** Sequence number of the application selected last, per kind of request. */
  readonly #lastTurns = new Map<string, number>();
  #slotCount = 0;

  get applications(): readonly A[] {
    return [...this.#slots.values()].map(({ application }) => application);
  }

  /** Adds an authenticated application. */
  add(application: A): void {
    this.#slotCount += 1;
    this.#slots.set(application.id, { application, number: this.#slotCount });
  }

  /** Removes an application whose connection has closed. Idempotent. */
  remove(application: A): ApplicationLoss {
    this.#slots.delete(application.id);
    const transactions = [...this.#transactions].filter(([, { ownerId }]) => ownerId === application.id);
    const orphans = [...this.#dialogs].filter(([, { ownerId }]) => ownerId === application.id);
    for (const [, dialog] of orphans) dialog.ownerId = undefined;
    for (const [id, transaction] of transactions) {
      if (transaction.wanted === undefined) this.#transactions.delete(id);
      else transaction.ownerId = undefined;
    }
    const idsOf = (isPending: boolean): string[] =>
      transactions.filter(([, { wanted }]) => (wanted !== undefined) === isPending).map(([id]) => id);
    return {
      pendingRequests: idsOf(true),
      lostTransactions: idsOf(false),
      orphanedDialogs: orphans.map(([id]) => id),
    };
  }

  /** Selects the next matching application and advances the round robin. */
  findApplication(wanted: RouteCriteria): A | undefined {
    const { verb, tag } = wanted;
    return this.#takeTurn(
      tag === undefined ? verb : `${verb}|${tag}`,
      (one) => one.hasRoute(verb) && (tag === undefined || one.tags.includes(tag)),
    );
  }

  /**
   * Assigns a transaction to `owner` until `closeTransaction`.
   * @param owner Undefined if the transaction starts out waiting for a successor.
   * @param pending Set for an unanswered request, usually an INVITE, that may be redelivered to another application.
   */
  openTransaction(transactionId: string, owner: A | undefined, pending?: RouteCriteria): void {
    this.#transactions.set(transactionId, { ownerId: owner?.id, wanted: pending });
  }

  /** Records that the application sent a final response, so the request is no longer redelivered. */
  settleTransaction(transactionId: string): void {
    const transaction = this.#transactions.get(transactionId);
    if (transaction === undefined) return;
    if (transaction.ownerId === undefined) this.#transactions.delete(transactionId);
    else transaction.wanted = undefined;
  }

  closeTransaction(transactionId: string): void {
    this.#transactions.delete(transactionId);
  }

  findTransactionOwner(transactionId: string): A | undefined {
    return this.#applicationOf(this.#transactions.get(transactionId)?.ownerId);
  }

  /**
   * Assigns a pending request without an owner to the next matching application.
   * @returns The new owner, or undefined if there is none yet.
   */
  findSuccessor(transactionId: string): A | undefined {
    const transaction = this.#transactions.get(transactionId);
    if (transaction?.wanted === undefined || transaction.ownerId !== undefined) return undefined;
    const successor = this.findApplication(transaction.wanted);
    transaction.ownerId = successor?.id;
    return successor;
  }

  /**
   * Releases a pending INVITE from its application.
   * @returns false if the request cannot be redelivered.
   */
  freeTransaction(transactionId: string): boolean {
    const transaction = this.#transactions.get(transactionId);
    if (transaction?.wanted === undefined) return false;
    transaction.ownerId = undefined;
    return true;
  }

  /** Pending requests without an application, in arrival order. */
  get waitingRequests(): readonly string[] {
    return [...this.#transactions].filter(([, { ownerId }]) => ownerId === undefined).map(([id]) => id);
  }

  /** Assigns a dialog to the application that created it or is known to handle it. */
  bindDialog(dialogId: string, owner: A): void {
    this.#dialogs.set(dialogId, { ownerId: owner.id, tags: owner.tags });
  }

  /** Adds a dialog restored from the partner or the store as an orphan, with the tags of its former application. */
  restoreDialog(dialogId: string, tags: readonly string[]): void {
    this.#dialogs.set(dialogId, { ownerId: undefined, tags });
  }

  releaseDialog(dialogId: string): void {
    this.#dialogs.delete(dialogId);
  }

  /**
   * Assigns a dialog to the requesting application, even if its current owner is still connected. As with
   * drachtio-server, any authenticated application may act on any dialog; only the applications know which of them
   * handles a call.
   * @returns false if the dialog is unknown.
   */
  adoptDialog(dialogId: string, application: A): boolean {
    if (!this.#dialogs.has(dialogId)) return false;
    this.bindDialog(dialogId, application);
    return true;
  }

  /**
   * Returns the application that receives the dialog's next message. An orphan is assigned to the next connection that
   * can stand in. If there is none, it stays an orphan and undefined is returned.
   */
  findDialogOwner(dialogId: string): A | undefined {
    const dialog = this.#dialogs.get(dialogId);
    if (dialog === undefined) return undefined;
    const owner = this.#applicationOf(dialog.ownerId);
    if (owner !== undefined) return owner;
    const successor = this.#takeTurn(`dialog|${dialog.tags.join(',')}`, (one) =>
      canStandIn(one, dialog.tags),
    );
    dialog.ownerId = successor?.id;
    dialog.isStandIn = true;
    return successor;
  }

  /** Checks whether a connected application created the dialog, adopted it or has sent a message in it. */
  isHandled(dialogId: string): boolean {
    const dialog = this.#dialogs.get(dialogId);
    return dialog?.isStandIn !== true && this.#applicationOf(dialog?.ownerId) !== undefined;
  }

  /** Returns the tags for a dialog's snapshot, or undefined if the dialog is unknown. */
  findDialogTags(dialogId: string): readonly string[] | undefined {
    return this.#dialogs.get(dialogId)?.tags;
  }

  /**
   * Lists the dialogs that no application has adopted or is using.
   * @param tag Empty selects the dialogs of untagged applications.
   */
  orphansOf(tag: string): readonly string[] {
    const isTheirs = (tags: readonly string[]): boolean =>
      tag === '' ? tags.length === 0 : tags.includes(tag);
    return [...this.#dialogs]
      .filter(
        ([, { ownerId, isStandIn, tags }]) => (ownerId === undefined || isStandIn === true) && isTheirs(tags),
      )
      .map(([id]) => id);
  }

  #applicationOf(id: string | undefined): A | undefined {
    return id === undefined ? undefined : this.#slots.get(id)?.application;
  }

  /** Round robin: picks the first matching application after the one selected last, wrapping around at the end. */
  #takeTurn(kind: string, fits: (application: A) => boolean): A | undefined {
    const last = this.#lastTurns.get(kind) ?? 0;
    let first: Slot<A> | undefined;
    for (const slot of this.#slots.values()) {
      if (!fits(slot.application)) continue;
      first ??= slot;
      if (slot.number > last) return this.#noteTurn(kind, slot);
    }
    return first === undefined ? undefined : this.#noteTurn(kind, first);
  }

  #noteTurn(kind: string, slot: Slot<A>): A {
    this.#lastTurns.set(kind, slot.number);
    return slot.application;
  }
}

/** A stand-in must have all the dialog's tags. For an untagged dialog it must be untagged too and route INVITEs. */
function canStandIn(application: Application, tags: readonly string[]): boolean {
  if (tags.length === 0) return application.tags.length === 0 && application.hasRoute('invite');
  return tags.every((tag) => application.tags.includes(tag));
}
