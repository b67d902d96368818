/** An agent of the reception who calls a patient. */
import type { Actor } from '#appliance/business/base/model/actor.js';

export const NUMBER = '+8613800130001';
export const OTHER_NUMBER = '+8613800130002';
export const ACTOR = {
  accountId: 'account-li',
  name: 'li',
  roles: ['agent'],
  departments: ['reception'],
} as unknown as Actor;
export const DIRECTORY = {
  agents: [{ id: '1001', account: 'li' }],
  departments: [{ id: 'reception' }, { id: 'ward' }],
};
