import { defineFeature } from '#web-admin/feature.js';

/** The workspace only arranges the panels of other features, so it needs nothing on the server. */
export const workspace = defineFeature([], {});
