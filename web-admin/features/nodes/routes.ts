/** The site as it is: nodes, addresses, routing, settings. */
import type { FastifyReply } from 'fastify';
import { panelErrors } from '../../errors.js';
import type { Session } from '../../auth/identity.js';
import { isWallBoard } from '../../auth/model/roles.js';
import type { Directory } from '../../site-state/directory.js';
import { EventStream, streamsMaxOf } from '../../http/event-stream.js';
import { jsonTextOf } from '../../http/json-text.js';
import type { LivePicture } from '../../site-state/site-snapshot.js';
import type { RouteBook, RouteParts } from '../../http/route-registry.js';

/** A page that hears nothing for three of them looks for another node. */
const BEAT_MS = 1000;
/**
 * Beats that a reader has not taken: his machine sleeps or is gone, and the kernel would keep the connection for a quarter
 * of an hour. Whoever comes back opens another.
 */
const MISSED_BEATS_MAX = 15;
/** What the panel of another node may order here. */
const PEER_ORDERS: Readonly<Record<'calls' | 'node', ReadonlySet<string>>> = {
  calls: new Set([
    'trigger',
    'undoEmergency',
    'endCallback',
    'drain',
    'commandSeat',
    'runTestCall',
    'routingDryRun',
  ]),
  node: new Set(['move', 'restart', 'confirm']),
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

  /** Open until the reader goes or the session ends. */
  serve(session: Session, reply: FastifyReply): FastifyReply {
    const { live, clock, identity } = this.#parts;
    const { raw } = reply;
    // Gone while the session was looked at: it is never told again that the connection has closed.
    if (raw.destroyed || raw.writableEnded) return reply.hijack();
    if (this.#count >= streamsMaxOf(live.directory.seats.length))
      throw panelErrors.PANEL_TOO_MANY_REQUESTS({ seconds: 10 });
    reply.hijack();
    raw.writeHead(200, { ...reply.getHeaders(), ...HEAD } as Record<string, string>);
    raw.write('retry: 1000\n\n');
    const stream = new EventStream(raw);
    const send = (picture: LivePicture): void => {
      // Rights may have changed since the stream was opened.
      const account = identity.options.book.findAccount(session.account.accountId);
      if (account !== undefined) stream.send(live.pictureOf(account, picture));
    };
    this.#count += 1;
    const stopListening = live.onChange(send);
    send(live.picture());
    raw.on('drain', () => {
      if (!raw.writableEnded) stream.drained();
    });
    let timer = clock.schedule(BEAT_MS, () => {
      beat();
    });
    const beat = (): void => {
      if (raw.writableEnded || stream.missedBeats > MISSED_BEATS_MAX) {
        raw.destroy();
        return;
      }
      if (this.#isOver(session)) {
        stopListening();
        raw.end('event: over\ndata: 0\n\n');
      } else stream.beat(clock.wallMs());
      timer = clock.schedule(BEAT_MS, beat);
    };
    raw.on('close', () => {
      timer.cancel();
      stopListening();
      this.#count -= 1;
    });
    raw.on('error', () => raw.destroy());
    return reply;
  }

  /** A stream asks nothing more by itself, so the session is looked at here; its end by time is the page's to renew. */
  #isOver({ claims }: Session): boolean {
    const { identity, clock } = this.#parts;
    return identity.isEnded(claims) || clock.wallMs() > claims.expiresWallMs;
  }
}

/** Whoever passes a wall need not know who works here, and by which name they log in. */
function directoryFor({ account }: Session, directory: Directory): Directory {
  return isWallBoard(account.roles) ? { ...directory, seats: [], callTakers: [], trunks: [] } : directory;
}

function addLive(book: RouteBook, parts: RouteParts): void {
  const { live, orders } = parts;
  const streams = new Streams(parts);
  const sendText = (reply: FastifyReply, value: object): FastifyReply =>
    reply.type('application/json; charset=utf-8').send(jsonTextOf(value));
  book.add('GET /api/live', ({ session, reply }) => sendText(reply, live.pictureOf(session.account)));
  book.add('GET /api/stream', ({ session, request, reply }) =>
    // Whoever asks for the head alone would wait for its end for ever.
    request.method === 'HEAD' ? reply.headers(HEAD).send() : streams.serve(session, reply),
  );
  book.add('GET /api/directory', ({ session, reply }) =>
    sendText(reply, directoryFor(session, live.directory)),
  );
  book.add('GET /api/peer/snapshot', () => live.snapshot());
  book.add('POST /api/peer/order', async ({ body }) => {
    const service = body.service;
    if (!PEER_ORDERS[service].has(body.method))
      throw panelErrors.PANEL_BAD_REQUEST({ problem: `no node orders "${body.method}" of another` });
    return { result: await orders.ask(service, body.method, body.params) };
  });
}

function addAddresses(book: RouteBook, { live, orders, peers, identity, settings }: RouteParts): void {
  book.add('POST /api/addresses/:home/move', async ({ params, session }) => {
    const { home } = params;
    const address = live.picture().addresses.find((one) => one.home === home);
    if (address?.holder == null)
      throw panelErrors.PANEL_NOT_FOUND({ what: 'held address of node', id: home });
    const { holder } = address;
    const order = { home };
    await (holder === settings.node
      ? orders.ask('node', 'move', order)
      : peers.order(holder, 'node', 'move', order));
    identity.audit(session.account.accountId, 'addressMoved', home, 'done', { from: holder });
    return { done: true };
  });
}

function addDrain(book: RouteBook, { orders, peers, live, identity, settings }: RouteParts): void {
  book.add('POST /api/nodes/:node/drain', async ({ params: { node }, body: { isDraining }, session }) => {
    if (!live.picture().nodes.some(({ nodeId, role }) => nodeId === node && role !== 'witness'))
      throw panelErrors.PANEL_NOT_FOUND({ what: 'node', id: node });
    const order = { isDraining };
    await (node === settings.node
      ? orders.ask('calls', 'drain', order)
      : peers.order(node, 'calls', 'drain', order));
    identity.audit(session.account.accountId, isDraining ? 'nodeDrained' : 'nodeOpened', node, 'done', {});
    return { done: true };
  });
}

function addRestart(book: RouteBook, { orders, peers, live, identity, settings }: RouteParts): void {
  book.add('POST /api/nodes/:node/services/:service/restart', async ({ params, session }) => {
    const { node, service } = params;
    if (!live.picture().nodes.some(({ nodeId, role }) => nodeId === node && role !== 'witness'))
      throw panelErrors.PANEL_NOT_FOUND({ what: 'node', id: node });
    const order = { service };
    // Noted first: it may be the panel that is restarted.
    identity.audit(session.account.accountId, 'restartOrdered', `${node} ${service}`, 'done', {});
    await (node === settings.node
      ? orders.ask('node', 'restart', order)
      : peers.order(node, 'node', 'restart', order));
    return { done: true };
  });
}

export function addSiteRoutes(book: RouteBook, parts: RouteParts): void {
  book.add('GET /api/status', ({ request }) => parts.readStatus(request));
  // Says only that this process answers: what it shows has its own state.
  book.add('GET /healthz', () => ({ ok: true, node: parts.settings.node }));
  addLive(book, parts);
  addAddresses(book, parts);
  addDrain(book, parts);
  addRestart(book, parts);
}
