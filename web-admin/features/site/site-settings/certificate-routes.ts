/** Routes for the host name and the certificates. The host service tests them, and keeps the keys (ops/settings). */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { nullable, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { CertificateSummary } from '#cluster/contracts/site-settings.js';
import { certificateHints } from '#ops/settings/hints.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { messages } from './messages.js';
import { CERTIFICATE_USES, type CertificateUse } from './model/names.js';
import { CertificateView, RolloutView } from './schemas.js';

const PEM_LENGTH_MAX = 65_536;
const Use = Type.Enum(CERTIFICATE_USES, { description: requestHints.listedValue.en });
const HostName = text(253, certificateHints.hostName.en);

/** A request is stored as one text for readers of both languages. */
function titleOf(use: CertificateUse): string {
  const { zh, en } = messages[`certificates.use.${use}`];
  return `${zh} / ${en}`;
}

function describe({ names, issuer, expiresWallMs, fingerprint }: CertificateSummary): string {
  return `${names} (${issuer}, → ${new Date(expiresWallMs).toISOString().slice(0, 10)}, SHA-256 ${fingerprint})`;
}

const route = routeWith<Parts>();

export const certificateRoutes = {
  'GET /api/certificates': route({
    summary: "Get the host name and the hospital's certificates",
    access: OPERATOR_ROLES,
    response: Type.Object({
      hostName: nullable(Type.String()),
      uses: Type.Array(
        Type.Object({ use: Type.Enum(CERTIFICATE_USES), certificates: Type.Array(CertificateView) }),
      ),
      rollout: RolloutView,
    }),
    async handle({ commands }) {
      const names = ['hostName', ...CERTIFICATE_USES];
      const { shown, ...rollout } = await commands.ask('host', 'readSettings', { names });
      return {
        hostName: (shown['hostName'] ?? null) as string | null,
        uses: CERTIFICATE_USES.map((use) => ({
          use,
          certificates: (shown[use] ?? []) as CertificateSummary[],
        })),
        rollout,
      };
    },
  }),
  'PUT /api/host-name': route({
    summary: "Test and set the panel's DNS name, with the approval `changeHostName`",
    access: OPERATOR_ROLES,
    body: Type.Object({ hostName: HostName }, strict),
    revision: ({ commands }) => commands.ask('host', 'settingRevision', { name: 'hostName' }),
    async handle({ commands, identity, account, body, audit }) {
      const change = { name: 'hostName', value: body.hostName.trim().toLowerCase() };
      await commands.ask('host', 'checkSetting', change);
      await withApproval(identity, account, { kind: 'changeHostName', subject: change.value }, () =>
        commands.ask('host', 'changeSetting', change),
      );
      audit('hostNameChanged', change.value);
    },
  }),
  'POST /api/certificates/requests': route({
    summary: 'Create a key, which stays on the nodes, and return its signing request as PEM; audited',
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        names: Type.Array(HostName, { maxItems: 10, description: certificateHints.names.en }),
        hasAddresses: Type.Boolean({ description: certificateHints.names.en }),
      },
      strict,
    ),
    response: Type.Object({ request: Type.String() }),
    async handle({ commands, body, audit }) {
      const { shown } = await commands.ask('host', 'changeSetting', {
        name: 'certificateRequests',
        value: body,
      });
      audit('tlsCertificateRequested', body.names.join(', '));
      return { request: shown as string };
    },
  }),
  'PUT /api/certificates': route({
    summary: 'Test and install a certificate, with the approval `installCertificate`',
    access: OPERATOR_ROLES,
    bodyBytesMax: 2 * PEM_LENGTH_MAX,
    body: Type.Object({ use: Use, pem: text(PEM_LENGTH_MAX, certificateHints.files.en) }, strict),
    revision: ({ commands, body }) => commands.ask('host', 'settingRevision', { name: body.use }),
    async handle({ commands, identity, account, body: { use, pem }, audit }) {
      const change = { name: use, value: pem };
      const { shown } = await commands.ask('host', 'checkSetting', change);
      const siteSetting = (shown as CertificateSummary[]).map(describe).toSorted().join('; ');
      const subject = `${titleOf(use)}: ${siteSetting}`;
      await withApproval(identity, account, { kind: 'installCertificate', subject }, () =>
        commands.ask('host', 'changeSetting', change),
      );
      audit('tlsCertificateInstalled', titleOf(use), { siteSetting });
    },
  }),
  'DELETE /api/certificates/:use': route({
    summary: 'Return to the self-signed certificate or the public CAs, with the approval `removeCertificate`',
    access: OPERATOR_ROLES,
    params: Type.Object({ use: Use }, strict),
    async handle({ commands, identity, account, params: { use }, audit }) {
      await withApproval(identity, account, { kind: 'removeCertificate', subject: titleOf(use) }, () =>
        commands.ask('host', 'changeSetting', { name: use, value: null }),
      );
      audit('tlsCertificateRemoved', titleOf(use));
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof certificateRoutes> {}
}
