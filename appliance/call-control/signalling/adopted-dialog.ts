/**
 * Adopts the dialogs of an application that is gone. The engine keeps them together with a payload that the application
 * stored (see the recovery section of docs/integrator/sip-engine.md). drachtio-srf has no support for this, so the commands are
 * sent over its connection and its Dialog is built from the engine's response. The only private parts used are its
 * agent and sockets (5.0.32).
 */
import type { Socket } from 'node:net';
import Srf from 'drachtio-srf';
import type { SrfApi, SrfDialog, SrfRequest } from './srf-types.js';

interface Party {
  readonly party: string;
  readonly tag: string;
  readonly contact: string;
  readonly sdp: string;
}

/** The engine's response to `adopt`. */
interface DialogInfo {
  readonly id: string;
  readonly kind: 'INVITE' | 'SUBSCRIBE';
  readonly role: 'uas' | 'uac';
  readonly state: string;
  readonly callId: string;
  readonly local: Party;
  readonly remote: Party;
  readonly payload: string;
}

export interface WantedDialogs {
  readonly homeNodeIds: readonly string[];
  readonly kind: DialogInfo['kind'];
  readonly portion?: number;
}

export interface AdoptedDialog {
  readonly dialog: SrfDialog;
  /** `confirmed`, or an earlier state if the dialog is unanswered. */
  readonly state: string;
  /**
   * Whether this is an incoming call that is still ringing. Its INVITE is redelivered to this process like a new one.
   */
  readonly isComing: boolean;
  /** The payload that the application stored; empty if none. */
  readonly payload: string;
}

function isComing({ role, state }: DialogInfo): boolean {
  return role === 'uas' && state === 'early';
}

type Answer = (fields: readonly string[]) => void;

interface Agent {
  readonly wp: { send(socket: Socket, message: string): string };
  readonly mapServer: ReadonlyMap<Socket, { readonly pendingRequests: Map<string, Answer> }>;
}

interface MutableMessage {
  agent: unknown;
  socket: unknown;
  req: unknown;
  msg: unknown;
  meta: object;
}

interface Parts {
  readonly Dialog: new (srf: SrfApi, role: string, parts: object) => SrfDialog;
  readonly SipMessage: new (text: string) => object;
  readonly SipRequest: new (message: object, meta: object) => MutableMessage;
  readonly SipResponse: new (agent: unknown) => MutableMessage;
}

function agentOf(srf: SrfApi): Agent {
  return (srf as unknown as { readonly _app: { readonly client: Agent } })._app.client;
}

type Fail = (error: Error) => void;

/** The request got no response because the connection to the engine is missing or broke. */
export class EngineGone extends Error {
  constructor() {
    super('the connection to the SIP engine was lost before it replied');
  }
}

/**
 * Whether the message's connection still exists. A restarted engine does not know requests from an earlier connection.
 */
export function isConnected(srf: SrfApi, { socket }: { readonly socket: unknown }): boolean {
  return agentOf(srf).mapServer.has(socket as Socket);
}

const waiting = new WeakMap<Socket, Set<Fail>>();

/**
 * Returns the reject callbacks pending on a connection. drachtio-srf drops them when it breaks, so they would never
 * settle.
 */
function pendingOn(socket: Socket): Set<Fail> {
  const known = waiting.get(socket);
  if (known !== undefined) return known;
  const made = new Set<Fail>();
  waiting.set(socket, made);
  socket.once('close', () => {
    for (const fail of made) fail(new EngineGone());
  });
  return made;
}

/**
 * Sends one of our engine's extension commands on the current connection.
 * @param onAnswer Called synchronously, before any later message from the engine is read.
 * @throws An Error if the engine refuses the command or the connection breaks.
 */
function command(
  srf: SrfApi,
  commandLine: string,
  onAnswer: (answer: unknown) => void = () => undefined,
): Promise<unknown> {
  const agent = agentOf(srf);
  const [[socket, connection] = []] = agent.mapServer;
  if (socket === undefined || connection === undefined)
    return Promise.reject(new Error('not connected to the SIP engine'));
  return new Promise((resolve, reject) => {
    const waitingHere = pendingOn(socket).add(reject);
    connection.pendingRequests.set(agent.wp.send(socket, commandLine), ([outcome, field = '']) => {
      waitingHere.delete(reject);
      if (outcome === 'OK') {
        const answer: unknown = field === '' ? undefined : JSON.parse(field);
        onAnswer(answer);
        resolve(answer);
      } else reject(new Error(`the SIP engine rejected ${commandLine.split('|', 1)[0] ?? ''}: ${field}`));
    });
  });
}

