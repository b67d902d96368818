/** Queries, tags and fields that the views of licences and training share. */
import { useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { LicenceView, Overview } from '#appliance/business/workforce/qualifications/schemas.ts';
import { NOTICE_DAYS } from '#cluster/schema/qualifications.ts';
import { CheckboxField } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

const REFRESH_MS = 30_000;

export function useOverview(): UseQueryResult<Overview> {
  return useApi('GET /api/qualifications', { refetchInterval: REFRESH_MS });
}

/** Returns a function that sends a change and then reloads the views, also after a conflict. */
export function useChange(): <T>(request: Promise<T>) => Promise<T> {
  const client = useQueryClient();
  return (request) => request.finally(() => client.invalidateQueries({ queryKey: ['qualifications'] }));
}

export function isExpiring({ state, daysLeft }: LicenceView): boolean {
  return state === 'verified' && daysLeft >= 0 && daysLeft <= Math.max(...NOTICE_DAYS);
}

export function LicenceTag({ licence }: { readonly licence: LicenceView }): ReactNode {
  const t = useTexts();
  const { state, daysLeft, isRecheckDue } = licence;
  if (state === 'replaced') return <Tag>{t('licenceState.replaced')}</Tag>;
  if (state === 'rejected' || state === 'revoked') return <Tag color="red">{t(`licenceState.${state}`)}</Tag>;
  if (daysLeft < 0) return <Tag color="red">{t('licenceState.expired')}</Tag>;
  if (state === 'pending') return <Tag color="blue">{t('licenceState.pending')}</Tag>;
  if (isRecheckDue) return <Tag color="gold">{t('licenceState.recheckDue')}</Tag>;
  if (isExpiring(licence)) return <Tag color="gold">{t('licenceState.expiring', { days: daysLeft })}</Tag>;
  return <Tag color="green">{t('licenceState.verified')}</Tag>;
}

export function ConfirmField(): ReactNode {
  const t = useTexts();
  return <CheckboxField name="isConfirmed" label={t('qualifications.confirm')} />;
}
