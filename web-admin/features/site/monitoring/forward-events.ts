/** Forwards this node's audit log and the site's alarms to the syslog server. It needs neither the store nor a partner. */
import { findJsonFile, replaceFile } from '#cluster/base/durable-file.js';
import { SEVERITY, type SendSyslog, type SyslogMessage } from '#cluster/outbound/syslog.js';
import { isNotice } from '../../platform/alerts/model/alerts.js';
import type { Alert } from '../../platform/alerts/schemas.js';
import type { Parts } from './feature.js';
import { alarmTextOf, auditMessageOf } from './public-events.js';

const PAGE_SIZE = 1000;
/** The caller reads the settings again after this many pages. */
const PAGES_MAX = 10;

interface Position {
  readonly logId: string;
  readonly next: number;
}

/** The first run starts one page before the log's end, and so includes the approval of the server. */
export async function forwardAudit(parts: Parts, send: SendSyslog): Promise<void> {
  const { auditLog, storageFolders } = parts;
  const path = `${storageFolders.audit}/syslog-position.json`;
  const logId = auditLog.getLogId();
  const { size } = auditLog.readOwn(0, 0);
  const saved = (await findJsonFile(path)) as Position | undefined;
  let next = Math.max(0, size - PAGE_SIZE);
  const save = (): Promise<void> => replaceFile(path, JSON.stringify({ logId, next } satisfies Position));
  if (saved === undefined) await save();
  else next = saved.logId === logId && saved.next <= size ? saved.next : 0;
  for (let page = 0; page < PAGES_MAX && next < size; page += 1) {
    const { entries } = auditLog.readOwn(next, PAGE_SIZE);
    await send(entries.map((entry, offset) => auditMessageOf(parts, entry, logId, next + offset)));
    next += entries.length;
    await save();
  }
}

function listEvents(
  parts: Parts,
  alert: Alert,
): readonly { readonly key: string; readonly message: SyslogMessage }[] {
  const { alertId, code, severity, raisedWallMs, clearedWallMs } = alert;
  const text = alarmTextOf(parts, alert);
  const eventOf = (state: string, level: number, wallMs: number) => ({
    key: `${alertId} ${state}`,
    message: {
      kind: 'alarm' as const,
      severity: level,
      wallMs,
      fields: { alert: alertId, code, state, text },
    },
  });
  return [
    eventOf(severity, SEVERITY[severity], raisedWallMs),
    ...(clearedWallMs === null ? [] : [eventOf('cleared', SEVERITY.notice, clearedWallMs)]),
  ];
}

/** Every node sends every alert, because the node that has raised it may be the one that cannot reach the server. */
export async function forwardAlarms(parts: Parts, send: SendSyslog): Promise<void> {
  const path = `${parts.storageFolders.audit}/syslog-alarms.json`;
  const sent = new Set((await findJsonFile(path)) as readonly string[] | undefined);
  const events = parts.alerts.history.recent
    .toReversed()
    .flatMap((alert) => (isNotice(alert) ? [] : listEvents(parts, alert)));
  const due = events.filter(({ key }) => !sent.has(key));
  if (due.length === 0) return;
  await send(due.map(({ message }) => message));
  await replaceFile(path, JSON.stringify(events.map(({ key }) => key)));
}
