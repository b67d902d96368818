/**
 * Root's settings are in no backup, because they hold private keys (ADR 142). The store therefore keeps a record of them
 * without their secrets, from which a rebuilt site learns what it lacks. Nothing is ever applied from that record.
 */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { MadeSettings } from '#cluster/contracts/site-settings.js';
import { ShownLdap, ShownOidc } from '#firmware-config/schema/sign-in.js';
import { refuseRoles } from '#web-admin/auth/approvals.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { SIGN_IN_ROLES } from './model/approvals.js';
import { PROVIDERS, SETTING_NAMES, type SettingName } from './model/names.js';
import { CertificateView } from './schemas.js';

const KIND = 'site-settings';

const parse = (json = '{}'): MadeSettings => JSON.parse(json) as MadeSettings;

async function readRecord({ context }: Parts): Promise<MadeSettings> {
  return parse((await context.settingsVersions.findActive(KIND))?.json);
}

/** Only a newer version is written, so a node that is behind cannot undo a change. */
export async function recordSettings(parts: Parts, made: MadeSettings): Promise<void> {
  const listNewer = (record: MadeSettings) =>
    Object.entries(made).filter(([name, { version }]) => version > (record[name]?.version ?? 0));
  if (listNewer(await readRecord(parts)).length === 0) return;
  await parts.context.settingsVersions.change(
    KIND,
    (json) => JSON.stringify({ ...parse(json), ...Object.fromEntries(listNewer(parse(json))) }),
    'setup',
  );
}

export async function listLost(
  parts: Parts,
  made: MadeSettings,
): Promise<{ name: SettingName; earlier: unknown }[]> {
  const record = await readRecord(parts);
  return SETTING_NAMES.map((name) => ({ name, earlier: record[name]?.shown ?? null })).filter(
    ({ name, earlier }) => earlier !== null && made[name] === undefined,
  );
}

const ownersOf = (name: SettingName): readonly string[] =>
  PROVIDERS.some((provider) => provider === name) ? SIGN_IN_ROLES : OPERATOR_ROLES;
const isOwner = (roles: readonly string[], name: SettingName): boolean =>
  ownersOf(name).some((role) => roles.includes(role));

const Name = Type.Enum(SETTING_NAMES, { description: requestHints.listedValue.en });
const ShownSyslog = Type.Object({ host: Type.String(), port: Type.Integer(), caCertificate: Type.String() });
const ShownSnmp = Type.Object({ user: Type.String(), authProtocol: Type.String() });
const Earlier = Type.Unsafe<unknown>(
  Type.Union([Type.String(), Type.Array(CertificateView), ShownLdap, ShownOidc, ShownSyslog, ShownSnmp]),
);
const route = routeWith<Parts>();

export const lostSettingRoutes = {
  'GET /api/lost-settings': route({
    summary: 'List the settings to enter again after a rebuild, with their earlier values and no secrets',
    access: [...OPERATOR_ROLES, ...SIGN_IN_ROLES],
    response: Type.Array(Type.Object({ name: Name, earlier: Earlier })),
    async handle({ parts, commands, account }) {
      const { made } = await commands.ask('host', 'reviewSettings', { names: SETTING_NAMES });
      return (await listLost(parts, made)).filter(({ name }) => isOwner(account.roles, name));
    },
  }),
  'DELETE /api/lost-settings/:name': route({
    summary: 'Stop asking for a lost setting; changes no setting that is in effect; audited',
    access: [...OPERATOR_ROLES, ...SIGN_IN_ROLES],
    params: Type.Object({ name: Name }, strict),
    async handle({ context, identity, account, params: { name }, audit }) {
      if (!isOwner(account.roles, name)) throw refuseRoles(identity, account, name, ownersOf(name));
      await context.settingsVersions.change(
        KIND,
        (json) => JSON.stringify({ ...parse(json), [name]: undefined }),
        account.accountId,
      );
      audit('lostSettingDismissed', '', { siteSetting: name });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof lostSettingRoutes> {}
}
