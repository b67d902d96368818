/**
 * The demo hospital's web server. It serves the sample page and, like a reverse proxy in a hospital's DMZ, forwards
 * `/chat/`, `/c/`, `/f/`, `/r/` and `/s/` to the public listener. It uses plain HTTP, because a browser silently refuses a script from a server
 * whose certificate it does not trust.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { Agent, request as forward, type RequestOptions } from 'node:https';
import { isIPv4 } from 'node:net';
import { LOOPBACK } from '../panel/panel-forwarder.js';
import { renderSamplePage } from './sample-page.js';

export interface SampleSiteOptions {
  /** Returns where the public listener is. */
  readonly target: () => Pick<RequestOptions, 'socketPath' | 'host' | 'port'>;
  /** Called with a target that has answered 503. */
  readonly onUnavailable?: (target: RequestOptions) => void;
  /** Returns what the demo patient's phone shows. */
  readonly readSms: () => Promise<string>;
}

/** Longer than the listener's wait. A node that has lost power sends no FIN. */
const TIMEOUT_MS = 12_000;

/** On loopback, any other host name may be a hostile one that resolves to this machine (DNS rebinding). */
function isRebound({ headers: { host = '' }, socket }: IncomingMessage): boolean {
  const [name = ''] = host.split(':');
  return socket.localAddress === LOOPBACK && name !== 'localhost' && !isIPv4(name);
}

function proxy(
  request: IncomingMessage,
  response: ServerResponse,
  options: RequestOptions,
  onUnavailable: SampleSiteOptions['onUnavailable'],
): void {
  const { method, url: path, headers, socket } = request;
  // A real proxy appends the client's address. This one lets a simulated patient choose it.
  const forwardedFor = headers['x-forwarded-for'] ?? socket.remoteAddress;
  const upstream = forward(
    { ...options, method, path, headers: { ...headers, 'x-forwarded-for': forwardedFor } },
    (answer) => {
      // After a failback, a connection that is kept alive would still lead to the DR node.
      const { socket: connection } = answer;
      if (answer.statusCode === 503) {
        answer.once('end', () => connection.destroy());
        onUnavailable?.(options);
      }
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.on('error', () => response.destroy()).pipe(response);
    },
  );
  upstream.setTimeout(TIMEOUT_MS, () => upstream.destroy());
  upstream.on('error', () => (response.headersSent ? response.destroy() : response.writeHead(502).end()));
  response.on('close', () => {
    if (!response.writableFinished) upstream.destroy();
  });
  request.pipe(upstream);
}

/** The caller starts the server listening. */
export function createSampleSite({ target, onUnavailable, readSms }: SampleSiteOptions): Server {
  // The listener's certificate is self-signed, and the connection is local.
  const agent = new Agent({ keepAlive: true, rejectUnauthorized: false });
  const server = createServer((request, response) => {
    const [path = '', query] = (request.url ?? '').split('?');
    const reply = (type: string, body: string): void => {
      response
        .writeHead(200, { 'content-type': `${type}; charset=utf-8`, 'cache-control': 'no-store' })
        .end(body);
    };
    if (isRebound(request)) response.writeHead(403).end('Open the address that npm start prints.\n');
    else if (/^\/(?:chat|c|f|r|s)(?:\/|$)/.test(path))
      proxy(request, response, { ...target(), agent }, onUnavailable);
    else if (path === '/') reply('text/html', renderSamplePage(query === 'lang=en' ? 'en' : 'zh'));
    else if (path !== '/sms') response.writeHead(404).end();
    else
      void readSms()
        .catch(() => '')
        .then((text) => {
          reply('text/plain', text);
        });
  });
  return server.on('close', () => {
    agent.destroy();
  });
}
