/** Scores the approved version and the draft. It runs in the browser, which keeps the work off the nodes. */
import { Card, Flex, Segmented } from 'antd';
import { useMemo, useState, type ReactNode } from 'react';
import type { TriageDraft } from '#appliance/business/patients/triage/schemas.ts';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.ts';
import { TRAINING_SENTENCES } from '#cluster/rules/triage/model/training/index.ts';
import { EChart } from '#web-admin/ui/echart.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { levelText } from '#cluster/base/formats.ts';
import { compareVersions, ownSentencesOf } from '../model/compare-versions.ts';

const FIGURES = ['recall', 'hardFalseAlarms', 'routineUnsure'] as const;

const percent = (share: number): string => levelText(100 * share);

export function RecallCard(props: {
  readonly versions: TriageDraft;
  readonly readings: Readings;
}): ReactNode {
  const { versions, readings } = props;
  const { t, word } = useTranslator();
  const model = useApi('GET /api/triage/model').data;
  const [chosen, choose] = useState<'own' | 'builtIn'>();
  const sets = useMemo(
    () => ({
      own: compareVersions(versions, ownSentencesOf(versions), readings),
      builtIn: compareVersions(versions, TRAINING_SENTENCES, readings),
    }),
    [versions, readings],
  );
  const shown = chosen ?? (sets.own.after.categories.length > 0 ? 'own' : 'builtIn');
  const scores = sets[shown];
  const lost = [...sets.own.lost, ...sets.builtIn.lost];
  const option = {
    animation: false,
    color: ['#7a8ff0', '#2fb3a3'],
    grid: { left: 48, right: 12, top: 30, bottom: 44 },
    legend: { top: 0 },
    tooltip: { trigger: 'axis', renderMode: 'richText', valueFormatter: percent },
    xAxis: {
      type: 'category',
      axisLabel: { interval: 0, fontSize: 11, width: 70, overflow: 'break' },
      data: scores.after.categories.map(
        ({ category, total }) => `${word('triageCategory', category)}\n(${String(total)})`,
      ),
    },
    yAxis: { type: 'value', max: 1, interval: 0.25, axisLabel: { formatter: percent } },
    series: (['before', 'after'] as const).map((side) => ({
      type: 'bar',
      name: t(`triage.${side}`),
      barMaxWidth: 24,
      barMinHeight: 2,
      data: scores[side].categories.map(({ found, total }) => found / total),
    })),
  };
  return (
    <Card
      size="small"
      title={t('triage.recall')}
      extra={
        <Segmented
          size="small"
          value={shown}
          options={codeOptions(t, 'triageSet', ['own', 'builtIn'])}
          onChange={choose}
        />
      }
    >
      {lost.length > 0 && (
        <Notice
          type="error"
          title={t('triage.lost', { count: lost.length, text: lost.slice(0, 3).join(' / ') })}
        />
      )}
      <Flex wrap gap="4px 32px">
        {FIGURES.map((figure) => (
          <span key={figure}>
            {t(`triageFigure.${figure}`)}{' '}
            <b>
              {percent(scores.before[figure])} → {percent(scores.after[figure])}
            </b>
          </span>
        ))}
      </Flex>
      <EChart option={option} label={t('triage.recall')} height={190} />
      <div className="hint">
        {t('triage.scoreHelp')} {model && t(`triageModel.${model.state}`)}
      </div>
    </Card>
  );
}
