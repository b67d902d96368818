/** The sandbox of the units hides these, or shows an empty one in their place (render/systemd-sandbox.ts). */
export const HIDDEN = /^\/(?:home|root|run\/user|tmp|var\/tmp)\//;
