/**
 * User CPU time of this process in milliseconds. Tests that guard against quadratic algorithms compare this value
 * because, unlike elapsed time, it does not grow when the machine is busy.
 */
export function cpuTimeMs(): number {
  return process.cpuUsage().user / 1000;
}
