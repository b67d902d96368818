/** What the staff may see and do of clinic cancellations. */
import type { ParamsOf } from '#cluster/base/contract.js';
import { maskName } from '#cluster/base/masks.js';
import type { ClinicContract, SessionChoice } from '#cluster/contracts/clinic-cancellations.js';
import type { ServiceContext } from '../../../base/context.js';
import { checkDepartment, numberFor, seesFullNumbers, type Actor } from '../../../base/model/actor.js';
import { callerScopeOf } from '../../../base/model/roles.js';
import { getCampaign } from '../staff-campaigns.js';

export async function previewCancellation(
  { business }: ServiceContext,
  actor: Actor,
  session: SessionChoice,
) {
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
  { business }: ServiceContext,
  actor: Actor,
  request: Omit<ParamsOf<ClinicContract['cancelClinic']>, 'by'>,
): Promise<string> {
  checkDepartment(request.departmentId, callerScopeOf(actor), 'departmentId');
  return (await business('cancelClinic', { ...request, by: actor.name })).id;
}

/** @throws PANEL_NOT_FOUND for another department's campaign. */
export async function acknowledgeNotice(
  context: ServiceContext,
  actor: Actor,
  id: string,
  position: number,
): Promise<void> {
  await getCampaign(context, actor, id);
  await context.business('acknowledgeNotice', { id, position, by: actor.name });
}
