/**
 * Checks whether this machine is fit to be a node and its documents leave no caller alone, and writes what the node needs.
 *
 *     node dist/firmware-config/preflight/check-main.js SITE.json NODE.json \
 *       [--telephony FILE --routing FILE] [--render DIR]
 *
 * Prints "ok" and ends with 0, or one problem per line with its fix and ends with 1; 2 for wrong arguments. With
 * --render every rendered file is written below DIR, also when the machine has problems: the documents are in order then.
 * Only on another machine than the node's nothing is written to "/". A node that takes calls is rendered from four
 * documents, a witness from two.
 */
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { RealClock } from '../../cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '../../cluster/base/errors.js';
import { describeProblem } from '../validate/problems.js';
import { readCallDocuments, readDocuments, type CallDocumentPaths } from '../load/read-config.js';
import { renderNode } from '../render/render-node.js';
import { renderSystem } from '../render/render-system.js';
import { writeRendered } from '../render/write-rendered.js';
import type { SiteNode } from '../schema/site.js';
import { refuseForgottenChanges } from './changed-in-panel.js';
import { decideDispatchProblems } from './decide-dispatch-problems.js';
import { decideNumberProblems } from './decide-number-problems.js';
import { decidePasswordProblems } from './decide-password-problems.js';
import { decideWorldProblems } from './decide-host-problems.js';
import { refuseLeadingZeros } from './leading-zeros.js';
import { readWorldFacts } from './read-host-facts.js';
import type { WorldFacts } from './host-facts.js';

const USAGE =
  'usage: check-main.js SITE.json NODE.json [--telephony FILE --routing FILE] [--render DIR]\n' +
  'A full node is rendered from all four documents.\n';

interface CheckArguments {
  readonly site: string;
  readonly node: string;
  readonly calls?: CallDocumentPaths;
  readonly renderFolder?: string;
}

/** @returns undefined for arguments that are not understood */
function findArguments(args: readonly string[]): CheckArguments | undefined {
  try {
    const text = { type: 'string' } as const;
    const options = { render: text, telephony: text, routing: text };
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    const [site, node, ...rest] = positionals;
    const { render, telephony, routing } = values;
    if (site === undefined || node === undefined || rest.length > 0) return undefined;
    const folder = render === undefined ? {} : { renderFolder: render };
    if (telephony === undefined && routing === undefined) return { site, node, ...folder };
    if (telephony === undefined || routing === undefined) return undefined;
    return { site, node, calls: { telephony, routing }, ...folder };
  } catch {
    return undefined;
  }
}

/** Set up all the same, it would come up as a second node of that name, beside the one that lives. */
function isOtherMachine({ interfaces }: WorldFacts, { address }: SiteNode): boolean {
  return ![...interfaces.values()].flat().includes(address);
}

async function main(): Promise<number> {
  const args = findArguments(process.argv.slice(2));
  if (args === undefined) {
    process.stderr.write(USAGE);
    return 2;
  }
  const { site, node, own } = await readDocuments(['--site', args.site, '--node', args.node]);
  const calls = args.calls === undefined ? undefined : await readCallDocuments(args.calls, site);
  refuseLeadingZeros('site', site);
  refuseLeadingZeros('telephony', calls?.telephony);
  if (args.renderFolder !== undefined && own.role === 'full' && calls === undefined) {
    process.stderr.write(USAGE);
    return 2;
  }
  if (calls !== undefined) await refuseForgottenChanges({ ...calls, site }, `${node.paths.data}/calls`);
  const { mtimeMs: builtAtMs } = await stat(fileURLToPath(import.meta.url));
  const facts = await readWorldFacts({
    site,
    node,
    wallMs: new RealClock().wallMs(),
    builtAtMs,
    ...(calls === undefined ? {} : { telephony: calls.telephony }),
  });
  if (args.renderFolder !== undefined) {
    if (resolve(args.renderFolder) === '/' && isOtherMachine(facts, own))
      process.stderr.write(`nothing is written: this machine does not have the address of node ${own.id}\n`);
    else
      await writeRendered([...renderNode(site, node, calls), ...renderSystem(site, node)], args.renderFolder);
  }
  if (facts.isClockSynchronised === undefined)
    process.stderr.write(
      'warning: nobody could say whether time servers set the clock; see to it (chronyc tracking)\n',
    );
  // No reason to stop an upgrade half-way: it worked yesterday.
  for (const one of calls === undefined ? [] : decidePasswordProblems(calls.telephony))
    process.stderr.write(`warning: ${describeProblem(one)}\n`);
  const problems = [
    ...decideWorldProblems(facts, site, node),
    ...(calls === undefined
      ? []
      : [...decideDispatchProblems(site, calls), ...decideNumberProblems(calls.routing)]),
  ];
  process.stdout.write(`${problems.map(describeProblem).join('\n') || 'ok'}\n`);
  return problems.length === 0 ? 0 : 1;
}

// Root's own may keep from services what they have to read; secrets have their own mode.
process.umask(0o022);
try {
  process.exitCode = await main();
} catch (error) {
  const action = isOperatingError(error) ? `\n${error.action}` : '';
  process.stderr.write(`${describeErrorChain(error)}${action}\n`);
  process.exitCode = 1;
}
