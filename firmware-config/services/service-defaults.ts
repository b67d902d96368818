/** What the services of a node have in common. Pure. */
import type { NodeDocument } from '../schema/node.js';
import type { Command, ServiceSpec } from './service-spec.js';

/**
 * The order in which processes are given up when memory runs out: people can do without the panel for a while, calls
 * wait for no durable write, and nothing replaces the process that moves addresses in time.
 */
export const OUT_OF_MEMORY = {
  keepalived: -900,
  media: -800,
  liveState: -800,
  sipEngine: -800,
  calls: -750,
  node: -700,
  store: -300,
  panel: 200,
};

/**
 * The order in which processes get a busy core, behind those with a real-time priority (realtime.ts): first those that answer
 * short questions for which a call waits, and who moves addresses in time; then calls, then the store, and pages last.
 * Measured with 50 calls a second on two cores: rtpengine, which waits for Redis at each change of a call, answered in 50 to 150 ms
 * when both had to wait for a core like anybody else, and in 10 to 50 ms since.
 */
export const NICENESS = { relay: -15, liveState: -15, node: -15, calls: -10, store: -5 } as const;

/** A crash is healed in place after 100 ms: cheaper than moving an address (measured: 180 ms of audio). */
export const COMMON = {
  prepare: [],
  cleanUp: [],
  moreGroups: [],
  capabilities: [],
  needs: [],
  niceness: 0,
  outOfMemoryScore: 0,
  environment: {},
  restartDelayMs: 100,
  restartsMax: 10,
  restartsWindowSeconds: 30,
  stopSignal: 'SIGTERM',
  stopTimeoutSeconds: 5,
  after: [],
  directories: [],
  writablePaths: [],
} as const satisfies Partial<ServiceSpec>;

/** The panel, which may use the admin sockets of the others: their folders have its group (set-group-id). */
export const ADMIN_USER = 'wardline-admin';

/** A process of ours that does not answer its own question for so long is restarted. */
export const WATCHDOG_SECONDS = 10;

/** Files are rendered for root alone; group and mode are put right by whoever starts what reads them. */
export function giveTo(group: string, ...files: readonly string[]): Command[] {
  return [
    ['chown', `root:${group}`, ...files],
    ['chmod', '640', ...files],
  ];
}

/**
 * Room for what lives only as long as one message is served. From the 1 MiB that V8 begins with it is emptied dozens of times a
 * second, and what was not finished by then is carried on, at last into the heap that only a longer pause cleans.
 */
const YOUNG_GENERATION = ['--min-semi-space-size=16', '--max-semi-space-size=16'];

/** V8 compiles and collects in four more threads, which have the priority of the one that serves calls, and take its core. */
const ONE_HELPER_THREAD = '--v8-pool-size=1';

/** For Node, of a program that answers messages all the time. */
export const NODE_FLAGS = [...YOUNG_GENERATION, ONE_HELPER_THREAD];

/** A program of ours, with everything it imports in one file (rolldown.config.mjs): it starts in half the time. */
export function ourProgram(node: NodeDocument, name: 'admin' | 'calls' | 'node' | 'sip-engine'): Command {
  return [node.paths.node, ...NODE_FLAGS, `${node.paths.wardline}/artefacts/programs/${name}.js`];
}

/** With the two documents that most of our processes are started with. */
export function ourCommand(node: NodeDocument, name: Parameters<typeof ourProgram>[1]): Command {
  const { config } = node.paths;
  return [...ourProgram(node, name), '--site', `${config}/site.json`, '--node', `${config}/node.json`];
}
