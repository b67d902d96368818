/** Settings shared by the services of a node. Pure. */
import { dataKeyFile, sealKeyFile, storeLogin, type StoreUser } from '../paths/store-files.js';
import type { NodeConfig } from '../schema/node.js';
import type { Command, ServiceSpec } from './service-spec.js';

/**
 * OOM scores. A drill is killed first, then the public listener and speech recognition, then the panel because users can do without it briefly, and then the store because calls never
 * wait for a durable write. keepalived is last, because nothing else can move addresses in time.
 */
export const OUT_OF_MEMORY = {
  keepalived: -900,
  media: -800,
  liveState: -800,
  sipEngine: -800,
  calls: -750,
  node: -700,
  recorder: -500,
  store: -300,
  business: 100,
  panel: 200,
  speech: 500,
  public: 600,
  shadow: 800,
};

/**
 * Nice values for processes without a real-time priority (realtime.ts). Processes that answer short requests for
 * waiting calls, or that move addresses, come first; then call handling, the recorder and the store, and finally the panel and the business process. Measured at
 * 50 calls a second on two cores: rtpengine, which waits for Redis on every call change, responded in 50 to 150 ms at
 * default priority and in 10 to 50 ms with these values.
 */
export const NICENESS = {
  relay: -15,
  liveState: -15,
  node: -15,
  mixer: -15,
  calls: -10,
  /** Above the store, whose work can wait. Audio cannot. */
  recorder: -9,
  store: -5,
  /** As the panel's, because screen pops, HL7 and chats must not wait for its lists. */
  business: 0,
  shadow: 5,
  public: 6,
} as const;

/**
 * A crashed service restarts locally after 100 ms, which costs less than moving an address (measured: 180 ms of audio).
 */
export const COMMON = {
  prepare: [],
  prepareAsService: [],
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

/**
 * The panel's user. It can use the other services' admin sockets, because their directories have its group (setgid).
 */
export const ADMIN_USER = 'wardline-admin';

export const NODE_USER = 'wardline-node';

/** A Wardline process that fails its own liveness check for this long is restarted. */
export const WATCHDOG_SECONDS = 10;

/**
 * Returns commands that make files readable by a group. Files are rendered for root only, and access is granted when
 * the service that reads them starts.
 */
export function grantRead(group: string, ...files: readonly string[]): Command[] {
  return [
    ['chown', `root:${group}`, ...files],
    ['chmod', '640', ...files],
  ];
}

/** Like `grantRead`, for files of the pki folder. A missing file must not block the start: the service reports it. */
export function grantSecrets(group: string, ...files: readonly string[]): Command {
  const script =
    'for file; do [ ! -e "$file" ] || { chown "root:$0" "$file" && chmod 640 "$file"; } || exit; done';
  return ['sh', '-c', script, group, ...files];
}

/** Lets a service read its cluster key, its password for the store and, if it has one, its data key. */
export function grantStoreLogin(node: NodeConfig, user: StoreUser, group: string): Command {
  const { key, password } = storeLogin(node, user);
  const dataKey =
    user === 'calls' || user === 'business' || user === 'admin' ? [dataKeyFile(node, user)] : [];
  return grantSecrets(group, key, password, ...dataKey, ...(user === 'admin' ? [sealKeyFile(node)] : []));
}

/**
 * A larger young generation for objects that live only while one message is handled. At V8's initial 1 MiB it is
 * collected dozens of times a second, and surviving objects are promoted to the old generation, which needs longer
 * pauses.
 */
const YOUNG_GENERATION = ['--min-semi-space-size=16', '--max-semi-space-size=16'];

/**
 * By default V8 compiles and collects garbage in four more threads, which share the main thread's priority and compete
 * for its core.
 */
export const ONE_HELPER_THREAD = '--v8-pool-size=1';

/** Node flags for processes that handle messages continuously. */
export const NODE_FLAGS = [...YOUNG_GENERATION, ONE_HELPER_THREAD];

/**
 * For the largest programs. glibc never returns the memory that V8 used to parse them (measured: 40 MiB in the panel), and
 * jemalloc does. Debian installs it with Redis.
 */
export const RETURNS_FREE_MEMORY = {
  LD_PRELOAD: 'libjemalloc.so.2',
  MALLOC_CONF: 'narenas:1,thp:never',
} as const;

/**
 * Returns the command for a Wardline program. Each is bundled (rolldown.config.mjs), which halves its
 * start time.
 */
export function ourProgram(
  node: NodeConfig,
  name:
    | 'admin'
    | 'business'
    | 'calls'
    | 'host'
    | 'mixer'
    | 'node'
    | 'public'
    | 'recorder'
    | 'shadow'
    | 'sip-engine'
    | 'speech'
    | 'vault',
  flags: readonly string[] = NODE_FLAGS,
): Command {
  return [node.paths.node, ...flags, `${node.paths.wardline}/artefacts/programs/${name}.js`];
}

/** Like `ourProgram`, with the site and node configs that most processes need. */
export function ourCommand(
  node: NodeConfig,
  name: Parameters<typeof ourProgram>[1],
  flags?: readonly string[],
): Command {
  const { config } = node.paths;
  return [...ourProgram(node, name, flags), '--site', `${config}/site.json`, '--node', `${config}/node.json`];
}
