/** Verifies the audit logs on every node, and looks for defects in the daemons' logs. */
import { readFile } from 'node:fs/promises';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { NODE_ADDRESSES } from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { findLogErrors, OWN_LOGS } from '#test/support/site/log-errors.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { SLOW, type Day } from './day.js';

type Verification = ApiResponse<'GET /api/audit/verification'>;

const UNAUDITED = `SELECT DISTINCT call_id FROM recording_parts
  WHERE call_id NOT IN (SELECT subject FROM audit_entries WHERE action = 'recordingAccessed')`;

async function verifyOn({ box }: Day, address: string): Promise<NonNullable<Verification['report']>> {
  const panel = await RecordingClient.logIn(box, address);
  const startWallMs = Date.now();
  await panel.call('complianceOfficer', 'audit/verification', {});
  const probe = async () => {
    const view = await panel.call<Verification>('complianceOfficer', 'audit/verification');
    return view.report !== null && view.report.wallMs >= startWallMs ? view.report : notYet(view);
  };
  return waitFor('the verification has ended', probe, SLOW);
}

/** Call it after the recordings have been played. */
export async function checkAudit(day: Day): Promise<void> {
  const isAudited = async () => {
    const missing = await day.query(UNAUDITED);
    return missing.length === 0 || notYet(missing);
  };
  await day.step('find each playback', async () => {
    await waitFor('each playback has an audit entry', isAudited, { ...SLOW, deadlineMs: 30_000 });
  });
  for (const [node, address] of Object.entries(NODE_ADDRESSES)) {
    const { logs, unreachable, isComplete } = await verifyOn(day, address);
    day.expectNone(`audit problems found by node ${node}`, [
      ...logs.filter(({ problem }) => problem !== null),
      ...unreachable,
      ...(isComplete ? [] : ['the report is incomplete']),
    ]);
    const entries = logs.reduce((sum, { verifiedHead }) => sum + (verifiedHead?.size ?? 0), 0);
    day.expectRate('auditEntries', entries, 4);
  }
  day.expectNone(
    'repeated audit entries',
    await day.query('SELECT entry_id FROM audit_entries GROUP BY entry_id HAVING COUNT(*) > 1'),
  );
}

/** Lists the fatal entries, programming errors and errors that are not retryable in the logs of all nodes. */
export async function readLogErrors(day: Day): Promise<readonly string[]> {
  const defects = new Set<string>();
  for (const node of Object.keys(NODE_ADDRESSES))
    for (const name of OWN_LOGS) {
      const text = await readFile(`${day.box.stateFolder}/${node}/log/${name}`, 'utf8').catch(() => '');
      for (const defect of findLogErrors(text)) defects.add(`${node}/${name}: ${defect}`);
    }
  return [...defects];
}
