/** The inputs and the result of a what-if scenario. */
import { Alert, Card, Form, InputNumber, Segmented, Select, Space } from 'antd';
import type { ReactNode } from 'react';
import type { Forecast, ForecastQuery } from '#appliance/business/workforce/staffing/schemas.ts';
import { sum } from '#cluster/base/lists.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { numberText } from '#cluster/base/formats.ts';

export type Scenario = Omit<ForecastQuery, 'department'>;

const FLU_PEAK = { volumePercent: 200, handlePercent: 110 } as const;
const PERCENT_INPUTS = [
  { name: 'volumePercent', min: 10, max: 500 },
  { name: 'handlePercent', min: 50, max: 300 },
] as const;

export function isWhatIf({ volumePercent = 100, handlePercent = 100, lostNode }: Scenario): boolean {
  return volumePercent !== 100 || handlePercent !== 100 || lostNode !== undefined;
}

function Result({
  forecast,
  scenario,
}: {
  readonly forecast: Forecast;
  readonly scenario: Scenario;
}): ReactNode {
  const t = useTexts();
  const { slots, serviceLevelPercent, abandonmentPercent, target, lostSeatPercent, peakCalls, nodeCallsMax } =
    forecast;
  if (serviceLevelPercent === null) return <Alert type="info" title={t('staffing.noCalls')} />;
  const extraHours = sum(slots.map(({ agents, scenarioAgents }) => Math.max(0, scenarioAgents - agents))) / 2;
  const isOverloaded = scenario.lostNode !== undefined && peakCalls > nodeCallsMax;
  const lines = [
    abandonmentPercent === null
      ? ''
      : t('staffing.abandonment', { percent: numberText(abandonmentPercent, 1) }),
    isWhatIf(scenario) && lostSeatPercent < 100 ? t('staffing.extraHours', { hours: extraHours }) : '',
    scenario.lostNode === undefined
      ? ''
      : t('staffing.lostSeats', { percent: numberText(lostSeatPercent, 0) }),
    scenario.lostNode === undefined ? '' : t('staffing.nodeLoad', { calls: peakCalls, max: nodeCallsMax }),
  ];
  return (
    <Alert
      type={serviceLevelPercent < target.percent || isOverloaded ? 'warning' : 'success'}
      role="status"
      title={t('staffing.serviceLevel', { percent: numberText(serviceLevelPercent, 0) })}
      description={lines.flatMap((line) => (line === '' ? [] : [<div key={line}>{line}</div>]))}
    />
  );
}

export function WhatIf(props: {
  readonly forecast: Forecast;
  readonly scenario: Scenario;
  readonly onChange: (scenario: Scenario) => void;
}): ReactNode {
  const { forecast, scenario, onChange } = props;
  const { model = 'erlangC', lostNode = '', volumePercent = 100, handlePercent = 100 } = scenario;
  const t = useTexts();
  const nodeIds = useLivePart(
    ({ snapshot }) =>
      snapshot?.nodes
        .flatMap(({ nodeId, serviceAddress }) => (serviceAddress === null ? [] : nodeId))
        .join() ?? '',
  );
  const { patienceSeconds } = forecast;
  const modelHelp =
    model === 'erlangC'
      ? t('staffing.erlangCHelp')
      : t(patienceSeconds === null ? 'staffing.noPatience' : 'staffing.erlangAHelp', {
          seconds: Math.round(patienceSeconds ?? 0),
        });
  return (
    <Card
      size="small"
      title={t('staffing.whatIf')}
      extra={
        <Space>
          <SmallButton onClick={() => onChange({ ...scenario, ...FLU_PEAK })}>
            {t('staffing.fluPeak')}
          </SmallButton>
          <SmallButton onClick={() => onChange({ model })}>{t('staffing.reset')}</SmallButton>
        </Space>
      }
    >
      <Form layout="vertical" className="what-if">
        <Form.Item extra={modelHelp}>
          <Segmented
            block
            aria-label={t('staffing.model')}
            value={model}
            options={[
              { value: 'erlangC' as const, label: 'Erlang C' },
              { value: 'erlangA' as const, label: 'Erlang A' },
            ]}
            onChange={(value) => {
              onChange({ ...scenario, model: value });
            }}
          />
        </Form.Item>
        <div className="form-row">
          {PERCENT_INPUTS.map(({ name, min, max }) => (
            <Form.Item key={name} label={t(`staffing.${name}`)} htmlFor={name}>
              <InputNumber<number>
                id={name}
                min={min}
                max={max}
                step={10}
                precision={0}
                suffix="%"
                value={scenario[name] ?? 100}
                onChange={(value) => {
                  if (value !== null) onChange({ ...scenario, [name]: Math.round(value) });
                }}
              />
            </Form.Item>
          ))}
        </div>
        <Form.Item label={t('staffing.lostNode')} htmlFor="lostNode" extra={t('staffing.lostNodeHelp')}>
          <Select
            id="lostNode"
            value={lostNode}
            options={[
              { value: '', label: t('staffing.noLostNode') },
              ...nodeIds
                .split(',')
                .flatMap((id) => (id === '' ? [] : { value: id, label: id.toUpperCase() })),
            ]}
            onChange={(id: string) => {
              onChange({ model, volumePercent, handlePercent, ...(id === '' ? {} : { lostNode: id }) });
            }}
          />
        </Form.Item>
      </Form>
      <Result forecast={forecast} scenario={scenario} />
    </Card>
  );
}
