// Coordination as `status` and `roles` show it.
import type { RoleJson, StatusJson } from '../../lib/api/status.ts';
import { messageOf } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import { type Role, ROLES, tokenText } from '../../lib/protocol/roles.ts';
import { PROGRAMS } from '../services/programs.ts';
import type { Duties } from './duties.ts';
import type { HolderHealth } from './role-calls.ts';

type Shown = Pick<StatusJson, 'coordinator' | 'election' | 'roles' | 'leases' | 'gatewayName'>;

/** For who wonders. */
const NO_CANDIDATE: Partial<Record<Role, string>> = { gateway: 'no computer is allowed to hold it (--http, --roles)' };

const ofEach = <T>(of: (role: Role) => T): Readonly<Record<Role, T>> => Object.fromEntries(ROLES.map((role) => [role, of(role)])) as Record<Role, T>;

export function coordinationShown(duties: Duties, gatewayName: string | null): Shown {
  const { coordinator } = duties;
  return {
    coordinator: coordinator && { id: coordinator.peer, term: coordinator.term, ageMs: Math.round(coordinator.ageMs) },
    election: duties.phase,
    roles: ofEach((role) => duties.holder(role)?.peer ?? null),
    leases: ofEach((role) => {
      const claim = duties.holder(role);
      return claim?.token ? { peer: claim.peer, token: tokenText(claim.token), heldMs: Math.round(claim.heldMs), heardMs: Math.round(claim.heardMs) } : null;
    }),
    gatewayName,
  };
}

/** Asks every holder how its service is. */
export const rolesShown = (duties: Duties, { nameOf, gatewayName }: { readonly nameOf: (peer: PeerId) => string; readonly gatewayName: string | undefined }): Promise<RoleJson[]> =>
  Promise.all(
    ROLES.map(async (role): Promise<RoleJson> => {
      const claim = duties.holder(role);
      const vacant = { role, holder: null, name: '', token: null, heldMs: null, healthy: null, why: duties.hasCandidate(role) ? null : (NO_CANDIDATE[role] ?? 'no computer is allowed to hold it (--roles)') };
      if (!claim) return vacant;
      const health = await duties.health(role).catch((error: unknown): HolderHealth => ({ healthy: false, why: messageOf(error) }));
      const port = role === 'gateway' && gatewayName ? await duties.call(role, 'port', null).catch(() => undefined) : undefined;
      return {
        role,
        holder: claim.peer,
        name: nameOf(claim.peer),
        token: claim.token && tokenText(claim.token),
        // whoever came later has heard of it for a shorter time than its holder
        heldMs: Math.round(health.heldMs ?? claim.heldMs),
        healthy: health.healthy,
        why: health.healthy ? null : health.why,
        ...(health.running !== undefined && { running: health.running, runsIn: PROGRAMS[role] ? 'thread' : 'process' }),
        ...(Number.isInteger(port) && { url: `http://${gatewayName}:${port}/` }),
      };
    }),
  );
