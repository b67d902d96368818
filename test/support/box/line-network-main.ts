/** Sets up dedicated lines in the current network namespace, as a node service does, and prints the usable ones. */
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { LinePlans } from '#cluster/base/carrier-lines.js';
import type { Lan } from '#cluster/ownership/lines/line-rules.js';
import { LinuxLineNetwork } from '#cluster/ownership/lines/linux-line-network.js';

const { plans, before, lan, isHeld, isProbed } = JSON.parse(process.argv[2] ?? '') as {
  plans?: LinePlans;
  before?: LinePlans;
  lan: Lan;
  isHeld: boolean;
  isProbed: boolean;
};
const log = openLog({ name: 'test', level: 'silent' });
const network = new LinuxLineNetwork({ lan, clock: new RealClock(), log });
const usable = await network.configure(plans, before);
for (const line of plans?.lines ?? []) await network.setHeld(line, isHeld && usable.includes(line.address));
const silent: string[] = [];
for (const line of isProbed ? (plans?.lines ?? []) : [])
  if (!network.hasLink(line) || !(await network.isAnswered(line, line.neighbour))) silent.push(line.address);
process.stdout.write(usable.filter((address) => !silent.includes(address)).join());
