/**
 * Forwards the journal to the syslog server. Only the sources listed here leave the machine: the journal also holds the
 * founders' codes, and whatever rtpengine, Redis and rqlited print about calls and rows.
 */
import { findFileText, replaceFile } from '#cluster/base/durable-file.js';
import { fieldsOf, findJson, type Fields } from '#cluster/base/json.js';
import { SEVERITY, type SendSyslog, type SyslogMessage } from '#cluster/outbound/syslog.js';
import { scrub } from './scrub.js';

const PAGE_SIZE = 1000;
/** The caller reads the settings again after this many pages. */
const PAGES_MAX = 20;
const TEXT_LENGTH_MAX = 500;
const LEVELS = new Map<unknown, number>([
  ['warn', SEVERITY.warning],
  ['error', SEVERITY.error],
  ['fatal', SEVERITY.critical],
]);
const SYSTEM_UNITS = ['chrony.service', 'mdmonitor.service', 'smartmontools.service'];
const LOGIN_PROGRAMS = ['sshd', 'sshd-session', 'login', 'systemd-logind'];

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const clean = (value: unknown): string => scrub(textOf(value)).slice(0, TEXT_LENGTH_MAX);

/** Keeps the fixed text of a log line and its error code. All values stay on the machine. */
function findServiceMessage(source: string, line: string): Omit<SyslogMessage, 'wallMs'> | undefined {
  const { level, msg, err } = fieldsOf(findJson(line));
  const { code, message } = fieldsOf(err);
  const severity = LEVELS.get(level);
  if (severity === undefined) return undefined;
  // pino gives a line without a text the message of its error, which may quote another system.
  const text = textOf(message).includes(textOf(msg)) ? '' : clean(msg);
  return {
    kind: 'service',
    severity,
    fields: { source, text, code: /^[A-Z][A-Z0-9_]{2,63}$/.exec(textOf(code))?.[0] },
  };
}

/** The fields that start with an underscore are set by journald, and not by the sender. */
function findMessage(entry: Fields): Omit<SyslogMessage, 'wallMs'> | undefined {
  const [unit, program] = [textOf(entry['_SYSTEMD_UNIT']), textOf(entry['_COMM'])];
  // Any user can choose a tag, so only root's counts.
  if (
    entry['_UID'] === '0' &&
    entry['SYSLOG_IDENTIFIER'] === 'wardline-console' &&
    entry['_TRANSPORT'] === 'syslog'
  )
    return {
      kind: 'login',
      severity: SEVERITY.notice,
      fields: { source: 'console', text: clean(entry['MESSAGE']) },
    };
  const service = /^wardline-(.+)\.service$/.exec(unit)?.[1];
  if (service !== undefined) return findServiceMessage(service, textOf(entry['MESSAGE']));
  const severity = Number(/^[0-7]$/.exec(textOf(entry['PRIORITY']))?.[0] ?? SEVERITY.info);
  const isKernel = entry['_TRANSPORT'] === 'kernel';
  const isLogin = entry['_UID'] === '0' && LOGIN_PROGRAMS.includes(program);
  const isFault = (isKernel || entry['_PID'] === '1') && severity <= SEVERITY.warning;
  if (!isLogin && !isFault && !SYSTEM_UNITS.includes(unit)) return undefined;
  const fields = { source: isKernel ? 'kernel' : program, text: clean(entry['MESSAGE']) };
  return { kind: isLogin ? 'login' : 'system', severity, fields };
}

/**
 * Sends what follows the saved cursor. The first run starts one page before the journal's end.
 * @throws The error of `journalctl` or `send`. The next run then repeats that page.
 */
export async function forwardJournal(
  cursorFile: string,
  journalctl: (...options: string[]) => Promise<string>,
  send: SendSyslog,
): Promise<void> {
  for (let page = 0; page < PAGES_MAX; page += 1) {
    const cursor = await findFileText(cursorFile);
    const output = await journalctl(
      '--quiet',
      '--all',
      '--output=json',
      '--output-fields=MESSAGE,PRIORITY,SYSLOG_IDENTIFIER,_COMM,_PID,_SYSTEMD_UNIT,_TRANSPORT,_UID',
      `--lines=${String(PAGE_SIZE)}`,
      ...(cursor === undefined ? [] : [`--after-cursor=${cursor}`]),
    );
    const entries = output
      .split('\n')
      .map((line) => fieldsOf(findJson(line)))
      .filter((entry) => '__CURSOR' in entry);
    if (entries.length === 0) return;
    await send(
      entries.flatMap((entry) => {
        const message = findMessage(entry);
        return message === undefined
          ? []
          : [{ ...message, wallMs: Number(entry['__REALTIME_TIMESTAMP']) / 1000 }];
      }),
    );
    await replaceFile(cursorFile, textOf(entries.at(-1)?.['__CURSOR']));
    if (entries.length < PAGE_SIZE) return;
  }
}