/** Reconstructs the request that created the dialog, or its response, as the recipient would have seen it. */
function messageOf(dialog: DialogInfo, isAnswer: boolean): string {
  const { role, kind, id, callId, local, remote, payload } = dialog;
  const [caller, callee] = role === 'uas' ? [remote, local] : [local, remote];
  const sender = isAnswer ? callee : caller;
  return [
    isAnswer ? 'SIP/2.0 200 OK' : `${kind} sip:adopted SIP/2.0`,
    // A dummy Via, which drachtio-srf requires.
    `Via: SIP/2.0/UDP adopted.invalid;branch=z9hG4bK${id}`,
    `From: ${caller.party};tag=${caller.tag}`,
    `To: ${callee.party}${isAnswer ? `;tag=${callee.tag}` : ''}`,
    `Call-ID: ${callId}`,
    `CSeq: 1 ${kind}`,
    `Contact: ${sender.contact}`,
    // The payload starts with the event (subscriptions.ts), which drachtio-srf needs to end a subscription.
    ...(kind === 'SUBSCRIBE' ? [`Event: ${payload.split(' ', 1)[0] ?? ''}`] : []),
    `Content-Length: ${String(Buffer.byteLength(sender.sdp))}`,
    '',
    sender.sdp,
  ].join('\r\n');
}

function makeDialog(srf: SrfApi, info: DialogInfo): SrfDialog {
  const parts = Srf as unknown as Parts;
  const agent = agentOf(srf);
  const [socket] = agent.mapServer.keys();
  const meta = { source: info.role === 'uas' ? 'network' : 'application', dialogId: info.id };
  const req = new parts.SipRequest(new parts.SipMessage(messageOf(info, false)), meta);
  const res = new parts.SipResponse(agent);
  const answer = new parts.SipMessage(messageOf(info, true));
  req.agent = agent;
  req.socket = socket;
  Object.assign(res, { socket, msg: answer, meta, req });
  const dialog = new parts.Dialog(srf, info.role, { req, res, sent: answer });
  (srf as unknown as { addDialog(one: SrfDialog): void }).addDialog(dialog);
  return dialog;
}

/**
 * Reads the record that `takeDialog` needs, on this node or the partner.
 * @throws The engine's error.
 */
export async function readDialog(srf: SrfApi, dialogId: string): Promise<object> {
  return (await command(srf, `read|${dialogId}`)) as object;
}

/**
 * Moves a dialog to this service address. The remote party learns of it with the next re-INVITE.
 * @param known The existing local dialog, if only its address changes.
 * @throws The engine's error.
 */
export async function takeDialog(
  srf: SrfApi,
  record: object,
  addressId: string,
  known: SrfDialog | undefined,
): Promise<SrfDialog> {
  const taken: SrfDialog[] = [];
  await command(srf, `take|${addressId}\r\n${JSON.stringify(record)}`, (answer) => {
    const info = answer as DialogInfo;
    if (known === undefined) taken.push(makeDialog(srf, info));
    else known.local.contact = info.local.contact;
  });
  return known ?? (taken[0] as SrfDialog);
}

/**
 * Drops a dialog that continues elsewhere, without sending a BYE.
 * @throws The engine's error.
 */
export async function forgetDialog(srf: SrfApi, dialogId: string): Promise<void> {
  await command(srf, `forget|${dialogId}`);
}

/**
 * Passes an INVITE to the engine's fallback, as if we had not responded. We see it as cancelled.
 * @throws If the INVITE has no fallback.
 */
export async function sendElsewhere(srf: SrfApi, { stackTxnId }: SrfRequest): Promise<void> {
  await command(srf, `elsewhere|${stackTxnId}`);
}

/**
 * Tells the engine that we are handling an INVITE. Unless repeated within 2 s, it is rerouted as by `sendElsewhere`.
 * @throws If the INVITE has no fallback or is already answered.
 */
export async function reportServing(srf: SrfApi, { stackTxnId }: SrfRequest): Promise<void> {
  await command(srf, `serving|${stackTxnId}`);
}

