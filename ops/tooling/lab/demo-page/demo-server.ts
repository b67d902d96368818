/**
 * The demo page's web server. It needs no login and can switch nodes off, so it listens on loopback only and must not be
 * usable by another website in the same browser. HTTP only serves files; every command goes through the WebSocket.
 */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import { WebSocketServer } from 'ws';
import { LOOPBACK } from '../panel/panel-forwarder.js';
import type { DemoSession } from './demo-session.js';

export interface DemoServer {
  readonly url: string;
  readonly close: () => void;
}

/** Any other name may be a hostile one that resolves to loopback (DNS rebinding). An SSH tunnel may change the port. */
const OWN_HOST = /^(?:127\.0\.0\.1|localhost)(?::\d+)?$/;
const FILE = /^\/(?:index\.html|assets\/[\w-]+\.(?:js|css))$/;
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
};
const HEADERS = {
  'content-security-policy': "default-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
  'cache-control': 'no-store',
};
const MESSAGE_BYTES_MAX = 8192;
const CONNECTIONS_MAX = 100;

function isOwn({ headers: { host = '', origin } }: IncomingMessage): boolean {
  return OWN_HOST.test(host) && (origin === undefined || origin === `http://${host}`);
}

async function serveFile(folder: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const reply = (status: number, body: string | Buffer, type = 'text/plain'): void => {
    response.writeHead(status, { ...HEADERS, 'content-type': `${type}; charset=utf-8` }).end(body);
  };
  const [path = ''] = (request.url ?? '').split('?');
  const file = path === '/' ? '/index.html' : path;
  if (!isOwn(request)) reply(403, 'Open the demo page at the address that npm start prints.\n');
  else if (request.method !== 'GET' && request.method !== 'HEAD') reply(405, 'Use GET.\n');
  else {
    const content = FILE.test(file) ? await readFile(folder + file).catch(() => undefined) : undefined;
    if (content === undefined) reply(404, 'Not found.\n');
    else reply(200, content, TYPES[extname(file)]);
  }
}

/**
 * @param folder The built page.
 * @param port A free port is used if this one is not.
 */
export async function serveDemoPage(session: DemoSession, folder: string, port: number): Promise<DemoServer> {
  const sockets = new WebSocketServer({ noServer: true, path: '/socket', maxPayload: MESSAGE_BYTES_MAX });
  const server = createServer((request, response) => void serveFile(folder, request, response));
  server.maxConnections = CONNECTIONS_MAX;
  server.on('upgrade', (request, socket, head) => {
    socket.on('error', () => undefined);
    if (isOwn(request) && request.headers.origin !== undefined)
      sockets.handleUpgrade(request, socket, head, (accepted) => {
        session.add(accepted);
      });
    else socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n', () => socket.destroy());
  });
  const listen = (wanted: number): Promise<unknown> => once(server.listen(wanted, LOOPBACK), 'listening');
  await listen(port).catch(() => listen(0));
  // An accept error, such as too many open files, must not stop the lab site.
  server.on('error', () => undefined);
  return {
    url: `http://${LOOPBACK}:${String((server.address() as AddressInfo).port)}/`,
    close: () => {
      for (const socket of sockets.clients) socket.terminate();
      server.close().closeAllConnections();
    },
  };
}
