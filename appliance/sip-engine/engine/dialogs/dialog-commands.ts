/** Executes the dialog commands that Wardline adds to the drachtio protocol. */
import type { DialogCommand, ListDialogsCommand } from '../../control/control-command.js';
import type { ControlReply } from '../../control/control-framing.js';
import {
  writeAdopted,
  writeDialogList,
  writeNok,
  writeOk,
  type AnswerIds,
} from '../../control/control-reply.js';
import { CONTROL_TEXTS } from '../../control/control-texts.js';
import type { Dialog } from '../../dialog/dialog.js';
import { describeForAdoption } from '../takeover/adoption.js';
import type { ClientRequests } from '../uac/client-requests.js';
import { DialogHandover } from '../takeover/dialog-handover.js';
import type { DialogKeeper } from './dialog-keeper.js';
import type { EngineApplication, EngineContext } from '../engine-context.js';
import type { ServerRequests } from '../uas/server-requests.js';

export interface DialogCommandsParts {
  readonly context: EngineContext;
  readonly keeper: DialogKeeper;
  readonly servers: ServerRequests;
  readonly clients: ClientRequests;
}

type SingleDialogCommand = Exclude<DialogCommand, { readonly type: 'dialogs' | 'take' }>;

export class DialogCommands {
  readonly #parts: DialogCommandsParts;
  readonly #handover: DialogHandover;

  constructor(parts: DialogCommandsParts) {
    this.#parts = parts;
    this.#handover = new DialogHandover(parts.context, parts.keeper);
  }

  run(application: EngineApplication, command: DialogCommand): void {
    const { context, servers } = this.#parts;
    const ids = { messageId: application.newMessageId(), requestId: command.id };
    if (command.type === 'dialogs') {
      application.send(writeDialogList(ids, this.#findOrphans(command)));
      return;
    }
    if (command.type === 'take') {
      application.send(this.#take(application, ids, command.record, command.addressId));
      return;
    }
    const dialog = context.dialogs.findById(command.dialogId);
    if (dialog === undefined) {
      application.send(writeNok(ids, CONTROL_TEXTS.unknownDialogToAdopt));
      return;
    }
    application.send(this.#runIn(dialog, application, ids, command));
    if (command.type === 'adopt') servers.onAdopted(dialog);
  }

  /**
   * Excludes dialogs whose service address has moved. They continue on the partner, and an application that adopted
   * them here would end them.
   */
  #findOrphans({ tag, homeNodeIds, kind }: ListDialogsCommand): readonly string[] {
    const { router, dialogs, identities } = this.#parts.context;
    return router.orphansOf(tag).filter((id) => {
      const dialog = dialogs.findById(id);
      if (dialog === undefined || !identities.holdsAddressId(dialog.addressId)) return false;
      if (kind !== '' && kind !== dialog.kind) return false;
      return homeNodeIds.length === 0 || homeNodeIds.includes(dialog.addressId);
    });
  }

  #runIn(
    dialog: Dialog,
    application: EngineApplication,
    ids: AnswerIds,
    command: SingleDialogCommand,
  ): ControlReply {
    const { keeper, clients } = this.#parts;
    switch (command.type) {
      case 'payload':
        dialog.payload = command.body;
        keeper.publish(dialog);
        return writeOk(ids);
      case 'adopt':
        keeper.bind(dialog, application);
        clients.adoptPending(dialog, application);
        keeper.publish(dialog);
        return writeAdopted(ids, describeForAdoption(dialog));
      case 'read': {
        const record = this.#handover.read(dialog);
        return record === undefined
          ? writeNok(ids, 'the dialog is not confirmed')
          : writeAdopted(ids, JSON.parse(record));
      }
      case 'keep':
        keeper.keep(dialog);
        return writeOk(ids);
      case 'forget':
        keeper.end(dialog);
        return writeOk(ids);
    }
  }

  #take(application: EngineApplication, ids: AnswerIds, record: string, addressId: string): ControlReply {
    try {
      const dialog = this.#handover.take(record, addressId, application);
      return dialog === undefined
        ? writeNok(ids, `there is no service address ${addressId.slice(0, 40)} for the dialog`)
        : writeAdopted(ids, describeForAdoption(dialog));
    } catch (error) {
      return writeNok(ids, error instanceof Error ? error.message : 'cannot parse the dialog record');
    }
  }
}
