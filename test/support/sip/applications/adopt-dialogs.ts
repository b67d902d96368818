/** Lets a test application adopt the dialogs of a crashed one, in the same way as call control. */
import {
  adoptDialogs as adopt,
  storePayload as store,
} from '#appliance/call-control/signalling/adopted-dialog.js';
import type { SrfApi as OurApi } from '#appliance/call-control/signalling/srf-types.js';
import type { SrfApi, SrfDialog } from './srf-objects.js';

/** Marks a dialog as adoptable, so that its in-dialog requests wait for the adoption. */
export async function storePayload(srf: SrfApi, dialogId: string, text: string): Promise<void> {
  await store(srf as unknown as OurApi, dialogId, text);
}

/**
 * Adopts every ownerless dialog with this tag.
 * @throws The engine's error if it rejects the request.
 */
export async function adoptDialogs(srf: SrfApi, tag: string): Promise<SrfDialog[]> {
  const adopted: SrfDialog[] = [];
  await adopt(
    srf as unknown as OurApi,
    tag,
    { homeNodeIds: [], kind: 'INVITE' },
    () => false,
    ({ dialog }) => {
      adopted.push(dialog as unknown as SrfDialog);
    },
  );
  return adopted;
}