/** Tells the engine not to end the dialog on a timeout for the next 40 s. */
export async function keepDialog(srf: SrfApi, dialogId: string): Promise<void> {
  await command(srf, `keep|${dialogId}`);
}

/**
 * Stores a payload, which marks the dialog for adoption if this process crashes. In-dialog requests then wait for the
 * adoption.
 */
export async function storePayload(srf: SrfApi, dialogId: string, text: string): Promise<void> {
  await command(srf, `payload|${dialogId}\r\n${text}`);
}

/**
 * Adopts the orphaned dialogs of a tag: those that have no owner and are unknown to this process.
 * @param isKnown Recognises our own dialogs, which also have no owner after an engine restart and are reclaimed.
 */
export async function adoptOrphanedDialogs(
  srf: SrfApi,
  tag: string,
  isKnown: (dialogId: string, payload: string) => boolean,
): Promise<readonly SrfDialog[]> {
  const orphans: SrfDialog[] = [];
  const ids = (await command(srf, `dialogs|${tag}||INVITE`)) as readonly string[];
  await Promise.allSettled(
    ids.map((id) =>
      command(srf, `adopt|${id}`, (answer) => {
        const info = answer as DialogInfo;
        if (info.kind === 'INVITE' && !isComing(info) && !isKnown(info.id, info.payload))
          orphans.push(makeDialog(srf, info));
      }),
    ),
  );
  return orphans;
}

/**
 * Reclaims dialogs after an engine restart, when drachtio-srf would keep using the old connection and the engine does
 * not know their owner.
 * @returns The dialogs that the engine does not know, because it has lost them or cannot read them yet.
 */
export async function reclaimDialogs(
  srf: SrfApi,
  dialogs: readonly SrfDialog[],
): Promise<readonly SrfDialog[]> {
  const [socket] = agentOf(srf).mapServer.keys();
  for (const dialog of dialogs)
    for (const message of [dialog.req, dialog.res]) if (message !== undefined) message.socket = socket;
  const answers = await Promise.allSettled(dialogs.map(({ id }) => command(srf, `adopt|${id}`)));
  return dialogs.filter((_, index) => answers[index]?.status === 'rejected');
}

/**
 * Awaits a drachtio-srf operation, most of which would otherwise never settle if the connection broke.
 * @throws EngineGone if the connection to the engine breaks first.
 */
export function whileConnected<T>(srf: SrfApi, work: Promise<T>): Promise<T> {
  const [socket] = agentOf(srf).mapServer.keys();
  if (socket === undefined) {
    // drachtio-srf rejects for the same reason with its own error.
    work.catch(() => undefined);
    return Promise.reject(new EngineGone());
  }
  return new Promise((resolve, reject) => {
    const waitingHere = pendingOn(socket).add(reject);
    void work.then(resolve, reject).finally(() => waitingHere.delete(reject));
  });
}

/**
 * Adopts every ownerless dialog of a tag, skipping any that ends meanwhile.
 * @param wanted `homeNodeIds` selects service addresses by home node ID (empty for all); `portion` is the batch size.
 * @param isOurs Recognises dialogs that this process already has; an engine restart left them ownerless and they simply
 *   continue.
 * @param onDialog Must attach its listeners synchronously: a BYE that waited for the adoption follows the response
 *   immediately, and drachtio-srf answers 481 for an unknown dialog.
 * @throws The engine's error if it cannot list the dialogs.
 */
export async function adoptDialogs(
  srf: SrfApi,
  tag: string,
  { homeNodeIds, kind, portion = Infinity }: WantedDialogs,
  isOurs: (dialogId: string) => boolean,
  onDialog: (adopted: AdoptedDialog) => void,
): Promise<void> {
  const ids = (await command(srf, `dialogs|${tag}|${homeNodeIds.join(',')}|${kind}`)) as readonly string[];
  const adopt = (id: string): Promise<unknown> =>
    command(srf, `adopt|${id}`, (answer) => {
      const info = answer as DialogInfo;
      if (isOurs(info.id)) return;
      const { state, payload } = info;
      onDialog({ dialog: makeDialog(srf, info), state, isComing: isComing(info), payload });
    });
  for (let at = 0; at < ids.length; at += portion)
    await Promise.allSettled(ids.slice(at, at + portion).map(adopt));
}
