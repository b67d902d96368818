/** Routes for the live site state and for node and address commands. */
import type { FastifyReply } from 'fastify';
import Type from 'typebox';
import { DirectoryView, type Directory } from '#appliance/business/base/directory.js';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { CONSOLE_ACTOR, NODE_OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, opaqueObject, strict, text } from '#appliance/business/base/schemas.js';
import type { MethodName } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import { RESTARTABLE } from '#firmware-config/schema/restartable.js';
import type { Session } from '#web-admin/auth/identity.js';
import { panelErrors } from '#web-admin/errors.js';
import { CONFIG_BYTES_MAX, LIVE_VIEWERS } from '#web-admin/http/endpoint.js';
import { EventStream, streamsMaxOf } from '#web-admin/http/event-stream.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Contracts, Service } from '#web-admin/site-state/commands-port.js';
import { jsonTextOf } from '#web-admin/site-state/json-text.js';
import type { StreamView } from '#web-admin/site-state/model/page-link.js';
import { seatViewOf } from '#web-admin/site-state/model/seat-view.js';
import type { NodeSnapshot } from '#web-admin/site-state/node-snapshot.js';
import { PanelStatusView } from '#web-admin/site-state/panel-status.js';
import { PEER_FILES_CONTRACT, PEER_LIMITS, UNKNOWN_COMMAND } from '#web-admin/site-state/peer-commands.js';
import { SiteSnapshotView, type SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { moveAddress } from './move-address.js';

/** A page that misses three heartbeats reconnects, possibly to another node. */
const HEARTBEAT_INTERVAL_MS = 1000;
/**
 * A stream is closed after this many undelivered heartbeats. The client is asleep or gone, and the kernel would keep
 * the connection for a quarter of an hour. A returning client opens a new stream.
 */
const MISSED_HEARTBEATS_MAX = 15;
/** The commands that another node's panel may send to this node, besides those in `PEER_LIMITS`. */
const PEER_COMMANDS: Readonly<Record<Service, ReadonlySet<string>>> = {
  calls: new Set<MethodName<Contracts['calls']>>([
    'waitForRing',
    'trigger',
    'escalate',
    'dismissKeywordAlert',
    'undoEmergency',
    'endCallback',
    'holdCallback',
    'closeEmergency',
    'addGuest',
    'monitorCall',
    'removeGuest',
    'drain',
    'commandSeat',
    'controlPhone',
    'runTestCall',
    'testCalls',
    'testSpeech',
    'testMeaning',
    'selfTest',
    'drStatus',
    'routing',
    'settings',
    'flows',
    'routingDryRun',
    'awaitDevices',
    'mediaNetworks',
    'deviceStatus',
    'blockedAudio',
    'transcript',
    'testDevice',
    'testLine',
    'testPhones',
    'resyncPhone',
    'checkPhone',
  ]),
  admin: new Set<MethodName<Contracts['admin']>>([
    'abortHere',
    'nodeBackups',
    'copyBackups',
    'readNodeBackup',
    'testShare',
    'startDrOperation',
    'panelInstance',
    'clusterCertificate',
    'readMarker',
    'listLocalFiles',
  ]),
  host: new Set<MethodName<Contracts['host']>>([
    'setMediaNetworks',
    'networkStatus',
    'checkNetwork',
    'changeNetwork',
    'settleNetwork',
    'hostStatus',
    'hostFacts',
    'hardwareStatus',
    'setUps',
    'inspectHost',
    'usageHistory',
    'readLog',
    'measureCapacity',
    'restartMachine',
    'services',
    'controlService',
  ]),
  business: new Set<MethodName<Contracts['business']>>(['status', 'testInterface', 'testInterfaces']),
  node: new Set<MethodName<Contracts['node']>>([
    'move',
    'restart',
    'confirm',
    'drStatus',
    'rebuildReplica',
    'takeOverStore',
  ]),
  shadow: new Set<MethodName<Contracts['shadow']>>(['runStep', 'removeInstance']),
};

const HEAD = {
  'content-type': 'text/event-stream; charset=utf-8',
  'cache-control': 'no-store',
  'x-accel-buffering': 'no',
  connection: 'keep-alive',
};

class Streams {
  readonly #parts: Parts;
  #count = 0;

  constructor(parts: Parts) {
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

/** Hides seats, agents, account names and trunks from wall boards, which passers-by can see, and from handlers. */
function directoryFor({ account }: Session, directory: Directory): Directory {
  const isStaff = account.roles.some((role) => role !== 'wallBoard' && role !== 'handler');
  return isStaff ? directory : { ...directory, seats: [], agents: [], trunks: [] };
}

function sendText(reply: FastifyReply, value: object): FastifyReply {
  return reply.type('application/json; charset=utf-8').send(jsonTextOf(value));
}

export function setUp(parts: Parts) {
  parts.operations.addCommands(PEER_FILES_CONTRACT, {
    async readFile(file) {
      const [read] = parts.hooks.flatMap(({ peerFiles }) => peerFiles?.[file.kind] ?? []);
      const content = await read?.(file);
      if (content === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: file.kind, id: file.sha256 });
      return { base64: content.toString('base64') };
    },
  });
  return { streams: new Streams(parts) };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/status': route({
    summary: "Get this node's status, without call or staff data",
    access: 'public',
    response: PanelStatusView,
    handle: ({ readStatus, request }) => readStatus(request),
  }),
  // Reports only that this process responds. The state of the node is reported separately.
  'GET /healthz': route({
    summary: 'Check that the panel is responding',
    access: 'public',
    response: Type.Object({ ok: Type.Boolean(), node: Type.String() }),
    handle: ({ settings }) => ({ ok: true, node: settings.node }),
  }),
  'GET /api/live': route({
    summary: 'Get a site snapshot',
    access: LIVE_VIEWERS,
    priority: 'essential',
    response: SiteSnapshotView,
    isPassThrough: true,
    handle: ({ live, account, reply }) => sendText(reply, live.snapshotOf(account)),
  }),
  'GET /api/stream': route({
    summary: 'Stream site snapshots (server-sent events)',
    access: LIVE_VIEWERS,
    priority: 'essential',
    query: Type.Object(
      {
        format: Type.Optional(Type.Enum(['full', 'compact'], { description: requestHints.listedValue.en })),
        view: Type.Optional(Type.Enum(['site', 'seat'], { description: requestHints.listedValue.en })),
      },
      strict,
    ),
    response: Type.String(),
    produces: 'text/event-stream',
    handle: ({ streams, session, query, request, reply }) =>
      // A HEAD request would otherwise never complete.
      request.method === 'HEAD'
        ? reply.headers(HEAD).send()
        : streams.serve(session, reply, query.format === 'compact', query.view ?? 'site'),
  }),
  'GET /api/directory': route({
    summary:
      'List departments, seats, agents and trunks; a wallboard or handler account gets no seats, agents or trunks',
    access: [...LIVE_VIEWERS, 'handler'],
    priority: 'essential',
    response: DirectoryView,
    isPassThrough: true,
    handle: ({ live, session, reply }) => sendText(reply, directoryFor(session, live.directory)),
  }),
  'POST /api/addresses/:homeNodeId/move': route({
    summary: "Move a node's service address to the node `to` without packet loss; safe to repeat",
    access: NODE_OPERATOR_ROLES,
    priority: 'essential',
    params: Type.Object({ homeNodeId: text(8, hints.homeNode.en) }, strict),
    body: Type.Object({ to: text(8, requestHints.nodeId.en) }, strict),
    async handle({ parts, params: { homeNodeId }, body: { to }, audit }) {
      const from = await moveAddress(parts, homeNodeId, to);
      if (from !== undefined) audit('addressMoved', homeNodeId, { from });
    },
  }),
  'POST /api/nodes/:node/drain': route({
    summary: 'Drain a node (it accepts only emergency calls) or end the drain',
    access: NODE_OPERATOR_ROLES,
    priority: 'essential',
    params: Type.Object({ node: text(8, requestHints.nodeId.en) }, strict),
    body: Type.Object({ isDraining: flag }, strict),
    async handle({ live, settings, commands, peers, params: { node }, body: { isDraining }, audit }) {
      if (!live.siteSnapshot().nodes.some(({ nodeId, role }) => nodeId === node && role !== 'witness'))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'node', id: node });
      const command = { isDraining };
      await (node === settings.node
        ? commands.ask('calls', 'drain', command)
        : peers.command(node, 'calls', 'drain', command));
      audit(isDraining ? 'nodeDrained' : 'nodeOpened', node);
    },
  }),
  'POST /api/nodes/:node/services/:service/restart': route({
    summary: 'Restart a service on a node; calls continue',
    access: NODE_OPERATOR_ROLES,
    priority: 'essential',
    params: Type.Object(
      {
        node: text(8, requestHints.nodeId.en),
        service: Type.Enum([...RESTARTABLE], {
          description: fillHint(configHints.useOneOf, { choices: RESTARTABLE.join(', ') }),
        }),
      },
      strict,
    ),
    async handle({ live, settings, commands, peers, params, audit }) {
      const { node, service } = params;
      if (!live.siteSnapshot().nodes.some(({ nodeId, role }) => nodeId === node && role !== 'witness'))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'node', id: node });
      const command = { service };
      // Audit first, because the restarted service may be the panel itself.
      audit('restartRequested', `${node} ${service}`);
      await (node === settings.node
        ? commands.ask('node', 'restart', command)
        : peers.command(node, 'node', 'restart', command));
    },
  }),
  // An upgrade watches the nodes of both releases through this route, so it must never change.
  'GET /api/peer/snapshot': route({
    summary: "Get this node's snapshot (node to node)",
    access: 'peer',
    query: Type.Object({ knownSeats: Type.Optional(Type.String({ maxLength: 64 })) }),
    response: opaqueObject<NodeSnapshot>(),
    isPassThrough: true,
    handle: ({ live, query }) => live.snapshot(query.knownSeats),
  }),
  'POST /api/peer/command': route({
    summary: 'Execute a command on this node (node to node)',
    access: 'peer',
    bodyBytesMax: Math.max(...[...PEER_LIMITS.values()].map(({ bytesMax }) => bytesMax)),
    body: Type.Object(
      {
        service: Type.Enum(['calls', 'business', 'node', 'host', 'shadow', 'admin']),
        method: text(40, requestHints.methodName.en),
        params: Type.Unsafe<Readonly<Record<string, unknown>>>({
          type: 'object',
          additionalProperties: true,
        }),
      },
      strict,
    ),
    response: Type.Object({ result: Type.Unknown() }),
    async handle({ commands, operations, body: { service, method, params } }) {
      const limits = service === 'admin' ? PEER_LIMITS.get(method) : undefined;
      if (limits === undefined && !PEER_COMMANDS[service].has(method))
        throw requestErrors.PANEL_BAD_REQUEST({ problem: `"${method}" ${UNKNOWN_COMMAND}` });
      if (method === 'startDrOperation' && (params['actor'] ?? CONSOLE_ACTOR) === CONSOLE_ACTOR)
        throw requestErrors.PANEL_BAD_REQUEST({ problem: "another node cannot act as this node's console" });
      if (Buffer.byteLength(JSON.stringify(params)) > (limits?.bytesMax ?? CONFIG_BYTES_MAX))
        throw requestErrors.PANEL_BAD_REQUEST({ problem: `the parameters of "${method}" are too large` });
      if (limits === undefined) return { result: await commands.forward(service, method, params) };
      // These run in this process, because a file does not fit in a line of the local socket.
      return { result: await operations.commands[method]?.(params) };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
