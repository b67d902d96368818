import { planImport } from '#web-admin/features/workforce/people/plan-import.js';
import { cases } from '#test/support/cases.js';

interface Given {
  readonly rows?: readonly object[];
  readonly account?: object;
  readonly agent?: object;
  readonly role?: string;
}

const ROW = { agentId: '1', displayName: '王芳', username: 'wang', departments: ['eye'] };

cases(
  "an imported row saves a person's account",
  async ({ rows = [{}], account, agent, role = 'securityAdministrator' }: Given) => {
    const known = account && {
      name: 'wang',
      displayName: '王 芳',
      roles: ['agent'],
      departments: ['icu'],
      ...account,
    };
    const options = {
      providers: {},
      cache: { findByName: (name: string) => (name === 'wang' ? known : undefined) },
    };
    const refused: string[] = [];
    const planning = {
      parts: { identity: { options }, commands: { ask: async () => ({ phones: [] }) } },
      user: { roles: [role], departments: ['icu'] },
      directory: {
        seats: [],
        agents: agent ? [{ id: '1', name: '王芳', departments: ['eye'], skills: [], ...agent }] : [],
      },
      report: (_line: number, field: string) => refused.push(field),
    };
    const plans = await planImport(
      planning as never,
      rows.map((row, line) => ({ line, value: { ...ROW, ...row } })) as never,
    );
    return refused[0] ?? plans[0]?.savesAccount;
  },
  [
    ['if it is new', {}, true],
    ["if an agent's departments change", { account: {} }, true],
    ['not if nothing changes', { account: { departments: ['eye'] } }, false],
    ["not if it is a supervisor's", { account: { roles: ['agent', 'supervisor'] } }, false],
    ["not if it is the directory's", { account: { origin: {} } }, false],
    ['not for an operator', { role: 'operations' }, false],
    ["not if it is another person's", { account: { displayName: '李娜' } }, 'username'],
    ['not if another agent has it', { agent: { id: '2', account: 'wang' } }, 'username'],
    ['not if the agent has another one', { agent: { account: 'fang' } }, 'username'],
    ['not if its owner has left', { account: { isDisabled: true } }, 'username'],
    ['not if two rows name it', { rows: [{}, { agentId: '2', username: 'WANG' }] }, 'username'],
    ["not with another person's agent ID", { agent: { name: '李娜' } }, 'agentId'],
    [
      "and no agent outside a supervisor's departments",
      { role: 'supervisor', rows: [{ createsAccount: false, username: undefined }] },
      'departments',
    ],
  ],
);
