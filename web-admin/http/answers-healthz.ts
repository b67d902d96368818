/** The panel checks its own HTTPS port, so that it is restarted if it stops responding. */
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
