/** `wardline audit`: verifies an export of the audit log, without a site, a network or root. */
import { readFile } from 'node:fs/promises';
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { FoundEntry, LogProblem, LogReport } from '#cluster/audit/audit-port.js';
import { auditErrors } from '#cluster/audit/errors.js';
import { fingerprintOf, verifyExport, type ExportReport } from '#cluster/audit/verify-export.js';
import { describeErrorChain } from '#cluster/base/errors.js';

interface VerifyFlags {
  readonly ca?: string;
  readonly caFingerprint?: string;
  readonly earlier?: string;
  readonly subject?: string;
  readonly json?: true;
}

const PROBLEMS: Readonly<Record<LogProblem['kind'], string>> = {
  edited: 'entry {index} was edited',
  deleted: 'entry {index} was deleted',
  inserted: 'entry {index} was inserted',
  reordered: 'entries were reordered, starting at entry {index}',
  truncated: 'the log was truncated: the entries from {index} on are missing',
  forked: 'the log was forked: its node signed two histories, which first differ at entry {index}',
  uncovered: 'no signed head covers the entries from {index} on',
  behind: 'the entries from {index} on had not been replicated yet; export again',
};

const timeText = (wallMs: number): string => new Date(Math.min(wallMs, 8.64e15)).toISOString();

function describeLog({ logId, size, verifiedHead, sm2, cosigners, problem }: LogReport): readonly string[] {
  if (problem !== null) {
    const { kind, index, lastIndex } = problem;
    const where = index === lastIndex ? String(index) : `${String(index)} to ${String(lastIndex)}`;
    return [`Log ${logId}: FAILED: ${PROBLEMS[kind].replace('{index}', where)}`];
  }
  return [
    `Log ${logId}: intact, ${String(size)} entries, root ${verifiedHead?.rootHash ?? '(empty)'}`,
    ...(sm2 === undefined ? [] : [`  SM2 signature: ${String(sm2.size)} entries, key ${sm2.publicKey}`]),
    ...cosigners.map(
      (one) => `  co-signed by ${one.name}: ${String(one.size)} entries, ${timeText(one.wallMs)}`,
    ),
  ];
}

function describeAccess({ wallMs, actor, detail, logId, index, isSigned }: FoundEntry): string {
  const { action = '', grantId = '' } = detail;
  const place = `log ${logId}, entry ${String(index)}${isSigned ? '' : ', NOT VERIFIED'}`;
  return `  ${timeText(wallMs)}  account ${actor}  ${action}  grant ${grantId}  (${place})`;
}

function describeAccesses({ accesses, isValid, wallMs }: ExportReport, callId: string): readonly string[] {
  if (accesses !== null && accesses.length > 0)
    return [
      `Accesses to the recording of call ${callId}${isValid ? '' : ' (the list may be incomplete)'}:`,
      ...accesses.map(describeAccess),
    ];
  return isValid
    ? [`The recording of call ${callId} was never accessed up to ${timeText(wallMs)}.`]
    : [
        `No access to the recording of call ${callId} was found, but this export cannot prove that there was none.`,
      ];
}

function listLimits({ caCheck, earlierWallMs, logs, unreachable, wallMs }: ExportReport): readonly string[] {
  const notCosigned = logs.flatMap(({ logId, size, cosigners }) => {
    const from = Math.max(0, ...cosigners.map((one) => one.size));
    return from < size
      ? `that the node of log ${logId} did not rewrite its entries from ${String(from)} on (no co-signature)`
      : [];
  });
  return [
    ...(caCheck === 'unchecked' ? ['that the file comes from your site: pass --ca or --ca-fingerprint'] : []),
    ...(earlierWallMs === null ? ['that it extends an earlier export: pass --earlier'] : []),
    ...unreachable.map((name) => `that it contains everything that ${name} has seen (it did not answer)`),
    ...notCosigned,
    'that the exporting panel listed every log and head; only an earlier export or one from another node shows that',
    `anything that happened after ${timeText(wallMs)}`,
  ];
}

