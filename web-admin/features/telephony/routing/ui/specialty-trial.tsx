/** What the specialty table makes of a complaint. */
import { Tag } from 'antd';
import { useMemo, type ReactNode } from 'react';
import { offersOf, policyOf } from '#appliance/business/patients/specialties/model/offers.ts';
import type { SpecialtyRow, SpecialtyTable } from '#appliance/business/patients/specialties/schemas.ts';
import { guide } from '#cluster/rules/specialties/model/guide.ts';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';

/** Returns a function that names the specialties that a patient would be told. */
function useGuide(rows: readonly SpecialtyRow[] | undefined, readings: Readings): (text: string) => string[] {
  const { language } = useI18n();
  const policy = useMemo(() => policyOf(rows ?? [], readings), [rows, readings]);
  return (text) => {
    const { matches, isSure } = guide(text, policy);
    const codes = (isSure ? matches.slice(0, 1) : matches).map(({ code }) => code);
    return offersOf(rows ?? [], codes).map(({ names }) => names[language]);
  };
}

function Outcome({ names }: { readonly names: readonly string[] }): ReactNode {
  const { t } = useI18n();
  if (names.length === 0) return <Tag>{t('specialties.toAgent')}</Tag>;
  return (
    <>
      {names.map((name) => (
        <Tag key={name} color="blue" style={{ marginInlineEnd: 4 }}>
          {name}
        </Tag>
      ))}
      {names.length > 1 && <span className="hint">{t('specialties.choice')}</span>}
    </>
  );
}

/** Returns a function that shows where the draft guides a complaint, and where the approved table does if that differs. */
export function useSpecialtyOutcome(
  table: SpecialtyTable | undefined,
  readings: Readings,
): (text: string) => ReactNode {
  const { t } = useI18n();
  const byDraft = useGuide(table?.draft, readings);
  const byApproved = useGuide(table?.approved?.rows, readings);
  return (text) => {
    if (table === undefined) return null;
    const [after, before] = [byDraft(text), byApproved(text)];
    return (
      <div>
        <span className="hint">{t('specialties.suggested')}</span> <Outcome names={after} />
        {table.approved !== null && before.join() !== after.join() && (
          <div className="hint">
            {t('specialties.before')} <Outcome names={before} />
          </div>
        )}
      </div>
    );
  };
}
