/** The page's connection to the lab; see protocol.ts. */
import type { Language } from '../../traffic/demo-script.ts';
import type { DemoCommand, DemoState } from '../protocol.ts';
import { playPacket } from './speaker.ts';
import type { en } from './texts.en.ts';

/** The properties of each part of the page. */
export interface Demo {
  readonly state: DemoState;
  readonly language: Language;
  readonly t: typeof en;
}

export type Role = keyof typeof en.roles;

const RECONNECT_MS = 2000;

let socket: WebSocket | undefined;

/** @param onState Receives undefined when the connection is lost. */
export function connect(onState: (state: DemoState | undefined) => void): void {
  socket = new WebSocket(`ws://${location.host}/socket`);
  socket.binaryType = 'arraybuffer';
  socket.addEventListener('message', ({ data }: MessageEvent<string | ArrayBuffer>) => {
    if (typeof data === 'string') onState(JSON.parse(data) as DemoState);
    else
      playPacket(
        new DataView(data).getFloat64(0, true),
        new Int16Array(data, Float64Array.BYTES_PER_ELEMENT),
      );
  });
  socket.addEventListener('close', () => {
    onState(undefined);
    setTimeout(() => connect(onState), RECONNECT_MS);
  });
}

export function send(message: DemoCommand | ArrayBuffer): void {
  if (socket?.readyState === WebSocket.OPEN)
    socket.send(message instanceof ArrayBuffer ? message : JSON.stringify(message));
}

/** Returns the click handler of a button that turns into its opposite, which a double click would press as well. */
export function onFirstClick(act: () => void): (event: { readonly detail: number }) => void {
  return ({ detail }) => {
    if (detail <= 1) act();
  };
}

/** Returns the address of a page of the panel, logged in to a role's demo account if the site has them. */
export function panelLink({ state, language }: Demo, role: Role, route = ''): string {
  const login = state.hasDemoLogin ? `?demo=${role}&lang=${language}` : '';
  return `${state.panelUrl}${login}#/${route}`;
}
