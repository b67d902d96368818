/**
 * Compares a sheet of agents with the site, and changes nothing. A plan has only what the user's roles allow, so where
 * duties are separated, a security administrator and an operator each import the same sheet.
 */
import type { Directory } from '#appliance/business/base/directory.js';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { AGENT_MANAGERS, isOperator, mayManageAgent } from '#appliance/business/base/model/supervised.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { PhoneInput } from '#cluster/schema/devices.js';
import { configHints } from '#cluster/schema/hints.js';
import type { TelephonyAgent } from '#cluster/schema/telephony.js';
import { assignedRolesOf } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { importHints } from '#cluster/tabular/hints.js';
import type { ImportRow, ReportProblem } from '#cluster/tabular/map-table.js';
import { isPlainAgent } from '#web-admin/auth/model/plain-agent.js';
import { ACCOUNT_NAME } from '../../platform/login/schemas.js';
import { mayLink } from '../../telephony/agents/check-supervisor.js';
import { hints as agentHints } from '../../telephony/agents/messages.js';
import { listConflicts } from '../../telephony/phones/change-devices.js';
import { guessVendor } from '../../telephony/phones/model/vendors.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { isSameSet, type Agent } from './model/people.js';
import type { PersonRow } from './sheet.js';
import { hasHospitalLogin } from './unfinished.js';

interface Planning {
  readonly parts: Parts;
  readonly user: AccountRecord;
  readonly directory: Directory;
  readonly report: ReportProblem;
}

/** A row, and what the site already has of that person. */
interface Match extends ImportRow<PersonRow> {
  readonly username: string | undefined;
  readonly wantsAccount: boolean;
  readonly knownAgent: Agent | undefined;
  readonly knownAccount: AccountRecord | undefined;
}

export interface PersonPlan extends Match {
  readonly action: 'add' | 'change' | 'unchanged';
  readonly savesAccount: boolean;
  /** Still with its earlier seat, because a new phone has no ID yet. */
  readonly agent: Omit<TelephonyAgent, 'pinHash'> | undefined;
  readonly newPhone: PhoneInput | undefined;
}

/** Lists pad names of two characters with a space. */
const isSameName = (one: string, other: string): boolean =>
  one.replaceAll(/\s/g, '') === other.replaceAll(/\s/g, '');

function match({ parts, directory }: Planning, row: ImportRow<PersonRow>): Match {
  const { cache } = parts.identity.options;
  const wantsAccount = row.value.createsAccount ?? !hasHospitalLogin(parts.identity);
  const knownAgent = directory.agents.find(({ id }) => id === row.value.agentId);
  const username = (
    row.value.username ??
    knownAgent?.account ??
    (wantsAccount ? row.value.agentId : undefined)
  )?.toLowerCase();
  return { ...row, username, wantsAccount, knownAgent, knownAccount: cache.findByName(username ?? '') };
}

/** A mistyped cell must not hand one person's account to another. Returns the fix. */
function findUsernameProblem(directory: Directory, one: Match): string | undefined {
  const { value, username, knownAgent, knownAccount } = one;
  if (username === undefined) return undefined;
  const linked = knownAgent?.account?.toLowerCase();
  if (linked !== undefined && linked !== username) return fillHint(hints.personHasAccount, { name: linked });
  const hasOtherOwner =
    knownAccount !== undefined && !isSameName(knownAccount.displayName, value.displayName);
  if (linked === undefined && (hasOtherOwner || findAgent(directory, username)))
    return hints.personNameTaken.en;
  if (knownAccount !== undefined) return knownAccount.isDisabled ? hints.personHasLeft.en : undefined;
  return one.wantsAccount && !ACCOUNT_NAME.test(username) ? configHints.accountName.en : undefined;
}

function checkIdentity({ directory, report }: Planning, one: Match, all: readonly Match[]): void {
  const { line, value, username, knownAgent } = one;
  if (knownAgent !== undefined && !isSameName(knownAgent.name, value.displayName))
    report(line, 'agentId', fillHint(hints.personIdTaken, { name: knownAgent.name }));
  const first = all.find(
    (other) => other.line < line && username !== undefined && other.username === username,
  );
  const fix = first
    ? fillHint(importHints.repeatedCell, { line: first.line })
    : findUsernameProblem(directory, one);
  if (fix !== undefined) report(line, 'username', fix);
}

function savesAccountOf({ user }: Planning, { value, wantsAccount, knownAccount: known }: Match): boolean {
  if (!user.roles.includes('securityAdministrator')) return false;
  if (known === undefined) return wantsAccount;
  // A supervisor's departments are rights, which a list of agents does not decide.
  return (
    known.origin === undefined &&
    isPlainAgent(assignedRolesOf(known)) &&
    !isSameSet(known.departments, value.departments)
  );
}

