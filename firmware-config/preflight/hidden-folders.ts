/** The units' sandbox hides these directories or replaces them with empty ones (render/systemd-sandbox.ts). */
export const HIDDEN = /^\/(?:home|root|run\/user|tmp|var\/tmp)\//;
