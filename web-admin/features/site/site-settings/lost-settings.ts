/**
 * The settings that a person must enter again after a restore. The restore writes them into a record, with their earlier
 * values and without secrets. Release 1.3 kept that record current instead, so its backups have one too. Nothing is ever
 * applied from it. Its keys are those of `Observed` with version 0, and the names of the host service's settings.
 */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { MadeSettings } from '#cluster/contracts/site-settings.js';
import { ShownLdap, ShownOidc } from '#firmware-config/schema/sign-in.js';
import { refuseRoles } from '#web-admin/auth/approvals.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { SIGN_IN_ROLES } from './model/approvals.js';
import { LOST_NAMES, PROVIDERS, SETTING_NAMES, type SettingName } from './model/names.js';
import { CertificateView } from './schemas.js';

const KIND = 'site-settings';

const parse = (json = '{}'): MadeSettings => JSON.parse(json) as MadeSettings;

export interface RecordParts {
  readonly context: Pick<Parts['context'], 'settingsVersions'>;
}

export async function readRecord({ context }: RecordParts): Promise<MadeSettings> {
  return parse((await context.settingsVersions.findActive(KIND))?.json);
}

export async function changeRecord(
  { context }: RecordParts,
  change: (record: MadeSettings) => MadeSettings,
  by = 'setup',
): Promise<void> {
  await context.settingsVersions.change(KIND, (json) => JSON.stringify(change(parse(json))), by);
}

export function dropFromRecord(parts: RecordParts, keys: readonly string[], by?: string): Promise<void> {
  const drop = (record: MadeSettings) =>
    Object.fromEntries(Object.entries(record).filter(([key]) => !keys.includes(key)));
  return changeRecord(parts, drop, by);
}

/** @param made The settings that the host service has now. */
export async function listLost(
  parts: RecordParts,
  made: MadeSettings,
): Promise<{ name: SettingName; subject: string; earlier: unknown }[]> {
  const entries = Object.entries(await readRecord(parts));
  return LOST_NAMES.flatMap((name) =>
    entries.flatMap(([key, { shown: earlier }]) => {
      const [own, subject = ''] = key.split(' ');
      return own === name && earlier !== null && made[name] === undefined ? { name, subject, earlier } : [];
    }),
  );
}

const ownersOf = (name: SettingName): readonly string[] =>
  PROVIDERS.some((provider) => provider === name) ? SIGN_IN_ROLES : OPERATOR_ROLES;
const isOwner = (roles: readonly string[], name: SettingName): boolean =>
  ownersOf(name).some((role) => roles.includes(role));

const Name = Type.Enum(LOST_NAMES, { description: requestHints.listedValue.en });
const ShownSyslog = Type.Object({ host: Type.String(), port: Type.Integer(), caCertificate: Type.String() });
const ShownSnmp = Type.Object({ user: Type.String(), authProtocol: Type.String() });
const Earlier = Type.Unsafe<unknown>(
  Type.Union([Type.String(), Type.Array(CertificateView), ShownLdap, ShownOidc, ShownSyslog, ShownSnmp]),
);
const route = routeWith<Parts>();

export const lostSettingRoutes = {
  'GET /api/lost-settings': route({
    summary: 'List the settings to enter again after a restore, with their earlier values and no secrets',
    access: [...OPERATOR_ROLES, ...SIGN_IN_ROLES],
    response: Type.Array(
      Type.Object({
        name: Name,
        subject: Type.String({ description: 'A machine, a field, or empty.' }),
        earlier: Earlier,
      }),
    ),
    async handle({ parts, commands, account }) {
      const { made } = await commands.ask('host', 'reviewSettings', { names: SETTING_NAMES });
      return (await listLost(parts, made)).filter(({ name }) => isOwner(account.roles, name));
    },
  }),
  'DELETE /api/lost-settings/:name': route({
    summary: 'Stop asking for a lost setting; changes no setting that is in effect; audited',
    access: [...OPERATOR_ROLES, ...SIGN_IN_ROLES],
    params: Type.Object({ name: Name }, strict),
    query: Type.Object({ subject: Type.Optional(text(100, requestHints.listedValue.en)) }, strict),
    async handle({ parts, identity, account, params: { name }, query: { subject }, audit }) {
      if (!isOwner(account.roles, name)) throw refuseRoles(identity, account, name, ownersOf(name));
      const key = subject === undefined ? name : `${name} ${subject}`;
      await dropFromRecord(parts, [key], account.accountId);
      audit('lostSettingDismissed', '', { siteSetting: key });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof lostSettingRoutes> {}
}
