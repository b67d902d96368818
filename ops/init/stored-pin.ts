/** Stores a vault's PIN on its host, so that the vault unlocks itself after a restart. */
import type { Clock } from '#cluster/base/clock.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';

/** @param folder The vault's data folder. */
export async function storePin(folder: string, pin: string, clock: Clock): Promise<void> {
  const script = 'umask 077 && cat > "$0/pin.new" && sync "$0/pin.new" && mv "$0/pin.new" "$0/pin"';
  await runAsOwner(folder, ['sh', '-c', script, folder], { clock, input: pin });
}
