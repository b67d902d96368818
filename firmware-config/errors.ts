/** Error catalogue for firmware-config. */
import { defineErrors } from '../cluster/base/errors.js';

export const configErrors = defineErrors({
  CONFIG_INVALID: {
    message: 'the {document} document has {count} problem(s):\n{list}',
    action: 'Correct the fields named; each line says how. Nothing of the document has been applied.',
    retryable: false,
  },
  CONFIG_FORGETS_CHANGES: {
    message:
      'what was changed in the panel does not fit telephony.json, and call control would forget it:\n{list}',
    action:
      'Leave in telephony.json what is named there, change it in the panel, and take it out after that. Nothing has been written.',
    retryable: false,
  },
  CONFIG_CHANGED_MEANWHILE: {
    message: 'somebody else has changed "{what}" meanwhile, or removed it',
    action: 'Look at it as it is now and do your change again.',
    retryable: false,
  },
  CONFIG_BAD_ARGUMENT: {
    message: 'the program was started with wrong arguments: {problem}',
    action:
      'Start it with: --site <site document> --node <node document>; call control: --telephony and --routing, too',
    retryable: false,
  },
  CONFIG_UNREADABLE: {
    message: 'the {document} document at {path} cannot be read: {problem}',
    action: 'Put a JSON document there; docs/administrator/installation.md has a sample of each.',
    retryable: false,
  },
});
