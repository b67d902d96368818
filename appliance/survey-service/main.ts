/**
 * The survey web service that runs outside the hospital (docs/administrator/survey-service.md). It is not a service of a
 * node, and needs only Node.js and a data folder.
 *
 * Invariant: it never connects to a hospital, and stores nothing that identifies a patient.
 */
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { parseArgs } from 'node:util';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { every } from '#cluster/base/every.js';
import { openLog } from '#cluster/base/log.js';
import { HospitalFolder } from './hospital-folder.js';
import { createSurveyServer } from './survey-server.js';

const USAGE = `Usage:
  survey-service add-hospital <id> --data <folder>
  survey-service serve --data <folder> [--host 127.0.0.1] [--port 8443] [--cert <file> --key <file>]`;
const OPTIONS = {
  data: { type: 'string' },
  host: { type: 'string' },
  port: { type: 'string' },
  cert: { type: 'string' },
  key: { type: 'string' },
} as const;
const UPKEEP_INTERVAL_MS = 3_600_000;

async function serve(
  dataFolder: string,
  values: Partial<Record<keyof typeof OPTIONS, string>>,
): Promise<void> {
  const { host = '127.0.0.1', port = '8443', cert, key } = values;
  if ((cert === undefined) !== (key === undefined))
    throw new Error('Give both --cert and --key, or neither.');
  const tls =
    cert === undefined || key === undefined
      ? undefined
      : { cert: readFileSync(cert, 'utf8'), key: readFileSync(key, 'utf8') };
  const clock = new RealClock();
  const log = openLog({ name: 'survey-service', level: 'info' });
  const server = createSurveyServer({ dataFolder, tls, clock, log }).listen(Number(port), host);
  await once(server, 'listening');
  server.on('error', (error) => {
    log.warn({ err: error }, 'failed to accept a connection');
  });
  log.info({ port: (server.address() as AddressInfo).port }, 'survey service is ready');
  every(UPKEEP_INTERVAL_MS, { clock, startsNow: true }, async () => {
    for (const id of readdirSync(dataFolder))
      await HospitalFolder.find(dataFolder, id)
        ?.deleteExpired(clock.wallMs())
        .catch((error: unknown) => {
          log.warn({ err: error, hospital: id }, 'failed to delete expired links');
        });
  });
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  const [command, id] = positionals;
  const { data } = values;
  if (data !== undefined && command === 'serve') return serve(data, values);
  if (data === undefined || command !== 'add-hospital' || id === undefined) throw new Error(USAGE);
  const key = HospitalFolder.add(data, id);
  process.stdout.write(`Address: https://<this host>/${id}\nAccess key: ${key}\n`);
}

main().catch((error: unknown) => {
  process.stderr.write(`${describeErrorChain(error)}\n`);
  process.exit(1);
});
