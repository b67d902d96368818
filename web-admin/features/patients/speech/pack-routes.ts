/** Routes that install, decline and try the speech pack. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, frozen, strict, text } from '#appliance/business/base/schemas.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { PACKAGE_CHUNK_LENGTH_MAX } from '#cluster/contracts/upgrade.js';
import { WAV_RATE } from '#cluster/rules/speech/a-law-wav.js';
import { speechSetupErrors } from '#ops/speech/errors.js';
import { bytesOf, describePack, PACK_BYTES_MAX, type Pack } from '#ops/speech/pack-file.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { routeWith } from '#web-admin/http/route.js';
import { sendCallCommand } from '../../telephony/calls/routes.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { SPEECH_VIEWERS } from './model/roles.js';
import { CLIP_TEXT_LENGTH_MAX, lettersOf, scoreClip } from './model/score-clips.js';
import { readSpeechChoice, type PackKeeper } from './pack-keeper.js';
import { ClipTestView, SpeechPackView, SpeechTestView, type PackProgress } from './schemas.js';
import { readClip, speakForTest } from './test-audio.js';

const id = Type.String({ pattern: '^[0-9a-f]{64}$', description: requestHints.listedValue.en });
const offset = Type.Integer({
  minimum: 0,
  maximum: PACK_BYTES_MAX,
  description: requestHints.chunkOffset.en,
});

/** Twelve seconds of 16-bit audio in base64, with room for the file's header. */
const CLIP_LENGTH_MAX = 270_000;

const viewOf = (pack: Pack) => ({ id: pack.id, models: pack.models, bytes: bytesOf(pack.files) });
const listFullNodes = ({ live }: Parts) => live.siteSnapshot().nodes.filter(({ role }) => role === 'full');

async function readPackView(parts: Parts, keeper: PackKeeper): Promise<SpeechPackView> {
  const { speechPacks, settings, peers } = parts;
  const { pack, isDeclined } = await readSpeechChoice(parts);
  const ask = async (nodeId: string): Promise<PackProgress | null> => {
    if (nodeId === settings.node) return keeper.progress;
    return peers.command(nodeId, 'admin', 'speechPackProgress');
  };
  const nodes = (pack === undefined ? [] : listFullNodes(parts)).map(async ({ nodeId, state }) => {
    const progress = state === 'silent' ? null : await ask(nodeId).catch(() => null);
    return { nodeId, progress: progress?.id === pack?.id ? progress : null };
  });
  return {
    pack: pack === undefined ? null : viewOf(pack),
    isUnsigned: pack !== undefined && !(await speechPacks.isSigned(pack)),
    isDeclined,
    nodes: await Promise.all(nodes),
    offers: (await speechPacks.listOffers())
      .filter((offer) => offer.origin === 'uploaded' || offer.pack.id !== pack?.id)
      .map((offer) => ({ origin: offer.origin, pack: viewOf(offer.pack) })),
    installation: keeper.installation,
  };
}

function assertIdle({ installation }: PackKeeper): void {
  if (installation !== null && installation.state !== 'failed') throw speechSetupErrors.SPEECH_PACK_BUSY();
}

async function refuseUpload({ speechPacks }: Parts, error: unknown): Promise<never> {
  await speechPacks.removeUpload();
  if (isOperatingError(error)) throw error;
  throw speechSetupErrors.SPEECH_PACK_REFUSED({ problem: describeErrorChain(error) });
}

async function testClip(parts: Parts, nodeId: string, aLaw: Buffer, said: string) {
  const { heard, ms } = await sendCallCommand(parts, nodeId, 'testSpeech', {
    audio: aLaw.toString('base64'),
  });
  const understand = async (sentence: string) => ({
    text: sentence,
    ...(await sendCallCommand(parts, nodeId, 'testMeaning', { text: sentence })),
  });
  const score = scoreClip(await understand(said), await understand(heard));
  return { heard, ms, audioMs: (1000 * aLaw.length) / WAV_RATE, score };
}

const route = routeWith<Parts, { readonly keeper: PackKeeper }>();

