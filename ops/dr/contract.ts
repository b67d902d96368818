/** The methods that promotion and failback add to the panel's local socket. */
import { method } from '#cluster/base/contract.js';
import { array, oneOf, optional, text } from '#cluster/base/params.js';

export type DrAction = 'promote' | 'promoteOverride' | 'failback' | 'fullSite';

export const DR_CONTRACT = {
  /**
   * Checks the preconditions and starts the operation. Only on the DR node.
   * `actor` is the approver's account, if another node's panel has taken the approval.
   */
  startDrOperation: method({
    action: oneOf<DrAction>('promote', 'promoteOverride', 'failback', 'fullSite'),
    participants: array(text(200)),
    actor: optional(text(200)),
  }).returns<{ readonly operationId: string }>(),
};

export type DrContract = typeof DR_CONTRACT;
