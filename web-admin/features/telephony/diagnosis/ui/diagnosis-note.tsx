/** Explains a diagnosis, and links to the trunk or phone whose settings can fix it. */
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { isFault, type Diagnosis } from '#cluster/schema/diagnosis.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

interface DiagnosisNoteProps {
  readonly diagnosis: Diagnosis;
  readonly trunkId?: string | undefined;
  readonly seatId?: string | undefined;
  /** What the diagnosis rests on, such as the SIP status. */
  readonly evidence?: string | undefined;
}

/** The fixes that are not in the settings of the party's own trunk or phone. */
const PAGES: Partial<Record<Diagnosis, 'trunks' | 'routing' | 'nodes'>> = {
  noTrunk: 'trunks',
  notRegistered: 'trunks',
  carrierFault: 'trunks',
  noRoute: 'routing',
  noCapacity: 'nodes',
};

function FixLink({ diagnosis, trunkId, seatId }: DiagnosisNoteProps): ReactNode {
  const { t, seat, trunk } = useTranslator();
  const mayFix = useHasRole(...OPERATOR_ROLES);
  if (!mayFix) return t('diagnosis.tellOperator');
  const page = PAGES[diagnosis];
  if (page !== undefined) return <a href={`#/${page}`}>{t(`nav.${page}`)}</a>;
  if (trunkId !== undefined)
    return <a href={`#/trunks/${trunkId}`}>{t('diagnosis.openTrunk', { trunk: trunk(trunkId) })}</a>;
  if (seatId === undefined) return null;
  return <a href={`#/phones/${seat(seatId)}`}>{t('diagnosis.openPhone', { seat: seat(seatId) })}</a>;
}

export function DiagnosisNote({ diagnosis, evidence, ...device }: DiagnosisNoteProps): ReactNode {
  const { t } = useTranslator();
  return (
    <Notice
      type={isFault(diagnosis) ? 'warning' : 'info'}
      role="note"
      title={t(`diagnosis.${diagnosis}`)}
      description={
        <>
          <div>{evidence}</div>
          {t(`diagnosis.${diagnosis}.fix`)}{' '}
          <div>{isFault(diagnosis) && <FixLink diagnosis={diagnosis} {...device} />}</div>
        </>
      }
    />
  );
}