export const packRoutes = {
  'GET /api/speech/pack': route({
    summary: "Get the site's speech pack, each node's progress with it, and the packs that this node offers",
    access: SPEECH_VIEWERS,
    response: frozen(SpeechPackView),
    handle: ({ parts, keeper }) => readPackView(parts, keeper),
  }),
  'PUT /api/speech/pack/upload': route({
    summary: 'Upload the next chunk of a speech pack; send all chunks to the same node',
    access: OPERATOR_ROLES,
    bodyBytesMax: PACKAGE_CHUNK_LENGTH_MAX + 100,
    body: Type.Object({ offset, base64: text(PACKAGE_CHUNK_LENGTH_MAX, requestHints.chunk.en, 0) }, strict),
    async handle({ parts, keeper, body }) {
      assertIdle(keeper);
      await parts.speechPacks
        .appendUpload(body.offset, Buffer.from(body.base64, 'base64'))
        .catch((error: unknown) => refuseUpload(parts, error));
    },
  }),
  'POST /api/speech/pack/upload/finish': route({
    summary: 'Check the format, length and signature of the uploaded speech pack; installs nothing; audited',
    access: OPERATOR_ROLES,
    response: Type.Object({ id: Type.String() }),
    async handle({ parts, keeper, audit }) {
      assertIdle(keeper);
      keeper.installation = null;
      const { pack } = await parts.speechPacks.openUpload().catch((error: unknown) => {
        audit('speechPackUploaded', '', {}, 'refused');
        return refuseUpload(parts, error);
      });
      audit('speechPackUploaded', describePack(pack));
      return { id: pack.id };
    },
  }),
  'POST /api/speech/pack': route({
    summary: 'Start to install an offered pack on all nodes, with the approval `speechPack`; audited',
    access: OPERATOR_ROLES,
    body: Type.Object({ id }, strict),
    async handle({ speechPacks, identity, keeper, account, body }) {
      const offer = (await speechPacks.listOffers()).find(({ pack }) => pack.id === body.id);
      if (offer === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'speech pack', id: body.id });
      await withApproval(identity, account, { kind: 'speechPack', subject: describePack(offer.pack) }, () => {
        assertIdle(keeper);
        keeper.install(offer, account.accountId);
        return Promise.resolve();
      });
    },
  }),
  'POST /api/speech/decision': route({
    summary: 'Decline speech recognition, which stops it on all nodes, or take that back; audited',
    access: OPERATOR_ROLES,
    body: Type.Object({ isDeclined: flag }, strict),
    async handle({ keeper, account, body: { isDeclined }, audit }) {
      await keeper.decline(isDeclined, account.accountId);
      audit(isDeclined ? 'speechDeclined' : 'speechAccepted');
    },
  }),
  'POST /api/speech/test': route({
    summary: 'Have the built-in voice say a sentence in an internal test call on each node; rings no phone',
    access: OPERATOR_ROLES,
    body: Type.Object({ text: text(20, hints.testSentence.en) }, strict),
    response: Type.Array(SpeechTestView),
    async handle({ parts, prompts, body }) {
      const audio = await speakForTest(prompts, body.text);
      const ask = (nodeId: string) => sendCallCommand(parts, nodeId, 'testSpeech', { audio });
      return Promise.all(
        listFullNodes(parts).map(async ({ nodeId, speech }) => ({
          nodeId,
          result: speech === 'ready' ? await ask(nodeId).catch(() => null) : null,
        })),
      );
    },
  }),
  'POST /api/speech/test/clip': route({
    summary: "Compare what each node hears in a clip with the clip's text; stores neither; audited",
    access: OPERATOR_ROLES,
    bodyBytesMax: 2 * CLIP_LENGTH_MAX,
    body: Type.Object(
      { wav: text(CLIP_LENGTH_MAX, hints.clip.en), text: text(CLIP_TEXT_LENGTH_MAX, hints.clipText.en) },
      strict,
    ),
    response: Type.Array(ClipTestView),
    async handle({ parts, live, body, audit }) {
      if (lettersOf(body.text).length === 0) throw badField('text', 'it has no words', hints.clipText.en);
      const aLaw = readClip(body.wav);
      audit('speechClipTested');
      return Promise.all(
        listFullNodes(parts).map(async ({ nodeId, speech }) => ({
          nodeId,
          model: live.findControlStatus(nodeId)?.speech?.status?.model ?? null,
          result:
            speech === 'ready' ? await testClip(parts, nodeId, aLaw, body.text).catch(() => null) : null,
        })),
      );
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof packRoutes> {}
}
