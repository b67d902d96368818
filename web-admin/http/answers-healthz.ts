/** The panel checks its own HTTPS port, so that it is restarted if it stops responding. */
import type { Server } from 'node:http';
import { get } from 'node:https';

/** On a saturated node the TLS handshake alone takes seconds, and a slow panel is better than one that restarts. */
const HEALTH_TIMEOUT_MS = 15_000;

/** Returns true if `/healthz` on the local port responds with 200 in time. Never rejects. */
export function answersHealthz(port: number, host = '127.0.0.1'): Promise<boolean> {
  return new Promise((resolve) => {
    // Skip certificate validation on the loopback port: an untrusted certificate is no reason for a restart.
    const options = { host, port, path: '/healthz', rejectUnauthorized: false };
    const request = get({ ...options, timeout: HEALTH_TIMEOUT_MS }, (response) => {
      response.resume();
      resolve(response.statusCode === 200);
    });
    request.on('timeout', () => request.destroy());
    request.on('error', () => {
      resolve(false);
    });
  });
}

/**
 * Returns the watchdog's check. A server that has answered a request since the last check is alive, however long the new
 * connection of `probe` would have to queue. Restarting a busy panel would only add to its work.
 */
export function createLivenessCheck(server: Server, probe: () => Promise<boolean>): () => Promise<boolean> {
  let hasAnswered = false;
  server.on('request', (_request, response) => {
    if (!hasAnswered) response.once('finish', () => (hasAnswered ||= response.statusCode === 200));
  });
  const isServing = (): boolean => hasAnswered && server.listening;
  return async () => {
    const isAlive = isServing() || (await probe()) || isServing();
    hasAnswered = false;
    return isAlive;
  };
}
