/**
 * Long requests, such as exports, which their user can follow and cancel. A job lasts as long as its request, and its
 * result is the response, so no file with patient data is left on a node.
 */
import type { ServerResponse } from 'node:http';
import type { Identity, Session } from '../auth/identity.js';
import { panelErrors } from '../errors.js';

interface Progress {
  /** Rows of an export, or steps of a computation. */
  readonly done: number;
  /** Null while it is unknown. */
  readonly total: number | null;
}

export interface UserJob {
  /** Aborts with PANEL_JOB_CANCELLED. */
  readonly signal: AbortSignal;
  readonly report: (progress: Partial<Progress>) => void;
}

interface RunningJob {
  readonly id: string;
  readonly route: string;
  readonly accountId: string;
  readonly end: () => void;
  progress: Progress;
}

/** Each job takes a thread, and one of the six connections that a browser opens to a host. */
const JOBS_MAX = { ofAccount: 3, ofNode: 6 } as const;
/** A client that stops reading must not keep its place for ever. */
const STALL_MS = 300_000;
const RETRY_SECONDS = 10;

export class UserJobs {
  readonly #identity: Identity;
  readonly #running = new Set<RunningJob>();

  constructor(identity: Identity) {
    this.#identity = identity;
  }

  /**
   * Starts a job, which ends with the response, its connection or the session.
   * @param id The client's name for the job.
   * @throws PANEL_TOO_MANY_JOBS
   */
  start(
    route: string,
    session: Session,
    response: ServerResponse,
    id = this.#identity.options.nextId(),
  ): UserJob {
    const { accountId } = session.account;
    const { clock } = this.#identity.options;
    if (this.#running.size >= JOBS_MAX.ofNode || this.#of(accountId).length >= JOBS_MAX.ofAccount)
      throw panelErrors.PANEL_TOO_MANY_JOBS({ seconds: RETRY_SECONDS });
    const stopping = new AbortController();
    const end = (): void => {
      if (!this.#running.delete(job)) return;
      stall.cancel();
      stopping.abort(panelErrors.PANEL_JOB_CANCELLED());
      if (response.writableEnded) return;
      this.#identity.audit(accountId, 'jobCancelled', route, 'done', {});
      // Only a broken connection tells the client that the part it has received is not the whole file.
      if (response.headersSent) response.destroy();
    };
    const job: RunningJob = { id, route, accountId, end, progress: { done: 0, total: null } };
    let stall = clock.schedule(STALL_MS, end);
    this.#running.add(job);
    response.once('close', end);
    if (response.destroyed) end();
    return {
      signal: stopping.signal,
      report: (progress) => {
        if (this.#identity.isEnded(session.claims)) end();
        if (stopping.signal.aborted) return;
        job.progress = { ...job.progress, ...progress };
        stall.cancel();
        stall = clock.schedule(STALL_MS, end);
      },
    };
  }

  list(accountId: string): (Progress & Pick<RunningJob, 'id' | 'route'>)[] {
    return this.#of(accountId).map(({ id, route, progress }) => ({ id, route, ...progress }));
  }

  /** @returns False if the account has no such job, which may just have ended. */
  cancel(accountId: string, id: string): boolean {
    const job = this.#of(accountId).find((one) => one.id === id);
    job?.end();
    return job !== undefined;
  }

  #of(accountId: string): readonly RunningJob[] {
    return [...this.#running].filter((job) => job.accountId === accountId);
  }
}
