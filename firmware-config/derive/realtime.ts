/**
 * Real-time priorities (SCHED_RR). keepalived ranks above the media: two real-time CPU hogs above it caused a false
 * takeover, while eight normal ones caused none (continuity rule 8).
 */
export const REALTIME = { keepalived: 60, rtpengine: 40 } as const;
