/** Routes that stream and export audio and transcripts. Plaintext exists only in memory, a few seconds at a time. */
import { Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { panelErrors } from '#web-admin/errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { PlaybackView } from '../api.js';
import { streamArchive } from './export-archive.js';
import { PlaybackSessions, type PlaybackSession } from './playback-sessions.js';
import { loadExport } from './shared-recording.js';
import { findRange, readPeaks, streamWav, wavBytesOf } from './wav-stream.js';

function viewOf({ playbackId, playback }: PlaybackSession): PlaybackView {
  const { startWallMs, durationMs, gaps } = playback;
  return { playbackId, startWallMs, durationMs, gaps };
}

/** Reads the first chunk before any header is set, so that an early failure is an ordinary error response. */
async function sendStream(
  reply: FastifyReply,
  chunks: AsyncGenerator<Uint8Array>,
  status: number,
  headers: Readonly<Record<string, string | number>>,
): Promise<FastifyReply> {
  const first = await chunks.next();
  const stream = Readable.from(chunks, { objectMode: false });
  if (first.done !== true) stream.push(first.value);
  return reply.code(status).headers(headers).send(stream);
}

function sendAudio(reply: FastifyReply, { audio }: PlaybackSession): Promise<FastifyReply> {
  const bytes = wavBytesOf(audio);
  const range = findRange(reply.request.headers.range, bytes);
  if (range === 'unsatisfiable') {
    void reply.header('content-range', `bytes */${String(bytes)}`);
    throw panelErrors.PANEL_RANGE_UNSATISFIABLE({ bytes });
  }
  const headers = { 'content-type': 'audio/wav', 'accept-ranges': 'bytes' };
  if (range === undefined)
    return sendStream(reply, streamWav(audio), 200, { ...headers, 'content-length': bytes });
  return sendStream(reply, streamWav(audio, range), 206, {
    ...headers,
    'content-length': range.end + 1 - range.start,
    'content-range': `bytes ${String(range.start)}-${String(range.end)}/${String(bytes)}`,
  });
}

async function sendExport(
  reply: FastifyReply,
  open: PlaybackSession,
  nowWallMs: number,
): Promise<FastifyReply> {
  const { terms, recipient, playback, audio, vault } = open;
  const { callId, grant } = terms;
  const attachment = (extension: string): Readonly<Record<string, string>> => ({
    'content-type': 'application/octet-stream',
    'content-disposition': `attachment; filename="${callId}.${extension}"`,
  });
  if (recipient === undefined)
    return sendStream(reply, streamWav(audio), 200, {
      ...attachment('wav'),
      'content-length': wavBytesOf(audio),
    });
  const { encryptExport } = await loadExport();
  const chunks = encryptExport({
    read: () => streamArchive({ callId, grant, playback, audio, exportedWallMs: nowWallMs }),
    filename: `${callId}.tar`,
    recipientKey: recipient.key,
    ...(await vault.getSigner()),
    nowWallMs,
  });
  return sendStream(reply, chunks, 200, attachment('tar.gpg'));
}

export function addPlaybackRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, vaults, clock, schedule } = parts;
  const sessions = new PlaybackSessions(parts);
  schedule({ name: 'playbacks', cron: '* * * * *', run: () => sessions.sweep() });
  routes.add('POST /api/recordings/:callId/playbacks', async ({ params, body, session }) => {
    const { recipientKey: key, ...rest } = body;
    const asked = { ...rest, callId: params.callId };
    if (key === undefined) return viewOf(await sessions.open(session, asked));
    if (body.action !== 'export')
      throw badField('recipientKey', 'only an export has one', requestHints.remove.en);
    const fingerprint = await (await loadExport()).checkRecipientKey(key, clock.wallMs());
    return viewOf(await sessions.open(session, { ...asked, recipient: { key, fingerprint } }));
  });
  routes.add('GET /api/playbacks/:playbackId', async ({ params, session }) =>
    viewOf(await sessions.get(session.claims, params.playbackId)),
  );
  routes.add('GET /api/playbacks/:playbackId/audio', async ({ params, session, reply }) =>
    sendAudio(reply, await sessions.get(session.claims, params.playbackId)),
  );
  routes.add('GET /api/playbacks/:playbackId/waveform', async ({ params, query, session }) =>
    readPeaks((await sessions.get(session.claims, params.playbackId)).audio, query.first),
  );
  routes.add('GET /api/playbacks/:playbackId/transcript', async ({ params, session }) =>
    (await sessions.get(session.claims, params.playbackId)).playback.readTranscript(),
  );
  routes.add('GET /api/playbacks/:playbackId/export', async ({ params, session, reply }) => {
    const open = await sessions.get(session.claims, params.playbackId);
    const { grant, callId, action } = open.terms;
    if (action !== 'export') {
      identity.audit(session.account.accountId, 'recordingDenied', callId, 'refused', { action: 'export' });
      throw panelErrors.PANEL_NO_GRANT({ action: 'export' });
    }
    identity.audit(session.account.accountId, 'recordingExported', callId, 'done', {
      grantId: grant.grantId,
      ...(open.recipient === undefined ? {} : { recipient: open.recipient.fingerprint.toUpperCase() }),
    });
    return sendExport(reply, open, Math.floor(clock.wallMs()));
  });
  routes.add('DELETE /api/playbacks/:playbackId', ({ params, session }) => {
    sessions.close(session.claims, params.playbackId);
    return { done: true };
  });
  routes.add('GET /api/export-certificates', async ({ reply }) => {
    const reachable = vaults.all.filter(({ problem }) => problem === undefined);
    const answers = await Promise.allSettled(reachable.map(({ ask }) => ask('certificates')));
    const found = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value.signing : []));
    if (found.length === 0) throw panelErrors.PANEL_VAULT_UNAVAILABLE({ problem: 'no vault answered' });
    return reply
      .type('application/pgp-keys')
      .header('content-disposition', 'attachment; filename="wardline-export-signing.asc"')
      .send(found.join('\n'));
  });
}