function listFailures({
  exportedBy,
  caCheck,
  logs,
  isComplete,
  unreachable,
}: ExportReport): readonly string[] {
  const areLogsIntact = logs.every(({ problem }) => problem === null);
  return [
    ...(caCheck === 'differs' ? ['the file was made under a different CA than the one given'] : []),
    ...(exportedBy === null ? ['the first line was changed after the export: its signature is invalid'] : []),
    ...(areLogsIntact ? [] : ['at least one log did not verify']),
    ...(areLogsIntact && !isComplete
      ? [`entries may be missing, because ${unreachable.join(', ')} did not answer`]
      : []),
  ];
}

function describeReport(report: ExportReport, subject: string | undefined): readonly string[] {
  const { siteId, exportedBy, wallMs, caFingerprint, caCheck, earlierWallMs, logs, isValid } = report;
  const verdict = isValid
    ? [
        'VERIFIED',
        'Proven: no entry was edited, deleted, inserted or reordered, and each log matches all signed heads in the file.',
        ...(earlierWallMs === null ? [] : [`Proven: it extends the export of ${timeText(earlierWallMs)}.`]),
        'Not proven:',
        ...listLimits(report).map((limit) => `  - ${limit}`),
      ]
    : [`FAILED: ${listFailures(report).join('; ')}.`];
  return [
    `Export of site ${siteId}, made by ${exportedBy ?? 'an unknown signer'} at ${timeText(wallMs)}`,
    `CA fingerprint (SHA-256): ${caFingerprint} (${caCheck})`,
    '',
    ...logs.flatMap(describeLog),
    '',
    ...(subject === undefined ? [] : [...describeAccesses(report, subject), '']),
    ...verdict,
    // A forged file must not be able to add lines or send escape sequences to the terminal.
  ].map((line) => line.replaceAll(/\p{C}/gu, '?'));
}

function parseFingerprint(text: string): string {
  const hex = text.replaceAll(':', '').toLowerCase();
  if (!/^[0-9a-f]{64}$/.test(hex))
    throw new InvalidArgumentError('Enter a SHA-256 fingerprint: 64 hexadecimal digits.');
  return hex;
}

async function readFingerprint(path: string): Promise<string> {
  const certificate = await readFile(path).catch((error: unknown) => {
    throw auditErrors.AUDIT_BAD_EXPORT({ path, problem: describeErrorChain(error) });
  });
  return fingerprintOf(certificate, path);
}

async function verify(
  path: string,
  { ca, caFingerprint, earlier, subject, json }: VerifyFlags,
): Promise<void> {
  const report = await verifyExport(path, {
    caFingerprint: ca === undefined ? caFingerprint : await readFingerprint(ca),
    earlierPath: earlier,
    subject,
  });
  const text = json === true ? JSON.stringify(report, null, 2) : describeReport(report, subject).join('\n');
  process.stdout.write(`${text}\n`);
  if (!report.isValid) process.exitCode = 1;
}

export function addAuditCommands(program: Command): void {
  program
    .command('audit')
    .description('Works with exports of the audit log.')
    .command('verify')
    .description(
      'Verifies an export offline. Exits with 0 if it is intact and complete, and otherwise with 1.',
    )
    .argument('<file>', "an export from the panel's audit page")
    .option('--ca <file>', "the site's CA certificate, from a source other than the export")
    .addOption(
      new Option('--ca-fingerprint <hex>', 'the SHA-256 fingerprint of that certificate')
        .argParser(parseFingerprint)
        .conflicts('ca'),
    )
    .option('--earlier <file>', 'an earlier export, which this one must extend')
    .option('--subject <call-id>', "lists the accesses to this call's recording")
    .option('--json', 'prints the result as JSON')
    .action(verify);
}
