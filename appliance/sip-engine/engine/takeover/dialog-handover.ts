/**
 * One dialog goes to another service address, of this node or of the partner: whoever was consulted comes into the call
 * that the address has. The other side hears of it with the next request that shows a Contact, which is a target refresh
 * (RFC 3261 12.2); until then its requests come to where the dialog was.
 */
import { resumeDialog, type Dialog } from '../../dialog/dialog.js';
import { parseDialogSnapshot, writeDialogSnapshot } from '../../dialog/dialog-snapshot.js';
import { parseNameAddress } from '../../message/name-address.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { parseSipUri } from '../../message/sip-uri.js';
import type { DialogKeeper } from '../dialogs/dialog-keeper.js';
import type { EngineApplication, EngineContext } from '../engine-context.js';
import { contactUri } from '../local-identity.js';

export class DialogHandover {
  readonly #context: EngineContext;
  readonly #keeper: DialogKeeper;

  constructor(context: EngineContext, keeper: DialogKeeper) {
    this.#context = context;
    this.#keeper = keeper;
  }

  /** @returns what `take` needs; undefined: nobody has acknowledged it yet, or it is over */
  read(dialog: Dialog): string | undefined {
    if (dialog.state !== 'confirmed') return undefined;
    return writeDialogSnapshot(dialog, this.#context.publisher.generationOf(dialog.addressId), undefined);
  }

  /**
   * @param record what `read` gave, here or at the partner
   * @returns undefined: there is no such address here
   * @throws TypeError or SyntaxError for what is no record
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
    dialog.flow = { ...dialog.flow, localAddress: address.address, localPort: address.port };
    dialog.underWay.route = undefined;
    const shown = ignoringSyntax(() => parseSipUri(parseNameAddress(dialog.localContact, 'Contact').uri));
    const { scheme = 'sip', user } = shown ?? {};
    dialog.localContact = `<${contactUri(identities.of(dialog.flow), `${scheme}:`, user)}>`;
    if (known === undefined) {
      this.#keeper.add(dialog, application);
      this.#keeper.setSessionTimer(dialog, dialog.sessionTimer);
    }
    this.#keeper.bind(dialog, application);
    this.#keeper.publish(dialog);
    return dialog;
  }
}