/** Applies a supervisor's limits, like `checkSupervisor`. Returns the username that the agent gets. */
function checkLimits(
  { parts, user, report }: Planning,
  { line, value, username, knownAgent, knownAccount }: Match,
): string | undefined {
  if (![value, knownAgent ?? value].every(({ departments }) => mayManageAgent(user, departments)))
    report(line, 'departments', agentHints.ownDepartments.en);
  // A security administrator creates this account for the agent. Any other free name may be meant for another person.
  const isOwnId =
    username === value.agentId && knownAccount === undefined && !hasHospitalLogin(parts.identity);
  if (
    username === undefined ||
    isOwnId ||
    isOperator(user) ||
    knownAgent?.account !== undefined ||
    mayLink(parts, user, username)
  )
    return username;
  if (value.username !== undefined) report(line, 'username', agentHints.agentAccountName.en);
  return undefined;
}

/** An empty cell keeps the agent's value. Returns undefined if there is nothing to save. */
function planAgent(planning: Planning, one: Match): PersonPlan['agent'] {
  if (!AGENT_MANAGERS.some((role) => planning.user.roles.includes(role))) return undefined;
  const { agentId: id, displayName, departments, skills, extension } = one.value;
  const account = checkLimits(planning, one);
  const fields = { id, departments, ...(account !== undefined && { account }) };
  const known = one.knownAgent;
  if (known === undefined) return { ...fields, name: displayName, skills: skills ?? [], language: 'zh' };
  const usual = planning.directory.seats.find((seat) => seat.id === known.seatId);
  const isUnchanged =
    isSameSet(known.departments, departments) &&
    isSameSet(known.skills, skills ?? known.skills) &&
    known.account?.toLowerCase() === account &&
    [undefined, usual?.extension].includes(extension);
  if (isUnchanged) return undefined;
  return {
    ...fields,
    name: known.name,
    skills: [...(skills ?? known.skills)],
    language: known.language === 'en' ? 'en' : 'zh',
    ...(usual && { seatId: usual.id }),
  };
}

/** Has call control check the new phones, for example against the dial plan. */
async function tryPhones(
  { parts, user, report }: Planning,
  added: ReadonlyMap<number, PhoneInput>,
): Promise<void> {
  const change = { kind: 'addPhones', phones: [...added.values()] } as const;
  for (const { index, path, fix } of await listConflicts(parts, { account: user }, change))
    report([...added.keys()][index] ?? 0, ['mac', 'vendor'].includes(path) ? path : 'extension', fix);
}

/** Returns the phones to add, by the first line that names each. An existing phone is never changed. */
async function planPhones(
  planning: Planning,
  rows: readonly Match[],
): Promise<ReadonlyMap<number, PhoneInput>> {
  const { parts, user, report } = planning;
  const added = new Map<number, PhoneInput>();
  if (!AGENT_MANAGERS.some((role) => user.roles.includes(role))) return added;
  const { phones } = await parts.commands.ask('calls', 'devices', {});
  for (const { line, value } of rows) {
    const { extension, departments, mac, vendor = guessVendor(mac ?? '') } = value;
    const known = [...phones, ...added.values()].find((phone) => phone.extension === extension);
    if (extension === undefined) {
      if (mac !== undefined) report(line, 'extension', hints.personPhoneNeeded.en);
    } else if (known !== undefined) {
      if (mac !== undefined && mac !== known.mac) report(line, 'mac', hints.personPhoneDiffers.en);
    } else if (isOperator(user))
      added.set(line, {
        extension,
        departments,
        ...(mac !== undefined && { mac }),
        ...(vendor && { vendor }),
      });
    else report(line, 'extension', hints.personPhoneUnknown.en);
  }
  if (added.size > 0) await tryPhones(planning, added);
  return added;
}

/** Returns a plan for each row, and reports every problem. */
export async function planImport(
  planning: Planning,
  rows: readonly ImportRow<PersonRow>[],
): Promise<readonly PersonPlan[]> {
  const matches = rows.map((row) => match(planning, row));
  const phones = await planPhones(planning, matches);
  return matches.map((one) => {
    checkIdentity(planning, one, matches);
    const [savesAccount, agent] = [savesAccountOf(planning, one), planAgent(planning, one)];
    const isNew = (savesAccount && !one.knownAccount) || (agent !== undefined && !one.knownAgent);
    const otherwise = savesAccount || agent !== undefined ? 'change' : 'unchanged';
    return { ...one, action: isNew ? 'add' : otherwise, savesAccount, agent, newPhone: phones.get(one.line) };
  });
}

/** The sheet replaces an agent's departments, so the preview names those that the agent would leave. */
export function describePlan(directory: Directory, { action, agent, knownAgent }: PersonPlan) {
  const left = directory.departments.filter(
    ({ id }) => knownAgent?.departments.includes(id) === true && agent?.departments.includes(id) === false,
  );
  if (left.length === 0) return action;
  const [en, zh] = [
    left.map(({ names }) => names.en).join(', '),
    left.map(({ names }) => names.zh).join('、'),
  ];
  return { caution: { en: `Leaves ${en}`, zh: `将移出${zh}` } };
}
