/** Where call control listens for DTMF tones in relayed audio, on the port `dtmfLog` (docs/adr/0094). */
export const TONE_ADDRESS = '127.0.0.40';
