/** What the staff may see and do of clinic cancellations. */
import type { ParamsOf } from '#cluster/base/contract.js';
import { maskName } from '#cluster/base/masks.js';
import type { ClinicContract, SessionChoice } from '#cluster/contracts/clinic-cancellations.js';
import type { ServiceContext } from '../../../base/context.js';
import { numberFor, seesFullNumbers, type Actor } from '../../../base/model/actor.js';
import { callerScopeOf } from '../../../base/model/roles.js';
import { admit, readClinicMap, refuse } from '../../../patients/access/index.js';
import { isGiven, isMapped } from '../../../patients/access/model/clinic-scope.js';
import { checkAttended, decideOwnership, openRecipients } from '../staff-campaigns.js';

/**
 * Lists the sessions of the actor's clinics.
 * @throws PATIENT_CLINICS_NOT_MAPPED
 */
export async function listSessions(context: ServiceContext, actor: Actor, day: string) {
  const [map, scope] = [await readClinicMap(context), callerScopeOf(actor)];
  if (scope.kind !== 'all' && !isMapped(map)) throw refuse(context, actor, '', 'clinicsNotMapped');
  const { sessions, isComplete } = await context.business('clinicSessions', { day });
  const own = sessions.filter(({ departmentCode: code }) => isGiven(map, scope, { code, name: '' }));
  return { sessions: own, isComplete };
}

/** If several of the actor's departments have the clinic, the first runs the cancellation, because the patients cannot wait. */
async function proofFor(
  context: ServiceContext,
  actor: Actor,
  { departmentCode }: SessionChoice,
  chosenId?: string,
) {
  const map = await readClinicMap(context);
  const hasClinic = (id: string): boolean =>
    isGiven(map, { kind: 'departments', ids: new Set([id]) }, { code: departmentCode, name: '' });
  const departmentId =
    chosenId ?? (callerScopeOf(actor).kind === 'all' ? undefined : actor.departments.find(hasClinic));
  const clinics = [departmentCode];
  const ownership = decideOwnership(actor, map, departmentId, clinics);
  return { actor, map, ownership, work: { ...ownership, clinics } };
}

export async function previewCancellation(
  context: ServiceContext,
  actor: Actor,
  session: SessionChoice,
  detail: Readonly<Record<string, string>>,
) {
  const business = admit(context, 'previewCancellation', await proofFor(context, actor, session), { detail });
  const { patients, smsText } = await business('previewClinicCancellation', { session });
  return {
    smsText,
    patients: patients.map((one) => ({
      ...one,
      number: numberFor(actor, one.number),
      name: seesFullNumbers(actor.roles) ? one.name : maskName(one.name),
    })),
  };
}

/** @returns The campaign's ID. */
export async function cancelClinic(
  context: ServiceContext,
  actor: Actor,
  request: Omit<ParamsOf<ClinicContract['cancelClinic']>, 'by'>,
): Promise<string> {
  const proof = await proofFor(context, actor, request.session, request.departmentId);
  const business = admit(context, 'startOutreach', proof);
  checkAttended(context, proof.map, proof.work);
  return (await business('cancelClinic', { ...request, ...proof.ownership, by: actor.name })).id;
}

/** @throws PANEL_NOT_FOUND for another department's campaign. */
export async function acknowledgeNotice(
  context: ServiceContext,
  actor: Actor,
  id: string,
  position: number,
): Promise<void> {
  const { business } = await openRecipients(context, actor, id);
  await business('acknowledgeNotice', { id, position, by: actor.name });
}
