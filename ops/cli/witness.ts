/** `wardline witness`: a data-sharing partner verifies and co-signs the hospital's audit logs. It needs no site or root. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { request, type RequestOptions } from 'node:https';
import { InvalidArgumentError, type Command } from 'commander';
import { findFileText, replaceFile } from '#cluster/base/durable-file.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { findInvalidParam } from '#cluster/base/params.js';
import { witnessErrors } from '../witness/errors.js';
import { stateSchema, Witness, type AskNode, type Finding, type WitnessState } from '../witness/witness.js';

interface WitnessFlags extends Readonly<Record<'cert' | 'key' | 'signingKey' | 'siteCa' | 'state', string>> {
  readonly cacert?: string;
  readonly entry?: readonly string[];
  readonly acceptLog?: readonly string[];
}

const TIMEOUT_MS = 15_000;
const ANSWER_CHARACTERS_MAX = 100_000;
const LABELS = { ok: 'OK', failed: 'FAILED', unchecked: 'NOT CHECKED' } as const;

/** Reports any failure of `use` as a problem of the file. */
async function withFile<T>(path: string, use: () => Promise<T>): Promise<T> {
  try {
    return await use();
  } catch (error) {
    throw witnessErrors.WITNESS_BAD_FILE({ path, problem: describeErrorChain(error) });
  }
}

function readPem(path: string, check: (pem: string) => unknown): Promise<string> {
  return withFile(path, async () => {
    const pem = await readFile(path, 'utf8');
    check(pem);
    return pem;
  });
}

function readState(path: string): Promise<WitnessState> {
  return withFile(path, async () => {
    const text = await findFileText(path);
    const state: unknown = text === undefined ? { heads: [], conflicts: [], replaced: [] } : JSON.parse(text);
    if (findInvalidParam(stateSchema, state) !== undefined)
      throw new Error('it is not the state of a witness');
    return state as WitnessState;
  });
}

function connect(url: string, tls: RequestOptions): AskNode {
  return async (path, body) => {
    const method = body === undefined ? 'GET' : 'POST';
    const sent = request(new URL(path, url), {
      ...tls,
      method,
      agent: false,
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const [response] = (await once(sent.end(body && JSON.stringify(body)), 'response')) as [IncomingMessage];
    // A later failure also ends the response.
    sent.on('error', () => undefined);
    let text = '';
    for await (const chunk of response.setEncoding('utf8')) {
      text += String(chunk);
      if (text.length > ANSWER_CHARACTERS_MAX) throw new Error('the answer is too long');
    }
    if (response.statusCode !== 200)
      throw new Error(`HTTP ${String(response.statusCode)} ${text.slice(0, 400)}`);
    return JSON.parse(text) as unknown;
  };
}

async function run(urls: readonly string[], flags: WitnessFlags): Promise<void> {
  const readCertificate = (path: string): Promise<string> => readPem(path, (pem) => new X509Certificate(pem));
  const tls = {
    cert: await readCertificate(flags.cert),
    key: await readPem(flags.key, createPrivateKey),
    ...(flags.cacert === undefined ? {} : { ca: await readCertificate(flags.cacert) }),
  };
  const witness = new Witness(await readState(flags.state), {
    ca: await readCertificate(flags.siteCa),
    signingKey: createPrivateKey(await readPem(flags.signingKey, createPrivateKey)),
    receipts: flags.entry ?? [],
    acceptedLogIds: flags.acceptLog ?? [],
    save: (state) =>
      withFile(flags.state, () => replaceFile(flags.state, JSON.stringify(state, undefined, 2))),
  });
  const findings: Finding[] = [];
  for (const url of urls) {
    try {
      findings.push(...(await witness.check(connect(url, tls))));
    } catch (error) {
      if (isOperatingError(error)) throw error;
      const { message } = witnessErrors.WITNESS_NO_ANSWER({ url, problem: describeErrorChain(error) });
      findings.push({ outcome: 'unchecked', text: message });
    }
  }
  findings.push(...witness.findUnchecked());
  // The hospital must not be able to add lines or send escape sequences to the terminal.
  for (const { outcome, text } of findings)
    process.stdout.write(`${LABELS[outcome]}: ${text.replaceAll(/\p{C}/gu, '?')}\n`);
  if (findings.some(({ outcome }) => outcome === 'unchecked')) process.exitCode = 2;
  if (findings.some(({ outcome }) => outcome === 'failed')) process.exitCode = 3;
}

function addReceipt(receipt: string, earlier: readonly string[] = []): readonly string[] {
  if (!/^[\w-]+\/\d{1,15}$/.test(receipt))
    throw new InvalidArgumentError('Enter the value of an X-Audit-Entry header.');
  return [...earlier, receipt];
}

export function addWitnessCommand(program: Command): void {
  program
    .command('witness')
    .description(
      "Verifies and co-signs a hospital's audit logs as its data-sharing partner. Exits with 3 if a log was rewritten, and with 2 if one could not be checked.",
    )
    .argument('<url...>', 'the partner API of each node, such as https://10.0.0.1:8445')
    .requiredOption('--cert <file>', 'your client certificate')
    .requiredOption('--key <file>', 'its private key')
    .requiredOption('--signing-key <file>', 'your private signing key')
    .requiredOption('--site-ca <file>', "the hospital's site CA, whose fingerprint is in the agreement")
    .requiredOption('--state <file>', 'where the witness keeps the heads; it is created by the first run')
    .option('--cacert <file>', "the partner API's certificate or its CA, unless a public CA has issued it")
    .option('--entry <receipt>', 'also proves that this request is in the log; can be repeated', addReceipt)
    .option('--accept-log <id...>', "accepts a new log in the place of its node's earlier one")
    .action(run);
}
