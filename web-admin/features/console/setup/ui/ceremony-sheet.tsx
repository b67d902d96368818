/** The record of a key ceremony, in the language of the custodians who sign it. */
import type { ReactNode } from 'react';
import { utcDayOf } from '#cluster/base/calendar.ts';
import { minuteText, NO_VALUE } from '#cluster/base/formats.ts';
import type { CeremonyRecord } from '#cluster/contracts/vault-console.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';

/** A plain table, which prints in black whatever the theme. */
function Rows(props: {
  readonly heads?: readonly string[];
  readonly rows: readonly (readonly string[])[];
}): ReactNode {
  const { heads, rows } = props;
  return (
    <table>
      <tbody>
        {heads !== undefined && (
          <tr>
            {heads.map((head) => (
              <th key={head}>{head}</th>
            ))}
          </tr>
        )}
        {rows.map((row) => (
          <tr key={row.join()}>
            {row.map((cell) => (
              <td key={cell}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function CeremonySheet({ record }: { readonly record: CeremonyRecord }): ReactNode {
  const { siteId, vaultId, wallMs, token, vaultFingerprint, certificates, keys, custodians } = record;
  const t = useTexts();
  const tokenKind = t(token?.isSoftware === true ? 'ceremony.software' : 'vault.hardware');
  return (
    <section className="setup-record" tabIndex={0} aria-label={t('ceremony.title')}>
      <h2>{t('ceremony.title')}</h2>
      <Rows
        rows={[
          [t('setup.field.siteId'), siteId],
          [t('ceremony.vault'), vaultId.toUpperCase()],
          [t('ceremony.time'), `${minuteText(wallMs, 'UTC')} UTC`],
          [t('ceremony.token'), token === null ? NO_VALUE : `${token.label} · ${token.model} · ${tokenKind}`],
          [t('ceremony.selfTest'), t('ceremony.passed')],
          [t('ceremony.fingerprint'), vaultFingerprint],
        ]}
      />
      <Rows
        heads={[t('ceremony.certificate'), t('vault.fingerprint')]}
        rows={certificates.map(({ name, fingerprint }) => [
          codeText(t, 'vaultCertificate', name === 'export' ? 'signing' : name),
          fingerprint.toUpperCase(),
        ])}
      />
      <Rows
        heads={[
          t('retention.class'),
          t('retention.quarter'),
          t('vault.fingerprint'),
          t('vault.encryptsUntil'),
          t('ceremony.keptUntil'),
        ]}
        rows={keys.map((key) => [
          t(`retentionClass.${key.retentionClass}`),
          key.period,
          key.fingerprint.toUpperCase(),
          utcDayOf(key.expiresWallMs),
          utcDayOf(key.destroyableWallMs),
        ])}
      />
      {custodians.map((name) => (
        <p key={name}>
          {t('ceremony.signature', { name })} {'_'.repeat(30)}
        </p>
      ))}
    </section>
  );
}
