/**
 * Load generator that sends requests to a panel at a given rate over keep-alive connections. On exit it prints one JSON
 * line with the response times and the number of failures.
 *
 *     node panel-reader-main.js '{"url":"https://10.77.0.11:8443","cookie":"...","perSecond":200,"seconds":10}'
 */
import { Agent, get } from 'node:https';
import { RealClock } from '#cluster/base/clock.js';
import type { LoadOptions, LoadReport } from './panel-reader.js';

/** The requests that a page makes when it opens. */
const PATHS = ['/api/session', '/api/live', '/api/directory', '/api/settings'];
const CONNECTIONS = 40;

const clock = new RealClock();
const options = JSON.parse(process.argv[2] ?? '{}') as LoadOptions;
const agent = new Agent({ keepAlive: true, maxSockets: CONNECTIONS, rejectUnauthorized: false });
const answersMs: number[] = [];
let failed = 0;

function ask(path: string): Promise<void> {
  const startMs = clock.monotonicMs();
  return new Promise((resolve) => {
    const isOver = (isGood: boolean): void => {
      if (isGood) answersMs.push(clock.monotonicMs() - startMs);
      else failed += 1;
      resolve();
    };
    const request = get(
      `${options.url}${path}`,
      { agent, headers: { cookie: options.cookie } },
      (response) => {
        // Discard the body so that parsing it does not count towards the panel's response time.
        response.resume();
        response.on('end', () => {
          isOver(response.statusCode === 200);
        });
        response.on('error', () => {
          isOver(false);
        });
      },
    );
    request.on('error', () => {
      isOver(false);
    });
  });
}

const startMs = clock.monotonicMs();
const asked: Promise<void>[] = [];
while (asked.length < options.perSecond * options.seconds) {
  const due = ((clock.monotonicMs() - startMs) * options.perSecond) / 1000;
  while (asked.length < due) asked.push(ask(PATHS[asked.length % PATHS.length] ?? ''));
  await clock.sleep(2);
}
await Promise.all(asked);
agent.destroy();
process.stdout.write(`${JSON.stringify({ answersMs, failed } satisfies LoadReport)}\n`);
