/**
 * The features that give patients a link to the public listener. Each keeps the address in its own settings, where the
 * previous release and the API read it, and where its presence can mean that links are sent. So a feature without an address is never given one here.
 */
import type { ServiceContext } from '#appliance/business/base/context.js';
import { readChatSettings, saveChatSettings } from '#appliance/business/channels/chat/index.js';
import {
  readProgrammeSettings,
  readSurveySettings,
  saveProgrammeSettings,
  saveSurveySettings,
} from '#appliance/business/channels/programmes/index.js';
import { readReportRelease, saveReportRelease } from '#appliance/business/patients/access/index.js';
import { readConsentSettings, saveConsentSettings } from '#appliance/business/patients/consents/index.js';

interface Use {
  readonly feature: string;
  readonly version: number;
  /** Empty if the feature has none. */
  readonly address: string;
  /** Needs no approval, so the caller must have one. */
  readonly save: (publicUrl: string, by: string) => Promise<unknown>;
}

/** The web chat comes first. It is the only one that always takes the address, because it has a switch of its own. */
export async function readUses(context: ServiceContext): Promise<readonly Use[]> {
  const [chat, consents, reports, followUp, surveys] = await Promise.all([
    readChatSettings(context),
    readConsentSettings(context),
    readReportRelease(context),
    readProgrammeSettings(context),
    readSurveySettings(context),
  ]);
  const { links } = surveys.settings;
  const useOf = <Settings>(
    feature: string,
    { version, ...settings }: Settings & { readonly version: number },
    address: string | undefined,
    save: (
      context: ServiceContext,
      edit: { settings: Settings; version: number; by: string },
    ) => Promise<number>,
    change = (publicUrl: string): object => ({ publicUrl }),
  ): Use => ({
    feature,
    version,
    address: address?.replace(/\/$/, '') ?? '',
    save: (url, by) => save(context, { settings: { ...settings, ...change(url) } as Settings, version, by }),
  });
  return [
    useOf('chat', { ...chat.settings, version: chat.version }, chat.settings.publicUrl, saveChatSettings),
    useOf('reports', reports, reports.publicUrl, saveReportRelease),
    useOf('followUp', followUp, followUp.publicUrl, saveProgrammeSettings),
    // The address of an outside survey service is not that of the site.
    useOf(
      'surveys',
      { ...surveys.settings, version: surveys.version },
      links.isOutside ? '' : links.url,
      saveSurveySettings,
      (url) => ({ links: { ...links, url } }),
    ),
    ...(consents.settings === null
      ? []
      : [
          useOf(
            'consents',
            { ...consents.settings, version: consents.version },
            consents.settings.publicUrl,
            saveConsentSettings,
          ),
        ]),
  ];
}

/** Returns undefined if no address is set, or if the features differ. */
export function findCommonAddress(uses: readonly Use[]): string | undefined {
  const [first, second] = new Set(uses.flatMap(({ address }) => address || []));
  return second === undefined ? first : undefined;
}
