/** Routes for the live site state and for node and address commands. */
import type { FastifyReply } from 'fastify';
import type { MethodName } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { panelErrors } from '#web-admin/errors.js';
import type { Session } from '#web-admin/auth/identity.js';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { isWallBoard, CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';
import type { Contracts, Service } from '#web-admin/site-state/commands-port.js';
import type { Directory } from '#appliance/business/base/directory.js';
import { EventStream, streamsMaxOf } from '#web-admin/http/event-stream.js';
import type { StreamView } from '#web-admin/site-state/model/page-link.js';
import { seatViewOf } from '#web-admin/site-state/model/seat-view.js';
import { jsonTextOf } from '#web-admin/site-state/json-text.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import type { RouteRegistry, RouteParts } from '#web-admin/http/route-registry.js';

/** A page that misses three heartbeats reconnects, possibly to another node. */
const HEARTBEAT_INTERVAL_MS = 1000;
/**
 * A stream is closed after this many undelivered heartbeats. The client is asleep or gone, and the kernel would keep
 * the connection for a quarter of an hour. A returning client opens a new stream.
 */
const MISSED_HEARTBEATS_MAX = 15;
/** The commands that another node's panel may send to this node. */
const PEER_COMMANDS: Readonly<Record<Service, ReadonlySet<string>>> = {
  calls: new Set<MethodName<Contracts['calls']>>([
    'waitForRing',
    'trigger',
    'escalate',
    'dismissKeywordAlert',
    'undoEmergency',
    'endCallback',
    'addGuest',
    'monitorCall',
    'removeGuest',
    'drain',
    'commandSeat',
    'controlPhone',
    'runTestCall',
    'testCalls',
    'selfTest',
    'drStatus',
    'routingDryRun',
    'awaitDevices',
    'mediaNetworks',
    'deviceStatus',
    'blockedAudio',
    'transcript',
    'testDevice',
    'testPhones',
    'resyncPhone',
  ]),
  admin: new Set<MethodName<Contracts['admin']>>([
    'abortHere',
    'nodeBackups',
    'copyBackups',
    'readNodeBackup',
    'startDrOperation',
    'panelInstance',
    'clusterCertificate',
    'readMarker',
  ]),
  host: new Set<MethodName<Contracts['host']>>([
    'setMediaNetworks',
    'hostStatus',
    'hostFacts',
    'inspectHost',
    'usageHistory',
    'readLog',
    'measureCapacity',
    'restartMachine',
    'services',
    'controlService',
  ]),
  business: new Set<MethodName<Contracts['business']>>(['status', 'testInterface', 'testInterfaces']),
  node: new Set<MethodName<Contracts['node']>>(['move', 'restart', 'confirm', 'drStatus']),
  shadow: new Set<MethodName<Contracts['shadow']>>(['runStep', 'removeInstance']),
};

const HEAD = {
  'content-type': 'text/event-stream; charset=utf-8',
  'cache-control': 'no-store',
  'x-accel-buffering': 'no',
  connection: 'keep-alive',
};

class Streams {
  readonly #parts: RouteParts;
  #count = 0;

  constructor(parts: RouteParts) {
    this.#parts = parts;
  }

  /** Streams snapshots until the client disconnects or the session ends. */
  serve(session: Session, reply: FastifyReply, isCompact: boolean, view: StreamView): FastifyReply {
    const { live, clock, identity } = this.#parts;
    const { raw } = reply;
    // The client disconnected during authentication, so no further `close` event will fire.
    if (raw.destroyed || raw.writableEnded) return reply.hijack();
    if (this.#count >= streamsMaxOf(live.directory.seats.length))
      throw panelErrors.PANEL_TOO_MANY_REQUESTS({ seconds: 10 });
    reply.hijack();
    raw.writeHead(200, { ...reply.getHeaders(), ...HEAD } as Record<string, string>);
    raw.write('retry: 1000\n\n');
    const stream = new EventStream(raw, isCompact, view);
    const send = (snapshot: SiteSnapshot): void => {
      // The account's roles may have changed since the stream was opened.
      const account = identity.options.cache.findAccount(session.account.accountId);
      if (account === undefined) return;
      const visible = live.snapshotOf(account, snapshot);
      stream.send(
        view === 'site' ? visible : seatViewOf(visible, findAgent(live.directory, account.name)?.id),
      );
    };
    this.#count += 1;
    const stopListening = live.onChange(send);
    send(live.siteSnapshot());
    raw.on('drain', () => {
      if (!raw.writableEnded) stream.drained();
    });
    const closed = new AbortController();
    // The heartbeats of all streams fall into step, and so wake the process once.
    every(HEARTBEAT_INTERVAL_MS, { clock, signal: closed.signal }, () => {
      if (raw.writableEnded || stream.missedHeartbeats > MISSED_HEARTBEATS_MAX) {
        raw.destroy();
        return;
      }
      if (this.#isOver(session)) {
        stopListening();
        raw.end('event: over\ndata: 0\n\n');
      } else stream.heartbeat(clock.wallMs());
    });
    raw.on('close', () => {
      closed.abort();
      stopListening();
      this.#count -= 1;
    });
    raw.on('error', () => raw.destroy());
    return reply;
  }

  /**
   * A stream makes no further requests, so its session is rechecked here. When the token expires, the page reopens the
   * stream with a renewed one.
   */
  #isOver({ claims }: Session): boolean {
    const { identity, clock } = this.#parts;
    return identity.isEnded(claims) || clock.wallMs() > claims.expiresWallMs;
  }
}

/** Hides seats, agents, account names and trunks from wall boards, which passers-by can see. */
function directoryFor({ account }: Session, directory: Directory): Directory {
  return isWallBoard(account.roles) ? { ...directory, seats: [], agents: [], trunks: [] } : directory;
}

function addLive(routes: RouteRegistry, parts: RouteParts): void {
  const { live, commands } = parts;
  const streams = new Streams(parts);
  const sendText = (reply: FastifyReply, value: object): FastifyReply =>
    reply.type('application/json; charset=utf-8').send(jsonTextOf(value));
  routes.add('GET /api/live', ({ session, reply }) => sendText(reply, live.snapshotOf(session.account)));
  routes.add('GET /api/stream', ({ session, query, request, reply }) =>
    // A HEAD request would otherwise never complete.
    request.method === 'HEAD'
      ? reply.headers(HEAD).send()
      : streams.serve(session, reply, query.format === 'compact', query.view ?? 'site'),
  );
  routes.add('GET /api/directory', ({ session, reply }) =>
    sendText(reply, directoryFor(session, live.directory)),
  );
  routes.add('GET /api/peer/snapshot', ({ query }) => live.snapshot(query.knownSeats));
  routes.add('POST /api/peer/command', async ({ body }) => {
    const service = body.service;
    if (!PEER_COMMANDS[service].has(body.method))
      throw requestErrors.PANEL_BAD_REQUEST({ problem: `"${body.method}" is not a node-to-node command` });
    if (body.method === 'startDrOperation' && (body.params['actor'] ?? CONSOLE_ACTOR) === CONSOLE_ACTOR)
      throw requestErrors.PANEL_BAD_REQUEST({ problem: "another node cannot act as this node's console" });
    return { result: await commands.forward(service, body.method, body.params) };
  });
}

function addAddresses(
  routes: RouteRegistry,
  { live, commands, peers, identity, settings }: RouteParts,
): void {
  routes.add('POST /api/addresses/:homeNodeId/move', async ({ params, session }) => {
    const { homeNodeId } = params;
    const address = live.siteSnapshot().addresses.find((one) => one.homeNodeId === homeNodeId);
    if (address?.holder == null)
      throw requestErrors.PANEL_NOT_FOUND({ what: 'held address of node', id: homeNodeId });
    const { holder } = address;
    const command = { homeNodeId };
    await (holder === settings.node
      ? commands.ask('node', 'move', command)
      : peers.command(holder, 'node', 'move', command));
    identity.audit(session.account.accountId, 'addressMoved', homeNodeId, 'done', { from: holder });
    return { done: true };
  });
}

function addDrain(routes: RouteRegistry, { commands, peers, live, identity, settings }: RouteParts): void {
  routes.add('POST /api/nodes/:node/drain', async ({ params: { node }, body: { isDraining }, session }) => {
    if (!live.siteSnapshot().nodes.some(({ nodeId, role }) => nodeId === node && role !== 'witness'))
      throw requestErrors.PANEL_NOT_FOUND({ what: 'node', id: node });
    const command = { isDraining };
    await (node === settings.node
      ? commands.ask('calls', 'drain', command)
      : peers.command(node, 'calls', 'drain', command));
    identity.audit(session.account.accountId, isDraining ? 'nodeDrained' : 'nodeOpened', node, 'done', {});
    return { done: true };
  });
}

function addRestart(routes: RouteRegistry, { commands, peers, live, identity, settings }: RouteParts): void {
  routes.add('POST /api/nodes/:node/services/:service/restart', async ({ params, session }) => {
    const { node, service } = params;
    if (!live.siteSnapshot().nodes.some(({ nodeId, role }) => nodeId === node && role !== 'witness'))
      throw requestErrors.PANEL_NOT_FOUND({ what: 'node', id: node });
    const command = { service };
    // Audit first, because the restarted service may be the panel itself.
    identity.audit(session.account.accountId, 'restartRequested', `${node} ${service}`, 'done', {});
    await (node === settings.node
      ? commands.ask('node', 'restart', command)
      : peers.command(node, 'node', 'restart', command));
    return { done: true };
  });
}

export function addSiteRoutes(routes: RouteRegistry, parts: RouteParts): void {
  routes.add('GET /api/status', ({ request }) => parts.readStatus(request));
  // Reports only that this process responds. The state of the node is reported separately.
  routes.add('GET /healthz', () => ({ ok: true, node: parts.settings.node }));
  addLive(routes, parts);
  addAddresses(routes, parts);
  addDrain(routes, parts);
  addRestart(routes, parts);
}
