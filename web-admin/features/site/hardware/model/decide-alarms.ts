/** Turns the state of a machine's hardware into alarms. Pure. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { HardwareStatus } from '#cluster/contracts/hardware.js';
import { isStartFault } from '#cluster/schema/start-check.js';

export function decideHardwareAlarms(node: string, status: HardwareStatus): readonly FeatureAlarm[] {
  const { power, disks, disksProblem, arrays, needsReboot } = status;
  const alarms: FeatureAlarm[] = [];
  const raise = (code: string, severity: FeatureAlarm['severity'], params = {}): void => {
    alarms.push({ code, severity, params: { node, ...params } });
  };
  if (power.reading?.supply === 'battery') raise('upsOnBattery', 'critical');
  if (power.reading?.supply === 'critical') raise('upsBatteryCritical', 'critical');
  if (power.reading?.needsNewBattery === true) raise('upsBatteryWorn', 'warning');
  if (power.reading?.isUnprotected === true) raise('upsUnprotected', 'warning');
  if (power.problem !== null) raise('upsUnreadable', 'warning', { detail: power.problem });

  for (const { health, serial, device, model } of disks) {
    const params = { serial, detail: `${device} ${model}` };
    if (health === 'failing') raise('diskFailing', 'critical', params);
    else if (health !== 'good') raise('diskDeteriorating', 'warning', params);
  }
  if (disksProblem !== null) raise('disksUnreadable', 'warning', { detail: disksProblem });

  // A disk that fails degrades every array on it, and that is one fault.
  const namesIn = (...states: string[]): string =>
    arrays.flatMap(({ name, state }) => (states.includes(state) ? name : [])).join(', ');
  const [degraded, rebuilding] = [namesIn('degraded', 'inactive'), namesIn('rebuilding')];
  if (degraded !== '') raise('raidDegraded', 'critical', { detail: degraded });
  else if (rebuilding !== '') raise('raidRebuilding', 'warning', { detail: rebuilding });

  // Several topics may be unchecked for one reason.
  const findings = new Map(status.start?.checks.map(({ finding, detail }) => [finding, detail] as const));
  for (const [finding, detail] of findings)
    if (isStartFault(finding)) raise(`start.${finding}`, 'warning', detail === '' ? {} : { detail });

  if (needsReboot) raise('rebootRequired', 'warning');
  return alarms;
}
