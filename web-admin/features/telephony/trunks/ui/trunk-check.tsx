/** A trunk's line test, together with the routes that it lacks. */
import { Button, Flex } from 'antd';
import type { ComponentProps, ReactNode } from 'react';
import { findNumberRule, normalisePattern } from '#cluster/base/telephone-number.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { ConfirmButton, DialogButton } from '#web-admin/ui/buttons.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useSaveLive } from '../../../platform/config-versions/ui/use-live-change.ts';
import { LineTestDialog } from '../../line-test/ui/line-test-dialog.tsx';
import { useDevices } from '../../phones/ui/use-devices.ts';
import { putRow, withEmergencyKey } from '../../routing/model/edit-routing.ts';
import type { RoutingResponse } from '../../routing/schemas.ts';
import { readActive } from '../../routing/ui/read-routing.ts';
import { RuleForm } from '../../routing/ui/rule-forms.tsx';
import { lacksOutbound, offerOutbound } from '../model/offer-routes.ts';

function Offers({
  trunkId,
  answer,
}: {
  readonly trunkId: string;
  readonly answer: RoutingResponse;
}): ReactNode {
  const { t, phone } = useTranslator();
  const { trunks = [], phones = [] } = useDevices().data ?? {};
  const save = useSaveLive('routing', answer.status);
  const { isBusy, notice, send } = useSubmission();
  const trunk = trunks.find(({ id }) => id === trunkId);
  if (trunk === undefined || answer.status === undefined) return null;
  const { routing } = readActive(answer);
  const normalise = (number: string): string => normalisePattern(number, routing.numberPlan);
  const number = normalise(trunk.callerId);
  const routed = [
    ...routing.numbers.map((rule) => rule.number),
    ...phones.flatMap((one) => one.directNumber ?? []),
  ];
  const isRouted =
    findNumberRule(
      routed.map((one) => ({ number: normalise(one) })),
      number,
    ) !== undefined;
  const offers = offerOutbound(routing, trunk, trunks).map(([place, outbound]) => (
    <ConfirmButton
      key={place}
      disabled={isBusy}
      label={t(`trunkRoute.${place}`)}
      question={t(`trunkRoute.${place}.sure`)}
      onConfirm={() => send(() => save({ ...routing, outbound }))}
    />
  ));
  return (
    <>
      {!isRouted && (
        <Notice
          type="warning"
          title={t('trunkRoute.noInbound', { number: phone(number) })}
          action={
            <DialogButton label={t('trunkRoute.addInbound')}>
              {(close) => (
                <RuleForm
                  section="numbers"
                  routing={routing}
                  at={undefined}
                  preset={{ number }}
                  problems={[]}
                  isLive
                  put={(row) => save(withEmergencyKey(putRow(routing, 'numbers', undefined, row)))}
                  remove={close}
                  close={close}
                />
              )}
            </DialogButton>
          }
        />
      )}
      {lacksOutbound(routing, trunk) && (
        <Notice
          type="warning"
          title={t('trunkRoute.noOutbound')}
          action={
            <Flex gap={8}>
              {offers.length > 0 ? offers : <Button href="#/routing">{t('nav.routing')}</Button>}
            </Flex>
          }
        />
      )}
      {notice}
    </>
  );
}

export function TrunkCheck(props: Omit<ComponentProps<typeof LineTestDialog>, 'children'>): ReactNode {
  const query = useApi('GET /api/routing');
  return (
    <LineTestDialog {...props}>
      <QueryResult query={query}>
        {(answer) => <Offers trunkId={props.trunkId} answer={answer} />}
      </QueryResult>
    </LineTestDialog>
  );
}
