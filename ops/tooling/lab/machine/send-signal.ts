/**
 * Sends a signal to a process, ignoring a process that has already exited.
 * @throws The system error for any other failure.
 */
export function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    // ESRCH: the process exited after its PID was looked up.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
