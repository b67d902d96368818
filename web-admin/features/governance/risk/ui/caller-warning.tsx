/** Tells the agent that the calling number is listed, or has triggered a rule. */
import type { ReactNode } from 'react';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import type { RiskWarning } from '#appliance/business/patients/screen-pop/schemas.ts';

export function CallerWarning({
  warning: { list, note, rules },
}: {
  readonly warning: RiskWarning;
}): ReactNode {
  const { t, language } = useI18n();
  const reasons = [
    ...(list === null ? [] : [t(`riskList.${list}`)]),
    ...rules.map((names) => names[language]),
    note,
  ];
  return (
    <Notice
      type="warning"
      title={t('risk.warning', { reasons: reasons.filter((reason) => reason !== '').join(' · ') })}
    />
  );
}
