/** The go-live check as an operation, which gives it progress, a history and a signed report. */
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { Plan, Step } from '#ops/runner/plan.js';
import { checkEmergencyPath, checkPhones, checkTrunks } from './checks/calls.js';
import { Problems, type Check, type GoLiveSite } from './checks/check.js';
import { checkEmergencyKey } from './checks/emergency-key.js';
import {
  checkCertificates,
  checkClocks,
  checkFirewalls,
  checkNodes,
  checkRecordings,
  checkStore,
} from './checks/machines.js';
import { checkAlarms, checkAlerts, checkBackup, checkCustodians, checkLastDrill } from './checks/recovery.js';
import { checkSpeech } from './checks/speech.js';
import { checkTheft } from './checks/theft.js';
import { LINES, stepIdOf, type LineId } from './model/lines.js';

const CHECKS: Readonly<Record<LineId, Check>> = {
  nodes: checkNodes,
  trunks: checkTrunks,
  phones: checkPhones,
  emergency: checkEmergencyPath,
  emergencyKey: checkEmergencyKey,
  speech: checkSpeech,
  clock: checkClocks,
  certificates: checkCertificates,
  firewall: checkFirewalls,
  theft: checkTheft,
  store: checkStore,
  recordings: checkRecordings,
  backup: checkBackup,
  custodians: checkCustodians,
  alerts: checkAlerts,
  drill: checkLastDrill,
  alarms: checkAlarms,
};

/** Every request has a short deadline of its own, but a large site has many phones and numbers. */
const DEADLINE_MS = 10 * MINUTE_MS;
const TRIAL_RESTORE_MS = HOUR_MS;

function stepOf(site: GoLiveSite, id: LineId): Step {
  return {
    id: stepIdOf(id),
    deadlineMs: id === 'backup' ? TRIAL_RESTORE_MS : DEADLINE_MS,
    continuesOnFailure: true,
    run: async (context) => {
      const problems = new Problems(site, context.signal);
      const findings = await problems.attempt(site.node, () => CHECKS[id](site, problems, context));
      if (findings === undefined || problems.all.length > 0) throw new AggregateError(problems.all);
      return findings;
    },
  };
}

export function goLivePlan(site: GoLiveSite): Plan {
  // With the primary site down, the check takes minutes. A DR promotion must not wait for it.
  return { steps: () => LINES.map(({ id }) => stepOf(site, id)), isPreemptible: true };
}
