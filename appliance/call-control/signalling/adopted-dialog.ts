/**
 * Dialogs of an application that is gone: the engine keeps them, with a word that the application stored (docs/
 * sip-engine.md, "Going on after a death"). drachtio-srf knows none of this: its connection carries the commands, and
 * its Dialog is made of what the engine tells. Of its private parts only the agent and its sockets are used (5.0.29).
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

/** The engine's answer to `adopt`. */
interface DialogFacts {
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
  readonly homes: readonly string[];
  readonly kind: DialogFacts['kind'];
  readonly portion?: number;
}

export interface AdoptedDialog {
  readonly dialog: SrfDialog;
  /** `confirmed`, or an earlier state of a dialog that nobody has answered. */
  readonly state: string;
  /** Somebody calls us and has heard ringing: his INVITE is still open, and comes to this process as a new one does. */
  readonly isComing: boolean;
  /** What its application has stored; empty: nothing. */
  readonly payload: string;
}

function isComing({ role, state }: DialogFacts): boolean {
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

/** Nobody has answered or refused: there is no connection to the engine, or it broke. */
export class EngineGone extends Error {
  constructor() {
    super('the connection to the SIP engine broke before it answered');
  }
}

/** An engine that was restarted does not know what came over the connection before. */
export function isConnected(srf: SrfApi, { socket }: { readonly socket: unknown }): boolean {
  return agentOf(srf).mapServer.has(socket as Socket);
}

const waiting = new WeakMap<Socket, Set<Fail>>();

/** Who waits on the connection; when it breaks drachtio-srf forgets them, and they would wait for ever. */
function whoWaitsOn(socket: Socket): Set<Fail> {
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
 * One command of our engine on the connection that is there.
 * @param onAnswer called before anything is read that the engine has sent after its answer
 * @throws the engine's refusal, as an Error; the same when the connection breaks
 */
function command(
  srf: SrfApi,
  words: string,
  onAnswer: (answer: unknown) => void = () => undefined,
): Promise<unknown> {
  const agent = agentOf(srf);
  const [[socket, connection] = []] = agent.mapServer;
  if (socket === undefined || connection === undefined)
    return Promise.reject(new Error('there is no connection to the SIP engine'));
  return new Promise((resolve, reject) => {
    const waitingHere = whoWaitsOn(socket).add(reject);
    connection.pendingRequests.set(agent.wp.send(socket, words), ([outcome, field = '']) => {
      waitingHere.delete(reject);
      if (outcome === 'OK') {
        const answer: unknown = field === '' ? undefined : JSON.parse(field);
        onAnswer(answer);
        resolve(answer);
      } else reject(new Error(`the SIP engine refuses ${words.split('|', 1)[0] ?? ''}: ${field}`));
    });
  });
}

/** The request that began the dialog, or its answer, as whoever got it would have seen it. */
function messageOf(dialog: DialogFacts, isAnswer: boolean): string {
  const { role, kind, id, callId, local, remote, payload } = dialog;
  const [caller, callee] = role === 'uas' ? [remote, local] : [local, remote];
  const sender = isAnswer ? callee : caller;
  return [
    isAnswer ? 'SIP/2.0 200 OK' : `${kind} sip:adopted SIP/2.0`,
    // It goes nowhere; drachtio-srf wants one.
    `Via: SIP/2.0/UDP adopted.invalid;branch=z9hG4bK${id}`,
    `From: ${caller.party};tag=${caller.tag}`,
    `To: ${callee.party}${isAnswer ? `;tag=${callee.tag}` : ''}`,
    `Call-ID: ${callId}`,
    `CSeq: 1 ${kind}`,
    `Contact: ${sender.contact}`,
    // Its application stores the event first (subscriptions.ts): drachtio-srf ends a subscription by it.
    ...(kind === 'SUBSCRIBE' ? [`Event: ${payload.split(' ', 1)[0] ?? ''}`] : []),
    `Content-Length: ${String(Buffer.byteLength(sender.sdp))}`,
    '',
    sender.sdp,
  ].join('\r\n');
}

function makeDialog(srf: SrfApi, facts: DialogFacts): SrfDialog {
  const parts = Srf as unknown as Parts;
  const agent = agentOf(srf);
  const [socket] = agent.mapServer.keys();
  const meta = { source: facts.role === 'uas' ? 'network' : 'application', dialogId: facts.id };
  const req = new parts.SipRequest(new parts.SipMessage(messageOf(facts, false)), meta);
  const res = new parts.SipResponse(agent);
  const answer = new parts.SipMessage(messageOf(facts, true));
  req.agent = agent;
  req.socket = socket;
  Object.assign(res, { socket, msg: answer, meta, req });
  const dialog = new parts.Dialog(srf, facts.role, { req, res, sent: answer });
  (srf as unknown as { addDialog(one: SrfDialog): void }).addDialog(dialog);
  return dialog;
}

/** @returns what `takeDialog` needs, here or at the partner @throws the engine's refusal */
export async function readDialog(srf: SrfApi, dialogId: string): Promise<object> {
  return (await command(srf, `read|${dialogId}`)) as object;
}

/**
 * The dialog belongs to this service address from now on; the other side hears of it with the next re-INVITE.
 * @param known the one that we have, when it only changes its address
 * @throws the engine's refusal
 */
export async function takeDialog(
  srf: SrfApi,
  record: object,
  addressId: string,
  known: SrfDialog | undefined,
): Promise<SrfDialog> {
  const taken: SrfDialog[] = [];
  await command(srf, `take|${addressId}\r\n${JSON.stringify(record)}`, (answer) => {
    const facts = answer as DialogFacts;
    if (known === undefined) taken.push(makeDialog(srf, facts));
    else known.local.contact = facts.local.contact;
  });
  return known ?? (taken[0] as SrfDialog);
}

/** It goes on elsewhere: nobody is told. @throws the engine's refusal */
export async function forgetDialog(srf: SrfApi, dialogId: string): Promise<void> {
  await command(srf, `forget|${dialogId}`);
}

/** An INVITE that we cannot serve goes on as if we did not answer: for us its caller cancels. @throws when it has no other way */
export async function sendElsewhere(srf: SrfApi, { stackTxnId }: SrfRequest): Promise<void> {
  await command(srf, `elsewhere|${stackTxnId}`);
}

/** Unless this is said again within 2 s, the INVITE goes on as by `sendElsewhere`. @throws when it has no other way, or an answer */
export async function sayServing(srf: SrfApi, { stackTxnId }: SrfRequest): Promise<void> {
  await command(srf, `serving|${stackTxnId}`);
}

/** Says that somebody will adopt the dialog, should this process die: requests in it wait for that. */
export async function storePayload(srf: SrfApi, dialogId: string, text: string): Promise<void> {
  await command(srf, `payload|${dialogId}\r\n${text}`);
}

/**
 * Takes dialogs of the tag that have no owner and that nobody here knows.
 * @param isKnown after a restart of the engine our own have no owner, either; they become ours again
 */
export async function takeStrangers(
  srf: SrfApi,
  tag: string,
  isKnown: (dialogId: string, payload: string) => boolean,
): Promise<readonly SrfDialog[]> {
  const strangers: SrfDialog[] = [];
  const ids = (await command(srf, `dialogs|${tag}||INVITE`)) as readonly string[];
  await Promise.allSettled(
    ids.map((id) =>
      command(srf, `adopt|${id}`, (answer) => {
        const facts = answer as DialogFacts;
        if (facts.kind === 'INVITE' && !isComing(facts) && !isKnown(facts.id, facts.payload))
          strangers.push(makeDialog(srf, facts));
      }),
    ),
  );
  return strangers;
}

/**
 * After the engine was restarted: drachtio-srf goes on sending over the connection that has gone, and the engine does not know
 * whose the dialogs are.
 * @returns those that it does not know: it has lost them, or cannot read them yet
 */
export async function claimAgain(srf: SrfApi, dialogs: readonly SrfDialog[]): Promise<readonly SrfDialog[]> {
  const [socket] = agentOf(srf).mapServer.keys();
  for (const dialog of dialogs)
    for (const message of [dialog.req, dialog.res]) if (message !== undefined) message.socket = socket;
  const answers = await Promise.allSettled(dialogs.map(({ id }) => command(srf, `adopt|${id}`)));
  return dialogs.filter((_, index) => answers[index]?.status === 'rejected');
}

/** @throws EngineGone when the connection to the engine breaks before the work is done: drachtio-srf would leave it at that */
export function whileConnected<T>(srf: SrfApi, work: Promise<T>): Promise<T> {
  const [socket] = agentOf(srf).mapServer.keys();
  if (socket === undefined) {
    // drachtio-srf has refused it for the same reason, in words of its own.
    work.catch(() => undefined);
    return Promise.reject(new EngineGone());
  }
  return new Promise((resolve, reject) => {
    const waitingHere = whoWaitsOn(socket).add(reject);
    void work.then(resolve, reject).finally(() => waitingHere.delete(reject));
  });
}

/**
 * Takes every dialog of the tag that has no owner; one that ends meanwhile is left out.
 * @param wanted `homes`: whose service addresses they are at; empty: all. `portion`: how many are asked for at a time
 * @param isOurs of those that this process has: a restart of the engine has left them without an owner, and they go on
 * @param onDialog whoever wants to hear of its end has to listen now: a BYE that has waited for its adoption follows on
 * the heels of the answer, and drachtio-srf answers 481 to what it does not know
 * @throws the engine's refusal to name them
 */
export async function adoptDialogs(
  srf: SrfApi,
  tag: string,
  { homes, kind, portion = Infinity }: WantedDialogs,
  isOurs: (dialogId: string) => boolean,
  onDialog: (adopted: AdoptedDialog) => void,
): Promise<void> {
  const ids = (await command(srf, `dialogs|${tag}|${homes.join(',')}|${kind}`)) as readonly string[];
  const adopt = (id: string): Promise<unknown> =>
    command(srf, `adopt|${id}`, (answer) => {
      const facts = answer as DialogFacts;
      if (isOurs(facts.id)) return;
      const { state, payload } = facts;
      onDialog({ dialog: makeDialog(srf, facts), state, isComing: isComing(facts), payload });
    });
  for (let at = 0; at < ids.length; at += portion)
    await Promise.allSettled(ids.slice(at, at + portion).map(adopt));
}
