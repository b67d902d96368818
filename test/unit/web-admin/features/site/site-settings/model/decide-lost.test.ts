import { cases } from '#test/support/cases.js';
import { decideLost } from '#web-admin/features/site/site-settings/model/decide-lost.js';

interface Given {
  readonly key?: string;
  readonly earlier?: string;
  /** Null if it cannot be read. */
  readonly present?: string | null;
  readonly isStoreLost?: boolean;
}

cases(
  'a setting that a restore does not write',
  ({ key = 'ups a', earlier = 'usb', present = '', isStoreLost = true }: Given) =>
    decideLost({ [key]: earlier }, present === null ? {} : { [key]: present }, isStoreLost)[key] === earlier,
  [
    ['is a to-do if the new machine lacks it', {}, true],
    ['is a to-do if the machine has another value', { present: 'nut', isStoreLost: false }, true],
    ['is none if the machine has the same', { present: 'usb' }, false],
    ['is none if it was never made', { earlier: '', present: 'nut' }, false],
    ['is a to-do if the machine has not joined the new site', { present: null }, true],
    ['is none if a machine of the same site is off or removed', { present: null, isStoreLost: false }, false],
    [
      'is a to-do if the same site has lost a field',
      { key: 'siteFile x', present: null, isStoreLost: false },
      true,
    ],
    ['is a to-do if the new site has no target', { key: 'backupTarget' }, true],
    ['is none if the new site has another target', { key: 'backupTarget', present: 'other' }, false],
    [
      'is none if the same site has given up its bucket',
      { key: 'recordingStorage', isStoreLost: false },
      false,
    ],
    ['is a to-do if the backup does not know it', { key: 'unlisted w', earlier: '' }, true],
    ['is then none in the same site', { key: 'unlisted w', earlier: '', isStoreLost: false }, false],
  ],
);
