/** What the host service expects of the supervisor that replaces systemd on a lab machine. */

export function supervisorFiles(stateFolder: string): Readonly<Record<'logs' | 'socket', string>> {
  return { logs: `${stateFolder}/log`, socket: `${stateFolder}/supervisor.sock` };
}

export interface ServiceStatus {
  readonly name: string;
  readonly state: 'Up' | 'Starting' | 'Waiting' | 'Stopping' | 'Stopped' | 'Failed';
  readonly pid?: number;
  readonly restarts: number;
  readonly lastEnd?: string;
  readonly upMs?: number;
}

//use
