/** The steps of an operation: before it starts, while it runs, and afterwards. */
import { LoadingOutlined } from '@ant-design/icons';
import { Flex, Steps, Tag, Typography } from 'antd';
import { useEffect, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { dateTimeText } from '#cluster/base/calendar.ts';
import type { Operation, Params, StepRecord } from '#ops/runner/plan.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Fold } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { describeMeasured, describeStep } from '../model/describe-operation.ts';
import { ReportButtons } from './report-buttons.tsx';
import { useOperationTexts } from './use-operation-texts.ts';
import { usePerson } from '#web-admin/ui/use-person.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

const POLL_INTERVAL_MS = 700;

const STEP_STATUS = {
  pending: 'wait',
  running: 'process',
  done: 'finish',
  failed: 'error',
  undone: 'wait',
  undoFailed: 'error',
} as const;

const STATE_COLOR = {
  running: 'processing',
  undoing: 'warning',
  passed: 'success',
  failed: 'error',
  aborted: 'default',
} as const;

export function OperationState({ state }: Pick<Operation, 'state'>): ReactNode {
  const t = useTexts();
  return <Tag color={STATE_COLOR[state]}>{t(`operationState.${state}`)}</Tag>;
}

function StepList({ steps }: { readonly steps: readonly StepRecord[] }): ReactNode {
  const t = useTexts();
  const texts = useOperationTexts();
  const items = steps.map((step) => {
    const { state, title, duration, findings, failure } = describeStep(step, texts);
    return {
      title,
      subTitle: (
        <span style={{ whiteSpace: 'nowrap' }}>
          {state === 'undone' || state === 'undoFailed' ? t(`stepState.${state}`) : duration}
        </span>
      ),
      status: STEP_STATUS[state],
      ...(state === 'running' ? { icon: <LoadingOutlined /> } : {}),
      content: (
        <>
          {findings.join(' · ')}
          {failure === '' ? null : (
            <div role="alert" style={{ whiteSpace: 'pre-line' }}>
              {failure}
            </div>
          )}
        </>
      ),
    };
  });
  return <Steps orientation="vertical" size="small" current={-1} items={items} />;
}

/** The steps that an operation with these parameters would run. */
export function OperationPreview(props: { readonly kind: string; readonly params: Params }): ReactNode {
  const { kind, params } = props;
  const query = useApi('POST /api/operations/preview', { body: { kind, params } });
  return (
    <QueryResult query={query}>
      {({ steps }) => <StepList steps={steps.map((id) => ({ id, state: 'pending' }))} />}
    </QueryResult>
  );
}

/** The state, the participants, and the buttons for the report and for aborting. */
export function OperationSummary({ operation }: { readonly operation: Operation }): ReactNode {
  const { t, elapsed } = useTranslator();
  const person = usePerson();
  const texts = useOperationTexts();
  const { account } = useSite();
  const { operationId, state, participants, startedWallMs, endedWallMs, abortedBy, nodeId } = operation;
  const { isBusy, notice, send } = useSubmission();
  const abort = (): void =>
    send(() => callApi('POST /api/operations/:operationId/abort', { params: { operationId } }));
  const isIrreversible = state === 'running' && operation.isIrreversible === true;
  const facts = [
    dateTimeText(startedWallMs, texts.zone),
    participants.map(person).join(', ') || t('operation.scheduled'),
    t('operation.runBy', { node: nodeId.toUpperCase() }),
    ...(endedWallMs === undefined ? [] : [elapsed(endedWallMs - startedWallMs)]),
    ...(abortedBy === undefined ? [] : [t('operation.abortedBy', { name: person(abortedBy) })]),
    ...(isIrreversible ? [t('operation.irreversible')] : []),
  ];
  return (
    <Flex vertical gap="small" className="gap-below">
      <Flex wrap gap="small" align="center" justify="space-between">
        <span role="status">
          <OperationState state={state} />{' '}
          <Typography.Text type="secondary">{facts.join(' · ')}</Typography.Text>
        </span>
        <ReportButtons operation={operation} />
        {state === 'running' && !isIrreversible && hasRole(account, ...OPERATOR_ROLES) ? (
          <ConfirmButton
            danger
            loading={isBusy}
            label={t('operation.abort')}
            question={t('operation.abortQuestion')}
            okText={t('operation.abort')}
            onConfirm={abort}
          />
        ) : null}
      </Flex>
      {notice}
    </Flex>
  );
}

/** Follows an operation until it has finished, from any node and across restarts of the panel. */
export function OperationProgress(props: {
  readonly operationId: string;
  readonly onFinished?: () => void;
  /** Folds the steps once the operation has passed. */
  readonly isFolded?: boolean;
}): ReactNode {
  const { operationId, onFinished, isFolded = false } = props;
  const t = useTexts();
  const texts = useOperationTexts();
  const query = useApi('GET /api/operations/:operationId', {
    params: { operationId },
    refetchInterval: ({ state }) => (state.data?.endedWallMs === undefined ? POLL_INTERVAL_MS : false),
  });
  const { data: operation, isError } = query;
  const isFinished = operation?.endedWallMs !== undefined;
  useEffect(() => {
    if (isFinished) onFinished?.();
    // The callback is not a dependency: it is called once for each operation.
  }, [isFinished, operationId]);
  if (operation === undefined) return <QueryResult query={query}>{() => null}</QueryResult>;
  const steps = <StepList steps={operation.steps} />;
  const measured = describeMeasured(operation, texts);
  return (
    <>
      {isError ? <Notice type="info" title={t('operation.reconnecting')} /> : null}
      <OperationSummary operation={operation} />
      {measured !== '' && (
        <p>
          <b>{measured}</b>
        </p>
      )}
      {isFolded && operation.state === 'passed' ? <Fold title={t('operation.steps')}>{steps}</Fold> : steps}
    </>
  );
}
