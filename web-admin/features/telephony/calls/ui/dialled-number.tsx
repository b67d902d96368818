import type { ReactNode } from 'react';
import { useI18n } from '#web-admin/ui/i18n.tsx';

interface DialledNumberProps {
  readonly call: { readonly dialled: string; readonly divertedFrom?: string | null };
}

/** The called number and, for a call that the carrier diverted, the number that the caller dialled. */
export function DialledNumber({ call: { dialled, divertedFrom = null } }: DialledNumberProps): ReactNode {
  const { t } = useI18n();
  return (
    <>
      {dialled}
      {divertedFrom === null ? null : (
        <div className="hint">
          {t('calls.divertedFrom', { number: divertedFrom === '' ? t('calls.withheld') : divertedFrom })}
        </div>
      )}
    </>
  );
}
