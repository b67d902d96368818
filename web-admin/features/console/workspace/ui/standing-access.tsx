import { useQueryClient } from '@tanstack/react-query';
import { Flex, Skeleton } from 'antd';
import { useState, type ComponentProps, type ReactNode } from 'react';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { ErrorNotice, Notice } from '#web-admin/ui/notice.tsx';
import { useApi, useQueryError } from '#web-admin/ui/queries.tsx';
import { IdentityStep } from '../../../patients/desk/ui/identity-step.tsx';
import { AccessDialog } from '../../../patients/screen-pop/ui/record-access.tsx';

/**
 * Shows its children if a standing grant covers the caller, after an identity check if that is all that is missing. The
 * ordinary request, with its break-glass, is within reach at every step.
 */
export function StandingAccess({ children, ...dialog }: ComponentProps<typeof AccessDialog>): ReactNode {
  const { params, close } = dialog;
  const { callId } = params;
  const t = useTexts();
  const client = useQueryClient();
  const [isAsking, setAsking] = useState(false);
  const query = useApi('GET /api/calls/:callId/patients/:patientRef/coverage', { params, gcTime: 0 });
  const error = useQueryError(query);
  const coverage = query.data?.coverage;
  if (coverage === 'covered') return children;
  const isRefused = coverage !== undefined && coverage !== 'needsCheck';
  if (isRefused || isAsking || error !== undefined)
    return (
      <AccessDialog {...dialog}>
        {isRefused && <Notice type="info" title={t(`recordCoverage.${coverage}`)} />}
        {error !== undefined && <ErrorNotice error={error} again={() => void query.refetch()} />}
      </AccessDialog>
    );
  const onChecked = (): Promise<unknown> => {
    // The check also counts at the appointment desk, and may have chosen another candidate.
    void client.invalidateQueries({ queryKey: ['calls', callId, 'desk'] });
    void client.invalidateQueries({ queryKey: ['pop', callId] });
    return query.refetch();
  };
  return (
    <Dialog title={t(coverage === undefined ? 'patient.reports' : 'recordCoverage.needsCheck')} close={close}>
      <Flex vertical gap={8} align="flex-start">
        {coverage === undefined ? (
          <Skeleton />
        ) : (
          <IdentityStep callId={callId} canRegister={false} done={onChecked} />
        )}
        <SmallButton onClick={() => setAsking(true)}>{t('recordAccess.askInstead')}</SmallButton>
      </Flex>
    </Dialog>
  );
}
