/** `wardline report verify`: checks a downloaded report offline. */
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { Command } from 'commander';
import { withoutRetiredCas } from '#cluster/base/ca-file.js';
import { formatServiceName } from '#cluster/pki/credentials.js';
import { reportErrors } from '../report/errors.js';
import { findAuditCosigners, type Report } from '../report/report.js';
import { findFileSigner } from '../report/signed-file.js';

interface Verdict {
  readonly isValid: boolean;
  readonly message: string;
  readonly signer?: string;
}

async function read<T>(path: string, parse: (bytes: Buffer) => T): Promise<T> {
  try {
    return parse(await readFile(path));
  } catch (error) {
    throw reportErrors.REPORT_UNREADABLE({ path, problem: (error as Error).message }, error);
  }
}

function judge(file: Buffer, ca: string): Verdict {
  const name = findFileSigner(file, ca);
  if (name?.service !== 'admin')
    return {
      isValid: false,
      message:
        "NOT VALID: the file has been changed, is not a report, or was not signed by a panel of this CA's site.",
    };
  const signer = formatServiceName(name);
  const caveat =
    findFileSigner(file, withoutRetiredCas(ca)) === undefined
      ? ' Its CA is retired: if that key was stolen, download the report again.'
      : '';
  const message = `Valid: signed by ${signer}, and unchanged since.${caveat}`;
  if (file.toString('latin1', 0, 4) === '%PDF') return { isValid: true, message, signer };
  const { operation } = JSON.parse(file.toString()) as Report;
  const cosigners = findAuditCosigners(operation, ca);
  if (cosigners === undefined)
    return { isValid: false, message: 'NOT VALID: the audit proof does not cover this result.', signer };
  const { index, signedHead } = operation.proof;
  const entry = `entry ${String(index)} of the audit log ${signedHead.head.logId}`;
  return {
    isValid: true,
    message: `${message}\nThe result (${operation.state}) is ${entry}, co-signed by ${cosigners.join(', ') || 'no other node'}.`,
    signer,
  };
}

async function verify(path: string, options: { readonly ca: string; readonly json?: true }): Promise<void> {
  // The file may be DER, or PEM with the site's retired CAs.
  const ca = await read(options.ca, (bytes) => new X509Certificate(bytes).toString() + bytes.toString());
  const verdict = judge(await read(path, (bytes) => bytes), ca);
  process.stdout.write(`${options.json === true ? JSON.stringify(verdict, null, 2) : verdict.message}\n`);
  if (!verdict.isValid) process.exitCode = 1;
}

export function addReportCommands(program: Command): void {
  program
    .command('report')
    .description('the signed reports of drills, promotions and failbacks')
    .command('verify <file>')
    .description('check a PDF or JSON report offline; exits with 1 if it is not valid')
    .requiredOption('--ca <file>', "the cluster CA's certificate")
    .option('--json', 'print the result as JSON')
    .action(verify);
}
