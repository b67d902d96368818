import type { Routing } from '#cluster/schema/routing.js';
import { cases } from '#test/support/cases.js';
import { offerOutbound } from '#web-admin/features/telephony/trunks/model/offer-routes.js';

const TRUNKS = [{ id: 'old' }, { id: 'pbx', isPbx: true }, { id: 'new' }];

/** @param rules The trunk of each pattern. */
function offer([rules, isPbx = false]: readonly [Record<string, string>, boolean?]): string[] {
  const outbound = Object.entries(rules).map(([number, id]) => ({ number, trunkIds: id === '' ? [] : [id] }));
  const routing = { outbound, numberPlan: { countryCode: '86' } } as Routing;
  return offerOutbound(routing, { id: 'new', isPbx }, TRUNKS).map(
    ([place, next]) =>
      `${place}: ${next
        .slice(0, 3)
        .map(({ trunkIds }) => trunkIds.join('>'))
        .join()}`,
  );
}

cases('a new trunk', offer, [
  ['gets the standard routes on a site without any', [{}], ['only: new,new,new']],
  [
    'joins the public routes',
    [{ '+86*': 'old', '12*': 'old' }],
    ['first: new>old,new>old', 'last: old>new,old>new'],
  ],
  [
    'opens no blocked number',
    [{ '+86*': 'old', '+*': '', '116*': '' }],
    ['first: new>old,,', 'last: old>new,,'],
  ],
  [
    'takes no short numbers, and nothing from a PBX',
    [{ '+86*': 'old', '66*': 'old', '+86106512*': 'pbx' }],
    ['first: new>old,old,pbx', 'last: old>new,old,pbx'],
  ],
  ['is offered nothing if all calls leave through a PBX', [{ '+86*': 'pbx' }], []],
  ['is offered nothing if it is a PBX', [{}, true], []],
]);
