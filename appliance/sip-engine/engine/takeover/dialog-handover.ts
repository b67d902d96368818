/**
 * Moves one dialog to another service address on this node or the partner, so that a consulted party can join a call
 * that belongs to that address. The peer learns of the move from the next request with a Contact, which is a target
 * refresh (RFC 3261 12.2). Until then its requests arrive at the old address.
 */
import { resumeDialog, type Dialog } from '../../dialog/dialog.js';
import { parseDialogSnapshot, writeDialogSnapshot } from '../../dialog/dialog-snapshot.js';
import { parseNameAddress } from '../../message/name-address.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { parseSipUri } from '../../message/sip-uri.js';
import { seenFrom } from '../../transport/sip-flow.js';
import type { DialogKeeper } from '../dialogs/dialog-keeper.js';
import type { EngineApplication, EngineContext } from '../engine-context.js';
import { contactUri, HOME_PARAM } from '../local-identity.js';

export class DialogHandover {
  readonly #context: EngineContext;
  readonly #keeper: DialogKeeper;

  constructor(context: EngineContext, keeper: DialogKeeper) {
    this.#context = context;
    this.#keeper = keeper;
  }

  /** @returns The record to pass to `take`, or undefined if the dialog is not yet acknowledged or has ended. */
  read(dialog: Dialog): string | undefined {
    if (dialog.state !== 'confirmed') return undefined;
    return writeDialogSnapshot(dialog, this.#context.publisher.generationOf(dialog.addressId), undefined);
  }

  /**
   * Installs a dialog under the given service address.
   * @param record The result of `read` on this node or the partner.
   * @returns The dialog, or undefined if this engine has no such address.
   * @throws TypeError or SyntaxError if the record is invalid.
   */
  take(record: string, addressId: string, application: EngineApplication): Dialog | undefined {
    const { dialog: fields } = parseDialogSnapshot(record);
    const { dialogs, identities, publisher } = this.#context;
    const { callId, localTag, remoteTag, flow } = fields;
    const address = identities.findListen(addressId, flow.protocol);
    if (address === undefined) return undefined;
    const known = dialogs.find(callId, localTag, remoteTag);
    if (known !== undefined) publisher.removeDialog(known);
    const dialog = known ?? resumeDialog(fields);
    dialog.addressId = addressId;
    dialog.flow = { ...seenFrom(dialog.flow, address.address), localPort: address.port };
    dialog.pending.route = undefined;
    const shown = ignoringSyntax(() => parseSipUri(parseNameAddress(dialog.localContact, 'Contact').uri));
    const { scheme = 'sip', user } = shown ?? {};
    const home = identities.findLineAddress(dialog.flow) === undefined ? '' : `;${HOME_PARAM}=${addressId}`;
    dialog.localContact = `<${contactUri(identities.of(dialog.flow), `${scheme}:`, user)}${home}>`;
    if (known === undefined) {
      this.#keeper.add(dialog, application);
      this.#keeper.setSessionTimer(dialog, dialog.sessionTimer);
    }
    this.#keeper.bind(dialog, application);
    this.#keeper.publish(dialog);
    return dialog;
  }
}
