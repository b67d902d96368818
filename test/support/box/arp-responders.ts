/** Uses ARP to detect two nodes that hold the same address. */
import type { Box } from '#ops/tooling/lab/box.js';

/** Returns the number of network interfaces that answer an ARP broadcast for the address from the phones' namespace. */
export async function countArpResponders(box: Box, address: string): Promise<number> {
  // Sends two requests one second apart. arping exits with 0 if both are answered in time.
  const args = ['arping', '-b', '-c', '2', '-w', '3', '-I', 'eth0', address];
  const output = await box.runIn('phones', args);
  return new Set([...output.matchAll(/\[([0-9A-F:]{17})\]/g)].map((match) => match[1])).size;
}
