/** Bridges every INVITE to `--uri`, with the createB2BUA options in `--options`. */
import { connectSrf, errorFields, parseApplicationArguments, report } from './application-arguments.js';
import { onMethod, type SrfDialog } from './srf-objects.js';

const args = parseApplicationArguments();
const srf = connectSrf(args);
const { quiet, ...options } = args.options;

function print(event: string, fields: object): void {
  if (quiet !== true) report(event, fields);
}

/** Hangs up `other` when `dialog` ends. */
function endTogether(dialog: SrfDialog, other: SrfDialog): void {
  dialog.on('destroy', () => {
    print('ended', { dialog: dialog.id });
    other.destroy().catch((error: unknown) => report('failed', errorFields(error)));
  });
}

onMethod(srf, 'invite', (request, response) => {
  srf.createB2BUA(request, response, args.uri, { ...options }).then(
    ({ uas, uac }) => {
      print('connected-call', { uas: uas.id, uac: uac.id });
      endTogether(uas, uac);
      endTogether(uac, uas);
    },
    (error: unknown) => print('failed', errorFields(error)),
  );
});
