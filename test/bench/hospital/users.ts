/** Prepares the site for the simulated users, and runs their process (users-main.ts). */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { getSpace, sourceAddressOf } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { diesWithParent, inNamespace, run, withHighPriority } from '#ops/tooling/lab/shell.js';
import { largeSeats } from '#test/support/box/large-hospital.js';
import { clock } from '#test/support/box/test-box.js';
import { accountOf, AGENTS } from './plan.js';
import type { Sample } from './samples.js';

export interface UsersOptions extends Pick<Box['site'], 'ports' | 'timeZone'> {
  readonly agents: readonly { readonly agentId: string; readonly token: string }[];
  /** The users take them in turn. */
  readonly addresses: readonly string[];
  /** If given, each agent also opens a list this often. */
  readonly listMs?: number | undefined;
}

const SET_UP_MS = 120_000;

const programOf = (name: string): string[] => [
  process.execPath,
  fileURLToPath(new URL(name, import.meta.url)),
];

export async function addAccounts(box: Box, count: number): Promise<UsersOptions['agents']> {
  const agentIds = largeSeats(count).map(({ agent }) => agent);
  const command = [
    ...programOf('accounts-main.js'),
    `${box.stateFolder}/a`,
    await box.rootOf('a'),
    ...agentIds.map(accountOf),
  ];
  const printed = await run(inNamespace(getSpace(box.plan, 'a').namespace, command), {
    clock,
    deadlineMs: SET_UP_MS,
  });
  return (JSON.parse(printed) as string[]).map((token, index) => ({ agentId: agentIds[index] ?? '', token }));
}

async function enableChat(box: Box): Promise<void> {
  const { settings, version } = await box.runService('a', 'readChatSettings');
  const trustedProxies = [sourceAddressOf(box.plan, 'his')];
  await box.runService('a', 'saveChatSettings', {
    settings: { ...settings, isEnabled: true, publicUrl: 'https://chat.hospital.example', trustedProxies },
    version,
    by: 'bench',
  });
}

export interface Users {
  /** For each chat, the time from the patient's first attempt until an agent had read the message. */
  readonly assignmentsMs: readonly number[];
  /** Starts the traffic, and measures for the given time after `RAMP_MS`. */
  readonly measure: (measuredMs: number) => Promise<readonly Sample[]>;
}

/** Resolves once every chat has an agent, for which the agents must be ready. The process runs until `stop` is aborted. */
export async function startUsers(
  box: Box,
  stop: AbortSignal,
  listMs: UsersOptions['listMs'],
): Promise<Users> {
  const { ports, timeZone } = box.site;
  await enableChat(box);
  const options: UsersOptions = {
    agents: await addAccounts(box, AGENTS),
    addresses: box.site.nodes.flatMap(({ serviceAddress }) => serviceAddress ?? []),
    ports,
    timeZone,
    listMs,
  };
  const command = diesWithParent(withHighPriority([...programOf('users-main.js'), JSON.stringify(options)]));
  const [file, ...words] = inNamespace(getSpace(box.plan, 'his').namespace, command);
  const child = spawn(file, words, {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    detached: true,
    signal: stop,
  });
  const ended = once(child, 'exit').then(() => Promise.reject(new Error('the simulated users have crashed')));
  const tooLate = clock
    .sleep(SET_UP_MS, stop)
    .then(() => Promise.reject(new Error('not every chat has reached an agent')));
  const [assignmentsMs] = (await Promise.race([once(child, 'message'), ended, tooLate])) as [number[]];
  const measure: Users['measure'] = async (measuredMs) => {
    child.send(measuredMs);
    const [samples] = (await Promise.race([once(child, 'message'), ended])) as [readonly Sample[]];
    return samples;
  };
  return { assignmentsMs, measure };
}
