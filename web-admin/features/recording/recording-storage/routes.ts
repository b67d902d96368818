/** Routes for the storage of call recordings. The recorders hold the S3 settings; the panel stores nothing. */
import Type from 'typebox';
import { nullable } from '#appliance/business/base/schemas.js';
import { isOperatingError, type OperatingError } from '#cluster/base/errors.js';
import { revisionOf } from '#cluster/base/sha256.js';
import type { S3Settings } from '#cluster/contracts/recorder.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { panelErrors } from '#web-admin/errors.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Archives } from '#web-admin/site-state/service-group.js';
import type { Parts } from './feature.js';
import { STORAGE_EDITORS, STORAGE_VIEWERS } from './model/roles.js';
import { NodeStorage, S3_FIELDS, S3Input } from './schemas.js';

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

async function readS3(archives: Archives) {
  const results = await Promise.allSettled(getResponding(archives).map(({ ask }) => ask('s3Settings')));
  const [newest] = results
    .flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []))
    .toSorted((one, other) => other.updatedWallMs - one.updatedWallMs);
  if (newest === undefined) throw panelErrors.PANEL_NO_RECORDER();
  return { settings: newest.settings, revision: revisionOf(newest.updatedWallMs) };
}

function describeBucket({ endpoint, bucket, accessKeyId }: Omit<S3Input, 'secretAccessKey'>): string {
  return `${endpoint.replace(/\/$/, '')}/${bucket} (${accessKeyId})`;
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/recording-storage': route({
    summary: "Get each node's disk usage and replication backlog",
    access: STORAGE_VIEWERS,
    response: Type.Array(NodeStorage),
    handle: ({ archives }) =>
      archives.all
        .map(({ id, status, problem }) => ({
          nodeId: id,
          problem: problem ?? null,
          disk: status ? { usedBytes: status.disk.usedBytes, freeBytes: status.disk.freeBytes } : null,
          backlog: status?.backlog ?? [],
        }))
        .toSorted((one, other) => one.nodeId.localeCompare(other.nodeId)),
  }),
  'GET /api/recording-storage/s3': route({
    summary: 'Get the S3 settings, without the secret',
    access: STORAGE_VIEWERS,
    response: Type.Object({ settings: nullable(Type.Object(S3_FIELDS)), revision: Type.String() }),
    handle: ({ archives }) => readS3(archives),
  }),
  'POST /api/recording-storage/s3/test': route({
    summary: 'Test S3 settings from every node, without saving them',
    access: STORAGE_EDITORS,
    body: S3Input,
    response: Type.Array(
      Type.Object({
        nodeId: Type.String(),
        error: nullable(Type.Object({ code: Type.String(), message: Type.String(), action: Type.String() })),
      }),
    ),
    async handle({ parts, archives, account, body, audit }) {
      await checkDestinations(parts, account, { endpoint: body.endpoint });
      const detail = { endpoint: body.endpoint };
      audit('recordingStorageTested', body.bucket, detail);
      const test = async (recorder: Recorder) => {
        const error = await findTestError(recorder, { settings: body });
        return {
          nodeId: recorder.id,
          error:
            error === undefined ? null : { code: error.code, message: error.message, action: error.action },
        };
      };
      return Promise.all(archives.all.map(test));
    },
  }),
  'POST /api/recording-storage/s3': route({
    summary:
      'Test and save the S3 settings; another bucket or access key needs the approval `recordingBucket`',
    access: STORAGE_EDITORS,
    body: S3Input,
    revision: async ({ archives }) => (await readS3(archives)).revision,
    async handle({ parts, identity, archives, account, body, audit }) {
      await checkDestinations(parts, account, { endpoint: body.endpoint });
      const [{ settings }, subject] = [await readS3(archives), describeBucket(body)];
      const save = (): Promise<void> => changeS3(archives, { settings: body });
      const isSame = settings !== null && describeBucket(settings) === subject;
      await (isSame ? save() : withApproval(identity, account, { kind: 'recordingBucket', subject }, save));
      audit('recordingStorageChanged', body.bucket, {
        endpoint: body.endpoint,
        accessKeyId: body.accessKeyId,
        ageDays: String(body.ageDays),
      });
    },
  }),
  'DELETE /api/recording-storage/s3': route({
    summary: 'Remove the S3 settings; refused once recordings have been moved',
    access: STORAGE_EDITORS,
    async handle({ archives, audit }) {
      await changeS3(archives, {});
      audit('recordingStorageRemoved', 's3');
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
