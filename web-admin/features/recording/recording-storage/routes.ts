/** Routes for the storage of call recordings. The recorders hold the S3 settings; the panel stores nothing. */
import { isOperatingError, type OperatingError } from '#cluster/base/errors.js';
import type { S3Settings } from '#cluster/contracts/recorder.js';
import { panelErrors } from '#web-admin/errors.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { Archives } from '#web-admin/site-state/service-group.js';

type Recorder = Archives['all'][number];
/** Without settings, the request is to remove them. */
type S3Request = { readonly settings?: S3Settings };

/** Leaves out the recorders that failed their last poll, so that a request does not wait for a dead node. */
function getResponding(archives: Archives): readonly [Recorder, ...Recorder[]] {
  const [first, ...others] = archives.all.filter(({ problem }) => problem === undefined);
  if (first === undefined) throw panelErrors.PANEL_NO_RECORDER();
  return [first, ...others];
}

function findTestError({ ask }: Recorder, request: S3Request): Promise<OperatingError | undefined> {
  return ask('testS3', request).then(
    () => undefined,
    (error: unknown) => {
      if (isOperatingError(error)) return error;
      throw error;
    },
  );
}

/**
 * The nearest recorder stores the settings and the others adopt them. Any recorder can veto a change that would cut it
 * off from recordings that it has moved. One that merely cannot reach the server keeps its copies and raises an alarm.
 */
async function changeS3(archives: Archives, request: S3Request): Promise<void> {
  const recorders = getResponding(archives);
  const errors = await Promise.all(recorders.map((recorder) => findTestError(recorder, request)));
  const refusal = errors[0] ?? errors.find((error) => error?.code === 'RECORDING_S3_IN_USE');
  if (refusal !== undefined) throw refusal;
  await recorders[0].ask('setS3', request);
}

export function addRecordingStorageRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { archives, identity } = parts;
  routes.add('GET /api/recording-storage', () =>
    archives.all
      .map(({ id, status, problem }) => ({
        nodeId: id,
        problem: problem ?? null,
        disk: status?.disk ?? null,
        backlog: status?.backlog ?? [],
      }))
      .toSorted((one, other) => one.nodeId.localeCompare(other.nodeId)),
  );

  routes.add('GET /api/recording-storage/s3', async () => {
    const results = await Promise.allSettled(getResponding(archives).map(({ ask }) => ask('s3Settings')));
    const [newest] = results
      .flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []))
      .toSorted((one, other) => other.updatedWallMs - one.updatedWallMs);
    if (newest === undefined) throw panelErrors.PANEL_NO_RECORDER();
    return { settings: newest.settings };
  });

  routes.add('POST /api/recording-storage/s3/test', async ({ body, session }) => {
    await checkDestinations(parts, session.account, { endpoint: body.endpoint });
    const detail = { endpoint: body.endpoint };
    identity.audit(session.account.accountId, 'recordingStorageTested', body.bucket, 'done', detail);
    const test = async (recorder: Recorder) => {
      const error = await findTestError(recorder, { settings: body });
      return {
        nodeId: recorder.id,
        error:
          error === undefined ? null : { code: error.code, message: error.message, action: error.action },
      };
    };
    return Promise.all(archives.all.map(test));
  });

  routes.add('POST /api/recording-storage/s3', async ({ body, session }) => {
    await checkDestinations(parts, session.account, { endpoint: body.endpoint });
    await changeS3(archives, { settings: body });
    identity.audit(session.account.accountId, 'recordingStorageChanged', body.bucket, 'done', {
      endpoint: body.endpoint,
      accessKeyId: body.accessKeyId,
      ageDays: String(body.ageDays),
    });
    return { done: true };
  });

  routes.add('DELETE /api/recording-storage/s3', async ({ session }) => {
    await changeS3(archives, {});
    identity.audit(session.account.accountId, 'recordingStorageRemoved', 's3', 'done', {});
    return { done: true };
  });
}
