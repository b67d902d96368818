import type { UiFeature } from '#web-admin/ui/feature.ts';
import { Attention } from './attention.tsx';
import { WallPage } from './wall-page.tsx';

export const overview: UiFeature = { screens: { wall: WallPage, attention: Attention } };
