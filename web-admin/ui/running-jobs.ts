/** The long requests of this tab. `runJob` and `download` in api.ts add them, and the job tray shows them. */
import { useSyncExternalStore } from 'react';

interface RunningJob {
  readonly id: string;
  readonly title: string;
  readonly done: number;
  readonly total: number | null;
  /** False at first, so that a short job does not flash up. */
  readonly isShown: boolean;
  readonly cancel: () => void;
}

let jobs: readonly RunningJob[] = [];
const listeners = new Set<() => void>();

function setJobs(next: readonly RunningJob[]): void {
  jobs = next;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function addJob(job: Pick<RunningJob, 'id' | 'title' | 'cancel'>): void {
  setJobs([...jobs, { ...job, done: 0, total: null, isShown: false }]);
}

export function showJob(id: string, progress?: Pick<RunningJob, 'done' | 'total'>): void {
  setJobs(jobs.map((job) => (job.id === id ? { ...job, ...progress, isShown: true } : job)));
}

export function removeJob(id: string): void {
  setJobs(jobs.filter((job) => job.id !== id));
}

export function cancelJobs(): void {
  for (const { cancel } of jobs) cancel();
}

export function useRunningJobs(): readonly RunningJob[] {
  return useSyncExternalStore(subscribe, () => jobs).filter(({ isShown }) => isShown);
}
