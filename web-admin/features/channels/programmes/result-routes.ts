/** Routes for the results of a programme. */
import { buffer } from 'node:stream/consumers';
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { listRemarks, readAllResults, readResults } from '#appliance/business/channels/programmes/index.js';
import {
  Remark,
  ResultDays,
  ResultFilter,
  Results,
} from '#appliance/business/channels/programmes/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { answerText } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Cell, Sheet } from '#cluster/tabular/sheet.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { messages } from './messages.js';
import { labelOf, nameOf, PROGRAMME_READERS, reachKeyOf, titleIn } from './model/results.js';

type AllResults = Awaited<ReturnType<typeof readAllResults>>;
type Figures = Results['questions'][number]['trend'][number];

const XLSX = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';
const params = Type.Object({ id: text(64, requestHints.listedValue.en) });

function sheetsOf(
  { name, reach, periods, questions, rankings }: AllResults,
  { live }: Parts,
  language: 'zh' | 'en',
): readonly Sheet[] {
  const t = (key: keyof typeof messages): string => messages[key][language];
  const count = (value: number | null): Cell => [value ?? undefined, 'count'];
  const figureTitles = [t('results.answers'), t('results.average'), t('results.satisfied')];
  const figures = ({ answers, average, satisfied }: Figures): readonly Cell[] => [
    count(answers),
    [average ?? undefined, 'score'],
    [satisfied === null ? undefined : 100 * satisfied, 'percent'],
  ];
  const asked = questions.map((one, at) => ({
    ...one,
    text: labelOf(one, questions, language),
    rankings: rankings[at] ?? [],
  }));
  return [
    ...(rankings[0] ?? []).map(({ by }, at) => ({
      title: t(`rated.${by}`),
      header: [t('results.question'), t('results.rank'), t(`rated.${by}`), ...figureTitles],
      rows: asked.flatMap((one) => {
        const rows = one.rankings[at]?.rows ?? [];
        return rows.map((row) => [
          one.text,
          count(row.rank),
          nameOf(by, row, rows, live.directory, language) || t('results.unknown'),
          ...figures(row),
        ]);
      }),
    })),
    {
      title: t('results.distribution'),
      header: [t('results.question'), t('programme.option'), t('results.answers')],
      rows: asked.flatMap((one) =>
        one.counts.map((row) => [
          one.text,
          answerText(one.question, String(row.value), language),
          count(row.count),
        ]),
      ),
    },
    {
      title: t('results.trend'),
      header: [t('results.question'), t('results.from'), ...figureTitles],
      rows: asked.flatMap((one) =>
        one.trend.map((point, at) => [one.text, periods[at] ?? '', ...figures(point)]),
      ),
    },
    {
      title: t('results.reach'),
      header: [
        t('programme.plan'),
        t('results.channel'),
        t('results.due'),
        t('results.answered'),
        t('results.completed'),
      ],
      rows: reach.map(({ channel, due, answered, completed }) => [
        titleIn(name, language),
        t(reachKeyOf(channel)),
        count(due),
        count(answered),
        count(completed),
      ]),
    },
  ];
}

const route = routeWith<Parts>();

export const resultRoutes = {
  'GET /api/programmes/:id/results': route({
    summary:
      "Get a programme's reach, each question's distribution and trend, and the rankings by one question; an API key reads only surveys after a call or chat",
    access: [...PROGRAMME_READERS, 'integration'],
    params,
    query: ResultFilter,
    response: Results,
    handle: ({ context, account, params: { id }, query }) => readResults(context, account, id, query),
  }),
  'GET /api/programmes/:id/remarks': route({
    summary: 'List the latest remarks of a satisfaction programme; audited',
    access: PROGRAMME_READERS,
    params,
    query: ResultDays,
    response: frozen(Type.Array(Remark)),
    async handle({ context, account, params: { id }, query, audit }) {
      const remarks = await listRemarks(context, account, id, query);
      audit('surveyResponsesRead', id);
      return remarks;
    },
  }),
  'GET /api/programmes/:id/export': route({
    summary: 'Export the results, with the rankings by every question, as a workbook; audited',
    isJob: true,
    access: PROGRAMME_READERS,
    params,
    query: Type.Object(
      {
        ...ResultDays.properties,
        language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }),
      },
      strict,
    ),
    response: Type.String(),
    produces: XLSX,
    async handle({ parts, context, workers, account, params: { id }, query, reply, job, audit }) {
      const sheets = sheetsOf(await readAllResults(context, account, id, query), parts, query.language);
      const file = await buffer(workers.sheetWriter('xlsx', job)(sheets));
      audit('programmeResultsExported', id);
      return reply.type(XLSX).header('content-disposition', 'attachment; filename="results.xlsx"').send(file);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof resultRoutes> {}
}
