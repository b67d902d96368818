/** The columns of a sheet of agents. It has no roles: every other role is confirmed one by one (ADR 71). */
import Type, { type Static } from 'typebox';
import type { Directory } from '#appliance/business/base/directory.js';
import { flag } from '#appliance/business/base/schemas.js';
import { PhoneInputSchema } from '#cluster/schema/devices.js';
import { AgentSchema } from '#cluster/schema/telephony.js';
import type { ImportFields } from '#cluster/tabular/map-table.js';
import { messages as loginMessages } from '../../platform/login/messages.js';
import { messages as agentMessages } from '../../telephony/agents/messages.js';
import { phoneFields } from '../../telephony/phones/import.js';
import { messages } from './messages.js';

const [agent, phone] = [AgentSchema.properties, PhoneInputSchema.properties];

export const PersonRow = Type.Object({
  agentId: agent.id,
  displayName: agent.name,
  departments: agent.departments,
  skills: Type.Optional(agent.skills),
  username: agent.account,
  createsAccount: Type.Optional(flag),
  extension: Type.Optional(phone.extension),
  mac: phone.mac,
  vendor: phone.vendor,
});
export type PersonRow = Static<typeof PersonRow>;

export const PERSON_WORDS =
  '员工 职工 人员 坐席 座席 客服 话务员 座机 话机 办公 电话 agent staff employee full desk phone'.split(' ');

/** The skills that have a name in both languages, and those that the site already uses. */
function listSkills({ agents, seats }: Directory) {
  const used = [...agents, ...seats].flatMap(({ skills }) => skills);
  const names = new Map(used.map((id) => [id, { en: id, zh: id }]));
  for (const [key, text] of Object.entries(agentMessages))
    if (key.startsWith('skill.')) names.set(key.slice('skill.'.length), text);
  return [...names].map(([id, text]) => ({ id, names: text }));
}

export function personFields(directory: Directory): ImportFields<typeof PersonRow> {
  const { departments, skills, extension, mac, vendor } = phoneFields(directory);
  return {
    agentId: {
      title: agentMessages['staff.id'],
      aliases: ['员工编号', '职工号', '员工号', '坐席号', 'Employee ID', 'ID'],
      isUnique: true,
    },
    displayName: {
      title: loginMessages['first.displayName'],
      aliases: ['名字', 'Name'],
    },
    departments,
    skills: { ...skills, choices: listSkills(directory) },
    username: { title: loginMessages['login.name'], aliases: ['账号', '登录名', '登录账号', 'Account'] },
    createsAccount: { title: messages['people.createsAccount'] },
    // Agents of different shifts share a phone. A staff list's "number" column is not an extension.
    extension: { title: extension.title, aliases: ['分机', '内线', 'Ext'] },
    mac: { ...mac, isUnique: false },
    vendor,
  };
}
