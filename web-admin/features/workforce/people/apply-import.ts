/**
 * Saves an accepted sheet of agents. Phones, accounts and agents share no transaction, so after a failure the same sheet
 * adds what is missing. The agents come last, because lost enrolment codes can be replaced for a group and PINs cannot.
 */
import type { Directory } from '#appliance/business/base/directory.js';
import type { StaffChangeRequest } from '#cluster/contracts/call-control.js';
import { startUnconfirmed } from '#cluster/store/identity/account-trust.js';
import { issueCode } from '#web-admin/auth/enrolment.js';
import type { Identity, Session } from '#web-admin/auth/identity.js';
import { withEnrolmentSlip } from '#web-admin/auth/slips.js';
import { addAccount, saveChange } from '../../platform/accounts/save-change.js';
import type { Slip } from '../../platform/accounts/schemas.js';
import { change } from '../../telephony/phones/change-devices.js';
import type { Parts } from './feature.js';
import type { PersonPlan } from './plan-import.js';

type Seats = readonly { readonly id: string; readonly extension: string }[];

async function addPhones(parts: Parts, session: Session, plans: readonly PersonPlan[]): Promise<Seats> {
  const phones = plans.flatMap(({ newPhone }) => newPhone ?? []);
  if (phones.length === 0) return [];
  return (
    await change(parts, session, { kind: 'addPhones', phones }, ['phonesImported', String(phones.length)])
  ).phones;
}

/** Creates an agent's restricted account, and returns its enrolment slip. */
export async function addAgentAccount(
  identity: Identity,
  by: string,
  person: { readonly name: string; readonly displayName: string; readonly departments: string[] },
): Promise<Slip> {
  const code = issueCode(identity);
  const record = startUnconfirmed(identity.newRecord({ ...person, roles: ['agent'], by }));
  await addAccount(identity, withEnrolmentSlip(identity, record, by, code), by);
  identity.audit(by, 'enrolmentSlipIssued', person.name, 'done', {});
  return { ...person, code: code.text };
}

async function saveAccount(parts: Parts, by: string, plan: PersonPlan): Promise<Partial<Slip> | undefined> {
  const { identity } = parts;
  const { username: name, knownAccount, savesAccount } = plan;
  const { displayName, departments } = plan.value;
  if (!savesAccount || name === undefined) return undefined;
  if (knownAccount !== undefined) {
    await saveChange(parts, knownAccount, { ...knownAccount, departments }, by);
    return undefined;
  }
  return addAgentAccount(identity, by, { name, displayName, departments });
}

/** Returns the PINs of the new agents by ID. */
async function saveAgents(
  { commands, identity, live }: Parts,
  { account: user }: Session,
  plans: readonly PersonPlan[],
  seats: Seats,
): Promise<ReadonlyMap<string, string>> {
  const { rng } = identity.options;
  const pins = new Map<string, string>();
  const changes: Extract<StaffChangeRequest, { kind: 'putAgent' }>[] = [];
  for (const { agent: planned, knownAgent, value } of plans) {
    if (planned === undefined) continue;
    const seat = seats.find(({ extension }) => extension === value.extension);
    const agent = { ...planned, ...(seat && { seatId: seat.id }) };
    if (knownAgent === undefined) {
      const pin = String(rng.integer(100_000, 999_999));
      pins.set(agent.id, pin);
      changes.push({ kind: 'putAgent', agent, pin });
    } else changes.push({ kind: 'putAgent', agent, seen: knownAgent.revision });
  }
  if (changes.length === 0) return pins;
  await commands.ask('calls', 'changeStaff', { change: { kind: 'batch', changes }, by: user.name });
  for (const { agent } of changes) identity.audit(user.accountId, 'agentChanged', agent.id, 'done', {});
  await live.refreshDirectory();
  return pins;
}

/** Returns a slip for each person who has a new enrolment code or PIN. */
export async function applyPlans(
  parts: Parts,
  session: Session,
  directory: Directory,
  plans: readonly PersonPlan[],
): Promise<Slip[]> {
  const seats = [...directory.seats, ...(await addPhones(parts, session, plans))];
  const logins: (Partial<Slip> | undefined)[] = [];
  for (const plan of plans) logins.push(await saveAccount(parts, session.account.accountId, plan));
  const pins = await saveAgents(parts, session, plans, seats);
  return plans.flatMap(({ value: { agentId, displayName, departments, extension } }, index) => {
    const [login, pin] = [logins[index], pins.get(agentId)];
    if (login === undefined && pin === undefined) return [];
    return {
      ...login,
      displayName,
      departments,
      agentId,
      ...(pin !== undefined && { pin }),
      ...(extension !== undefined && { extension }),
    };
  });
}
