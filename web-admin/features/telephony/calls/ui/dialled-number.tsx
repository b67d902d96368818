import type { ReactNode } from 'react';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

interface DialledNumberProps {
  readonly call: { readonly dialled: string; readonly divertedFrom?: string | null };
}

/** The called number and, for a call that the carrier diverted, the number that the caller dialled. */
export function DialledNumber({ call: { dialled, divertedFrom = null } }: DialledNumberProps): ReactNode {
  const { t, phone } = useTranslator();
  return (
    <>
      {phone(dialled)}
      {divertedFrom === null ? null : (
        <div className="hint">
          {t('calls.divertedFrom', {
            number: divertedFrom === '' ? t('calls.withheld') : phone(divertedFrom),
          })}
        </div>
      )}
    </>
  );
}
