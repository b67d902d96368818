/** The panel asks itself from outside, so that one that has stopped answering is restarted. */
import { get } from 'node:https';

const ALIVE_MS_MAX = 1000;

/** Never rejects. */
export function answersHealthz(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    // Whoever answers on this machine's own port: a certificate that browsers do not take is no reason for a restart.
    const options = { host: '127.0.0.1', port, path: '/healthz', rejectUnauthorized: false };
    const request = get({ ...options, timeout: ALIVE_MS_MAX }, (response) => {
      response.resume();
      resolve(response.statusCode === 200);
    });
    request.on('timeout', () => request.destroy());
    request.on('error', () => {
      resolve(false);
    });
  });
}
