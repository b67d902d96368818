/** Keeps the settings of the hospital's models, which are versioned and encrypted in the store. */
import { isCertificate } from '#cluster/base/ca-file.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { DataContext } from '../../base/context.js';
import { describeNewDestination, type Receiver } from '../../base/new-destination.js';
import { defineSettings, type Versioned } from '../../base/settings.js';
import { modelHints } from './model/hints.js';
import type { ModelServer, ModelSettings, ModelSettingsView } from './schemas.js';

/** The model's name counts, because a gateway chooses the provider by it. So does the key, which is an account there. */
function identify(server: ModelServer | undefined): string | undefined {
  return server && JSON.stringify([server.url, server.model, server.apiKey, server.caCertificate]);
}

/** Each use sends other data: an approval for single sentences does not cover whole transcripts. */
function receiverOf({ language, voice, uses }: ModelSettings): Receiver {
  return { ...uses, languageServer: identify(language), voiceServer: identify(voice) };
}

/** Sending the saved key to a new address, or under a new CA, would disclose it. */
function withSavedKey<Server extends ModelServer>(next: Server, saved: Server | undefined): Server {
  const isSame = next.url === saved?.url && next.caCertificate === saved.caCertificate;
  return isSame && saved.apiKey !== undefined ? { apiKey: saved.apiKey, ...next } : next;
}

function withoutKey<Server extends ModelServer>({ apiKey, ...server }: Server): Omit<Server, 'apiKey'> {
  return server;
}

function findProblems({ language, voice, uses }: ModelSettings): readonly Problem[] {
  const problems: Problem[] = [];
  const add = (path: string, problem: string, fix: string): number => problems.push({ path, problem, fix });
  if (language === undefined && (uses.understanding || uses.notes))
    add('language.url', 'is missing', modelHints.missingServer.en);
  if (voice === undefined && uses.voice) add('voice.url', 'is missing', modelHints.missingServer.en);
  if (voice !== undefined && (voice.chineseVoice ?? voice.englishVoice) === undefined)
    add('voice.chineseVoice', 'is missing', modelHints.voiceName.en);
  for (const [name, server] of Object.entries({ language, voice })) {
    if (server === undefined) continue;
    if (!URL.canParse(server.url)) add(`${name}.url`, 'is not a valid URL', modelHints.serverUrl.en);
    if (server.caCertificate !== undefined && !isCertificate(server.caCertificate))
      add(`${name}.caCertificate`, 'cannot be read', requestHints.optionalCertificate.en);
  }
  return problems;
}

export const modelSettings = defineSettings<ModelSettings>({
  kind: 'models',
  initial: { uses: { understanding: false, notes: false, voice: false }, understandingDeadlineMs: 1500 },
  complete: (input, { settings: saved }) => ({
    ...input,
    ...(input.language && { language: withSavedKey(input.language, saved.language) }),
    ...(input.voice && { voice: withSavedKey(input.voice, saved.voice) }),
  }),
  findProblems,
});

export const saveModelSettings = modelSettings.save;

/** Returns the settings with their keys, from this node's replica. */
export async function loadModelSettings(context: DataContext): Promise<ModelSettings> {
  return (await modelSettings.readReplica(context)).settings;
}

export async function readModelSettings(context: DataContext): Promise<ModelSettingsView> {
  const { version, settings } = await modelSettings.read(context);
  const { language, voice } = settings;
  return {
    version,
    settings: {
      ...settings,
      ...(language && { language: withoutKey(language) }),
      ...(voice && { voice: withoutKey(voice) }),
    },
    hasKey: { language: language?.apiKey !== undefined, voice: voice?.apiKey !== undefined },
  };
}

/**
 * Describes the change if a second person must approve it. Removing a server or a use needs no approval.
 * @throws CONFIG_INVALID, PANEL_CONFLICT
 */
export async function findNewModelDestination(
  context: DataContext,
  edit: Versioned<ModelSettings>,
): Promise<string | null> {
  const saved = await modelSettings.read(context);
  const settings = await modelSettings.accept(context, edit, saved);
  const next = receiverOf(settings);
  const kept = Object.entries(receiverOf(saved.settings)).filter(([name]) => Boolean(next[name]));
  const uses = Object.entries(settings.uses).flatMap(([use, isOn]) => (isOn ? use : []));
  const servers = [settings.language, settings.voice].map((one) => one && `${one.url} “${one.model}”;`);
  const shown = [...servers, `uses: ${uses.join(', ') || 'none'}`].filter(Boolean).join(' ');
  return describeNewDestination(context.dataKey, shown, Object.fromEntries(kept), next);
}
