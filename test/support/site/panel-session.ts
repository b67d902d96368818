import type { Box } from '#ops/tooling/lab/box.js';
import type { DemoRole } from '#appliance/business/base/model/roles.js';
import { RecordingClient } from '../panel/recording-client.js';

/**
 * One demo account's session with the panel API. Paths are relative to `/api/`. A failure is thrown as
 * `<path> answered <status>: <body>`.
 */
export class PanelSession {
  readonly #client: RecordingClient;
  readonly #role: DemoRole;

  private constructor(client: RecordingClient, role: DemoRole) {
    this.#client = client;
    this.#role = role;
  }

  static async logIn(box: Box, address: string, role: DemoRole): Promise<PanelSession> {
    return new PanelSession(await RecordingClient.logIn(box, address, [role]), role);
  }

  get<T>(path: string): Promise<T> {
    return this.#client.call(this.#role, path);
  }

  post<T>(path: string, body: object = {}): Promise<T> {
    return this.#client.call(this.#role, path, body);
  }

  put<T>(path: string, body: object): Promise<T> {
    return this.#client.call(this.#role, path, body, 'PUT');
  }

  patch<T>(path: string, body: object): Promise<T> {
    return this.#client.call(this.#role, path, body, 'PATCH');
  }

  delete<T>(path: string): Promise<T> {
    return this.#client.call(this.#role, path, {}, 'DELETE');
  }

  /** Sends a GET, or a POST if there is a body. */
  download(path: string, body?: object): Promise<Buffer> {
    return this.#client.download(this.#role, path, body);
  }
}
