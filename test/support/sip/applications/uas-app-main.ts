/** Answers every INVITE immediately with a fixed SDP, and reports the start and end of each call. */
import { sdp } from '../sip-text.js';
import { connectSrf, errorFields, parseApplicationArguments, report } from './application-arguments.js';
import { onMethod } from './srf-objects.js';

const args = parseApplicationArguments();
const srf = connectSrf(args);
const isQuiet = args.options['quiet'] === true;

function print(event: string, fields: object): void {
  if (!isQuiet) report(event, fields);
}

onMethod(srf, 'invite', (request, response) => {
  srf.createUAS(request, response, { localSdp: sdp(50_000) }).then(
    (dialog) => {
      print('answered', { dialog: dialog.id });
      dialog.on('destroy', () => print('ended', { dialog: dialog.id }));
    },
    (error: unknown) => report('failed', errorFields(error)),
  );
});
