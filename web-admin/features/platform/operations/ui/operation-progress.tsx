/** The steps of an operation: before it starts, while it runs, and afterwards. */
import { LoadingOutlined, MinusCircleOutlined } from '@ant-design/icons';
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
import { describeMeasured, describeStep, hasRestoredNothing } from '../model/describe-operation.ts';
import { findChanges } from '../model/list-changes.ts';
import { ChangeLinks } from './change-links.tsx';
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

/** Shows the findings that list settings or records, each with its links. */
function ListedChanges({ findings = {} }: Pick<StepRecord, 'findings'>): ReactNode {
  const { find } = useOperationTexts();
  return Object.entries(findings).map(([name, value]) => {
    const changes = findChanges(name, String(value), find);
    return (
      changes !== undefined && (
        <div key={name}>
          {find(`finding.${name}`, { value: '' })}
          <ChangeLinks changes={changes} />
        </div>
      )
    );
  });
}

function StepList({ steps }: { readonly steps: readonly StepRecord[] }): ReactNode {
  const t = useTexts();
  const texts = useOperationTexts();
  const items = steps.map((step) => {
    const plain = Object.entries(step.findings ?? {}).filter(
      ([name, value]) => findChanges(name, String(value), texts.find) === undefined,
    );
    const { state, title, duration, findings, failure } = describeStep(
      { ...step, findings: Object.fromEntries(plain) },
      texts,
    );
    const isIdle = hasRestoredNothing(step, steps);
    return {
      title,
      subTitle: (
        <span style={{ whiteSpace: 'nowrap' }}>
          {state === 'undone' || state === 'undoFailed'
            ? t(`stepState.${state}`)
            : isIdle
              ? t('operation.nothingRestored')
              : duration}
        </span>
      ),
      status: STEP_STATUS[isIdle ? 'pending' : state],
      ...(isIdle ? { icon: <MinusCircleOutlined /> } : {}),
      ...(state === 'running' ? { icon: <LoadingOutlined /> } : {}),
      content: (
        <>
          {findings.join(' · ')}
          <ListedChanges {...step} />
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
      {isFolded && operation.state === 'passed' ? (
        <>
          {operation.steps.map((step) => (
            <ListedChanges key={step.id} {...step} />
          ))}
          <Fold title={t('operation.steps')}>{steps}</Fold>
        </>
      ) : (
        steps
      )}
    </>
  );
}
