/**
 * rqlited's launcher runs this before a start if the snapshots need a look (docs/adr/0161). It prints the line that
 * cluster/dr/member-files.ts reads.
 *
 *     node dist/cluster/store/snapshots/repair-main.js RAFT_DIRECTORY KEPT_FOLDER RAFT_ID RAFT_ADDRESS [CONFIRMED_SNAPSHOT]
 */
import { RealClock } from '../../base/clock.js';
import { describeErrorChain } from '../../base/errors.js';
import { repairSnapshots } from './repair-snapshots.js';

const say = (line: string): void => void process.stderr.write(`${line}\n`);

async function main(): Promise<void> {
  const [folder = '', keptFolder = '', ID = '', Address = '', confirmedId] = process.argv.slice(2);
  const nowWallMs = Math.floor(new RealClock().wallMs());
  const self = { Suffrage: 0, ID, Address };
  const report = await repairSnapshots({ folder, keptFolder, self, confirmedId, nowWallMs, say });
  if (report === undefined) return;
  const detail = report.state === 'repaired' ? String(report.wallMs) : report.snapshotId;
  process.stdout.write(`${report.state} ${detail}\n`);
}

main().catch((error: unknown) => {
  say(`cannot examine the snapshots: ${describeErrorChain(error)}`);
  process.exit(1);
});
