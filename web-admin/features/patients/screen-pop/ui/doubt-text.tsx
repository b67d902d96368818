import type { ReactNode } from 'react';
import type { Doubt } from '#cluster/contracts/patient.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

/** Says why an appointment is unconfirmed, and what the agent should do. */
export function DoubtText({ doubt }: { readonly doubt: Doubt }): ReactNode {
  const { t, minute } = useTranslator();
  return (
    <span className="hint" style={{ flexBasis: '100%' }}>
      {t('appointmentDoubt.text', {
        time: minute(doubt.sinceWallMs),
        reason: t(`appointmentDoubt.${doubt.reason}`),
      })}
    </span>
  );
}
