/** One person: the account, the agent, the phone and the licences, and what is still to do. */
import { Button, Card, Col, Row, Tag } from 'antd';
import type { ReactNode } from 'react';
import { useLocation } from 'wouter';
import { VERIFIERS } from '#appliance/business/workforce/qualifications/model/roles.ts';
import { findSeatOf } from '#web-admin/site-state/model/own-seat.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList, PageHead } from '#web-admin/ui/layout.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { AccountActions } from '../../../platform/accounts/ui/account-actions.tsx';
import { RoleTags } from '../../../platform/accounts/ui/confirmations.tsx';
import { DEVICE_READERS } from '../../../telephony/phones/model/roles.ts';
import { AgentDetail } from '../../qualifications/ui/agent-detail.tsx';
import { useOverview } from '../../qualifications/ui/parts.tsx';
import type { Agent, Person } from '../model/people.ts';
import { mayEdit, mayEditAccounts, mayOffboard, offboard, offboardingTextOf } from './changes.ts';

interface PersonProps {
  readonly person: Person;
  readonly reload: () => unknown;
}

const STATE_COLOURS: Partial<Record<Person['state'], string>> = {
  active: 'green',
  disabled: 'default',
  pinRemains: 'red',
};

export function StateTag({ state }: Pick<Person, 'state'>): ReactNode {
  const t = useTexts();
  return <Tag color={STATE_COLOURS[state] ?? 'gold'}>{t(`personState.${state}`)}</Tag>;
}

const fact = (label: string, value: ReactNode) => ({
  key: label,
  label,
  children: (value ?? '') === '' ? '–' : value,
});

function Part({
  title,
  extra,
  children,
}: {
  readonly title: string;
  readonly extra?: ReactNode;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <Col xs={24} lg={8}>
      <Card size="small" title={title} extra={extra}>
        {children}
      </Card>
    </Col>
  );
}

function AccountPart({ person: { account, username }, reload }: PersonProps): ReactNode {
  const { t, department } = useTranslator();
  const mayChange = mayEditAccounts(useSite().account);
  if (username === undefined) return <Part title={t('people.account')}>{t('people.noAccount')}</Part>;
  const details = account && [
    fact(
      t('account.roles'),
      <span>
        <RoleTags account={account} />
      </span>,
    ),
    fact(t('people.visibleDepartments'), account.departments.map(department).join(' · ')),
    fact(
      t('account.twoFactor'),
      [account.hasTotp && t('factor.totp'), account.passkeys.length > 0 && t('factor.passkey')]
        .filter(Boolean)
        .join(' · '),
    ),
  ];
  return (
    <Part
      title={t('people.account')}
      extra={account && mayChange && <AccountActions account={account} again={reload} />}
    >
      <FactList items={[fact(t('login.name'), username), ...(details ?? [])]} />
    </Part>
  );
}

function AgentParts({ agent }: { readonly agent: Agent }): ReactNode {
  const { t, department, skill } = useTranslator();
  const { account: user, directory } = useSite();
  const seats = useLivePart(({ snapshot }) => snapshot?.seats) ?? [];
  const current = findSeatOf(seats, agent.id);
  const usual = directory.seats.find(({ id }) => id === agent.seatId);
  const isReachable = seats.some((seat) => seat.seatId === usual?.id && seat.isReachable);
  const link = usual && hasRole(user, ...DEVICE_READERS) && (
    <a href={`#/phones/${usual.extension}`}>{t('nav.phones')}</a>
  );
  return (
    <>
      <Part title={t('common.agent')}>
        <FactList
          items={[
            fact(t('staff.id'), agent.id),
            fact(t('staff.departments'), agent.departments.map(department).join(' · ')),
            fact(t('staff.skills'), agent.skills.map(skill).join(' · ')),
            fact(
              t('staff.language'),
              t(agent.language === 'en' ? 'promptLanguage.en' : 'promptLanguage.zh-CN'),
            ),
          ]}
        />
      </Part>
      <Part title={t('people.phone')} extra={link}>
        <FactList
          items={[
            fact(
              t('people.usualSeat'),
              usual &&
                `${usual.extension} · ${t(isReachable ? 'people.reachable' : 'seatState.unreachable')}`,
            ),
            fact(
              t('people.loggedInAt'),
              current
                ? `${current.extension} · ${codeText(t, 'seatState', current.isReachable ? current.state : 'unreachable')}`
                : t('staff.out'),
            ),
          ]}
        />
      </Part>
    </>
  );
}

function Qualifications({ agentId }: { readonly agentId: string }): ReactNode {
  return (
    <QueryResult query={useOverview()}>
      {(overview) => {
        const agent = overview.agents.find((one) => one.agentId === agentId);
        return agent && <AgentDetail agent={agent} overview={overview} />;
      }}
    </QueryResult>
  );
}

export function PersonPage({ person, reload, edit }: PersonProps & { readonly edit: () => void }): ReactNode {
  const { displayName, agent, state } = person;
  const t = useTexts();
  const { account: user } = useSite();
  const [, navigate] = useLocation();
  const { isBusy, send } = useAction({ reload });
  return (
    <>
      <PageHead
        title={
          <>
            {displayName} <StateTag state={state} />
          </>
        }
      >
        <span className="row-acts">
          <Button href="#/people">{t('people.all')}</Button>
          {mayOffboard(user, person) && (
            <ConfirmButton
              danger
              loading={isBusy}
              label={t('people.leave')}
              question={t('people.leaveSure', { name: displayName })}
              description={t(offboardingTextOf(user))}
              onConfirm={() =>
                send(
                  () => offboard(user, person),
                  () => navigate('/people'),
                )
              }
            />
          )}
          {mayEdit(user, person) && (
            <Button type="primary" aria-label={`${t('common.edit')} ${displayName}`} onClick={edit}>
              {t('common.edit')}
            </Button>
          )}
        </span>
      </PageHead>
      {state !== 'active' && <Notice type="warning" title={t(`personState.${state}.next`)} />}
      <Row gutter={[12, 12]} className="gap-below">
        <AccountPart person={person} reload={reload} />
        {agent === undefined ? (
          <Part title={t('common.agent')}>{t('people.noAgent')}</Part>
        ) : (
          <AgentParts agent={agent} />
        )}
      </Row>
      {agent !== undefined && hasRole(user, ...VERIFIERS) && (
        <Qualifications key={agent.revision} agentId={agent.id} />
      )}
    </>
  );
}
