/** All dialogs on this node, indexed by Call-ID and tags and by the ID that applications use. */
import type { SipMessage } from '../message/sip-message.js';
import type { Dialog, DialogKind } from './dialog.js';

function networkKey(callId: string, localTag: string, remoteTag: string): string {
  return `${callId}\n${localTag}\n${remoteTag}`;
}

export class DialogTable {
  readonly #byNetwork = new Map<string, Dialog>();
  /** Forked dialogs share an ID, which refers to the most recently added one that still exists. */
  readonly #byId = new Map<string, readonly Dialog[]>();
  readonly #sizes = { INVITE: 0, SUBSCRIBE: 0 };

  /** Returns the number of INVITE or SUBSCRIBE dialogs. */
  sizeOf(kind: DialogKind): number {
    return this.#sizes[kind];
  }

  [Symbol.iterator](): IterableIterator<Dialog> {
    return this.#byNetwork.values();
  }

  add(dialog: Dialog): void {
    const key = networkKey(dialog.callId, dialog.localTag, dialog.remoteTag);
    if (!this.#byNetwork.has(key)) this.#sizes[dialog.kind] += 1;
    this.#byNetwork.set(key, dialog);
    this.#byId.set(dialog.id, [...this.#othersOf(dialog), dialog]);
  }

  remove(dialog: Dialog): void {
    const isGone = this.#byNetwork.delete(networkKey(dialog.callId, dialog.localTag, dialog.remoteTag));
    if (isGone) this.#sizes[dialog.kind] -= 1;
    const others = this.#othersOf(dialog);
    if (others.length === 0) this.#byId.delete(dialog.id);
    else this.#byId.set(dialog.id, others);
  }

  findById(id: string): Dialog | undefined {
    return this.#byId.get(id)?.at(-1);
  }

  find(callId: string, localTag: string, remoteTag: string): Dialog | undefined {
    return this.#byNetwork.get(networkKey(callId, localTag, remoteTag));
  }

  /** Finds the dialog of an incoming request, where the local tag is in To. */
  findOfRequest(request: SipMessage): Dialog | undefined {
    const localTag = request.to.tag;
    if (localTag === undefined) return undefined;
    return this.find(request.callId, localTag, request.from.tag ?? '');
  }

  /** Finds the dialog of an incoming response, where the local tag is in From. */
  findOfResponse(response: SipMessage): Dialog | undefined {
    return this.find(response.callId, response.from.tag ?? '', response.to.tag ?? '');
  }

  countByKind(): Readonly<Record<'uas' | 'uac', number>> {
    const counts = { uas: 0, uac: 0 };
    for (const dialog of this.#byNetwork.values()) counts[dialog.role] += 1;
    return counts;
  }

  #othersOf(dialog: Dialog): readonly Dialog[] {
    return this.#byId.get(dialog.id)?.filter((one) => one !== dialog) ?? [];
  }
}
