/** One login to a database. It can be kept between queries, so that a poll's queries cost the HIS no login each. */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Connector, Destination } from '#cluster/outbound/connector.js';
import { HisError } from '../../his-adapter.js';
import type { Driver, Login, Query, Session } from './driver.js';

/** Longer than the usual pause between two polls, and shorter than the time after which a firewall forgets a connection. */
const IDLE_SECONDS = 45;
/** A new login notices a locked account and a changed address. */
const LIFE_MS = 600_000;
const LOGOUT_MS = 1000;

/** These timers keep no process alive. */
const after = (ms: number, run: () => void): void => {
  AbortSignal.timeout(ms).addEventListener('abort', run);
};

export class Connection {
  readonly #end = new AbortController();
  readonly #life = AbortSignal.timeout(LIFE_MS);
  readonly #open: () => Promise<Session>;
  #session: Promise<Session> | undefined;
  /** A server may redirect to another, so this is the last one. */
  #socket: Socket | undefined;
  #queries = 0;
  #isLoggedOut = false;

  constructor(driver: Driver, login: Omit<Login, 'connect'>, connector: Connector) {
    const connect = async ({ host, port }: Destination): Promise<Socket> => {
      try {
        return (this.#socket = await connector.connect({ host, port }, this.#end.signal));
      } catch (error) {
        const { code = 'no error code' } = error as NodeJS.ErrnoException;
        const problem = `cannot connect to ${login.database.host}: ${code}`;
        // The drivers would replace this error with their own.
        this.abort(new HisError('notSent', isOperatingError(error) ? error.message : problem));
        throw error;
      }
    };
    this.#open = () => driver.open({ ...login, connect });
  }

  get isUsable(): boolean {
    return !this.#end.signal.aborted && !this.#isLoggedOut && this.#socket?.destroyed === false;
  }

  /** Logs in if need be. @throws The reason of `abort`, or the driver's error. The connection must then be aborted. */
  async run(query: Query): ReturnType<Session['run']> {
    const { signal } = this.#end;
    const done = new AbortController();
    this.#queries += 1;
    this.#socket?.ref();
    try {
      const work = (this.#session ??= this.#open()).then((session) => session.run(query));
      const result = await Promise.race([work, once(signal, 'abort', { signal: done.signal })]);
      signal.throwIfAborted();
      return result as readonly string[] | undefined;
    } catch (error) {
      throw signal.reason ?? error;
    } finally {
      done.abort();
    }
  }

  /** Waits for the next query. A server that sends something unasked is dropped, because no task's limits cover that. */
  rest(): void {
    const [queries, bytes] = [this.#queries, this.#socket?.unref().bytesRead];
    const watch = (seconds: number): void => {
      if (this.#queries !== queries || this.#isLoggedOut) return;
      if (!this.isUsable || this.#socket?.bytesRead !== bytes) this.abort();
      else if (seconds >= IDLE_SECONDS || this.#life.aborted) this.logOut();
      else
        after(1000, () => {
          watch(seconds + 1);
        });
    };
    watch(0);
  }

  /** A server logs an error for a connection that is only closed. */
  logOut(): void {
    this.#isLoggedOut = true;
    void this.#session?.then((session) => session.close()).catch(() => undefined);
    after(LOGOUT_MS, () => {
      this.abort();
    });
  }

  abort(reason?: Error): void {
    this.#end.abort(reason);
  }
}
