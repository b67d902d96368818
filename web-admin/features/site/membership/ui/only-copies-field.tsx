/** Lists what the site would give up with a machine, and asks the operator to confirm that it is lost. */
import type { ReactNode } from 'react';
import { CheckboxField } from '#web-admin/ui/fields.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

export function OnlyCopiesField(props: {
  readonly hostId: string;
  readonly change: 'replacement' | 'removal';
}): ReactNode {
  const { hostId, change } = props;
  const t = useTexts();
  const { data, isError } = useApi('GET /api/membership/only-copies', {
    query: { hostId, change },
    gcTime: 0,
  });
  const node = hostId.toUpperCase();
  const copies = isError ? [{ kind: 'unknown', count: 1 }] : data;
  if (copies === undefined) return <p className="hint">{t('membership.checkingCopies')}</p>;
  if (copies.length === 0) return <Notice type="success" title={t('membership.allCopied', { node })} />;
  return (
    <>
      <Notice
        type="error"
        title={t('membership.onlyCopies', { node })}
        description={
          <>
            <ul>
              {copies.map(({ kind, count }) => (
                <li key={kind}>{codeText(t, 'onlyCopy', kind, { count })}</li>
              ))}
            </ul>
            {t('membership.onlyCopiesNext')}
          </>
        }
      />
      <CheckboxField name="acceptsLoss" label={t('membership.acceptsLoss', { node })} preserve={false} />
    </>
  );
}
