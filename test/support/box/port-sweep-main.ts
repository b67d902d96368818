/**
 * Plays an eavesdropper: sends an RTP packet to every media port of the given addresses, and prints the number of
 * packets that come back. Arguments: source address, target addresses.
 */
import { sweep } from '../port-sweep.js';

const [source = '', ...targets] = process.argv.slice(2);
const ports = Array.from({ length: 10_000 }, (_, index) => 30_000 + index);
process.stdout.write(String(await sweep(source, targets, ports, 1)));
