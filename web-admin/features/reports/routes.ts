/** Routes and scheduled tasks of the reports. */
import type { RouteParts, RouteRegistry } from '../../http/route-registry.js';
import { RollUp } from './roll-up.js';

export function addReportRoutes(_routes: RouteRegistry, parts: RouteParts): void {
  const rollUp = new RollUp(parts);
  parts.schedule({
    name: 'report-roll-up',
    expression: '*/30 * * * * *',
    isOurs: parts.isTaskRunner,
    run: () => rollUp.run(),
  });
}
