/** The setup wizard of the first node. `wardline init` serves it (ops/init/wizard-server.ts). */
import { Alert, Button, Card, Flex, Form, Steps, Typography } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import type { Answers, SetupDefaults, SetupResult } from '#ops/init/answers.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { errorOf, toApiError, type ApiError } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { LanguageButton } from '#web-admin/ui/language-button.tsx';
import { ErrorNotice, Notice } from '#web-admin/ui/notice.tsx';
import { STEPS } from './setup-steps.tsx';

type Values = Partial<Answers> & { readonly repeated?: object };

const INITIAL = {
  timeZone: 'Asia/Shanghai',
  countryCode: '86',
  departments: [
    { id: 'emergency', names: { zh: '急诊', en: 'Emergency' }, numbers: ['120'], isEmergency: true },
    { id: 'reception', names: { zh: '总机', en: 'Reception' } },
  ],
  trunk: { transport: 'udp', port: 5060, callsMax: 30 },
};

async function post<Result>(path: string, body?: string): Promise<Result> {
  const headers = { 'x-setup-code': window.location.hash.slice(1) };
  const response = await fetch(`/setup/${path}`, { method: 'POST', headers, body: body ?? null });
  if (!response.ok) throw await errorOf(response);
  return (await response.json()) as Result;
}

/** Leaves out empty fields, and the optional parts that were not filled in. */
function toJson(values: Values): string {
  const answers = {
    ...values,
    repeated: undefined,
    trunk: (values.trunk?.host ?? '') !== '' ? values.trunk : undefined,
    administrator: (values.administrator?.name ?? '') !== '' ? values.administrator : undefined,
    keys: (values.keys?.pin ?? '') !== '' ? values.keys : undefined,
  };
  return JSON.stringify(answers, (_name, value: unknown) =>
    value === '' || value === null || (Array.isArray(value) && value.length === 0) ? undefined : value,
  );
}

function stepOf(path: string): number {
  const [first = ''] = path.split(/[.[]/);
  return Math.max(
    0,
    STEPS.findIndex(({ names }) => names.some((name) => name === first)),
  );
}

function Result({ result }: { readonly result: SetupResult }): ReactNode {
  const t = useTexts();
  const { steps, joinKey, firstCode, founderCodes, ceremony, panelUrl } = result;
  return (
    <Flex vertical gap="small">
      {steps.map(({ id, problem }) => (
        <Alert
          key={id}
          showIcon
          type={problem === undefined ? 'success' : 'error'}
          title={t(`setup.result.${id}`)}
          description={problem}
        />
      ))}
      <h2>{t('setup.joinKey')}</h2>
      <Typography.Text code copyable>
        {joinKey}
      </Typography.Text>
      <p>{t('setup.joinKeyHint')}</p>
      {firstCode === undefined ? null : (
        <>
          <h2>{t('setup.firstCode')}</h2>
          <Typography.Text code copyable>
            {firstCode}
          </Typography.Text>
        </>
      )}
      <h2>{t('setup.founders')}</h2>
      {founderCodes?.map((code) => (
        <Typography.Text key={code} code copyable>
          {code}
        </Typography.Text>
      ))}
      <p>{t(founderCodes === undefined ? 'setup.foundersLater' : 'setup.foundersHint')}</p>
      {ceremony === undefined ? null : (
        <>
          <h2>{t('setup.ceremony')}</h2>
          <pre className="setup-record" tabIndex={0} lang="en">
            {ceremony}
          </pre>
        </>
      )}
      <Button type="primary" href={panelUrl} target="_blank">
        {t('setup.openPanel')}
      </Button>
    </Flex>
  );
}

function Questions(props: {
  readonly defaults: SetupDefaults;
  readonly done: (result: SetupResult) => void;
}): ReactNode {
  const { labOnlyReasons, ...network } = props.defaults;
  const t = useTexts();
  const [form] = Form.useForm<Values>();
  const [step, setStep] = useState(0);
  const { isBusy, notice, send } = useSubmission({ form });
  const isLast = step === STEPS.length - 1;
  const install = async (values: Values): Promise<SetupResult> => {
    try {
      return await post<SetupResult>('install', toJson(values));
    } catch (error) {
      const [field] = toApiError(error).body.fields ?? [];
      if (field !== undefined) setStep(stepOf(field.path));
      throw error;
    }
  };
  return (
    <Form
      form={form}
      layout="vertical"
      requiredMark={false}
      disabled={isBusy}
      initialValues={{ ...INITIAL, ...network }}
      onFinish={(values) => {
        send(() => install(values), props.done);
      }}
      onFinishFailed={({ errorFields: [field] }) => {
        setStep(stepOf(String(field?.name.find((part) => part !== 'repeated'))));
      }}
    >
      {labOnlyReasons.length === 0 ? null : (
        <Notice type="warning" title={t('setup.labOnly', { reasons: labOnlyReasons.join('; ') })} />
      )}
      <Steps
        size="small"
        className="gap-below"
        current={step}
        items={STEPS.map(({ id }) => ({ title: t(`setup.step.${id}`) }))}
      />
      {STEPS.map(({ id, Fields }, index) => (
        <div key={id} hidden={index !== step}>
          <p>{t(`setup.hint.${id}`)}</p>
          <Fields />
        </div>
      ))}
      <Flex vertical gap="small">
        {isBusy ? <Alert type="info" showIcon title={t('setup.installing')} /> : notice}
        <Flex gap="small" justify="end">
          <Button
            disabled={step === 0 || isBusy}
            onClick={() => {
              setStep(step - 1);
            }}
          >
            {t('setup.back')}
          </Button>
          <Button
            type="primary"
            loading={isBusy}
            onClick={() => {
              if (isLast) form.submit();
              else setStep(step + 1);
            }}
          >
            {t(isLast ? 'setup.install' : 'setup.next')}
          </Button>
        </Flex>
      </Flex>
    </Form>
  );
}

export default function SetupWizard(): ReactNode {
  const t = useTexts();
  const [defaults, setDefaults] = useState<SetupDefaults>();
  const [error, setError] = useState<ApiError>();
  const [result, setResult] = useState<SetupResult>();
  useEffect(() => {
    post<SetupDefaults>('defaults').then(setDefaults, (problem: unknown) => {
      setError(toApiError(problem));
    });
  }, []);
  return (
    <main className="login">
      <Card className="setup-card">
        <div className="login-head">
          <h1>{t('setup.title')}</h1>
          <LanguageButton />
        </div>
        {error === undefined ? null : <ErrorNotice error={error} />}
        {result === undefined ? (
          defaults && <Questions defaults={defaults} done={setResult} />
        ) : (
          <Result result={result} />
        )}
      </Card>
    </main>
  );
}
