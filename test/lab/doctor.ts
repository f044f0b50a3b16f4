// Runs `doctor` beside a peer of the lab.
import type { FindingId } from '../../peer/doctor/finding-ids.ts';
import type { Finding } from '../../peer/doctor/findings.ts';
import type { MeshJson } from '../../peer/doctor/mesh.ts';
import { command, type Peer } from './peers.ts';

export interface Said {
  readonly findings: readonly Finding[];
  readonly mesh: readonly MeshJson[];
}

export async function examine(
  peer: Peer,
  ...options: readonly string[]
): Promise<Said & { readonly code: number | null; readonly ms: number }> {
  const start = performance.now();
  const { code, stdout, stderr } = await command(peer, ['doctor', '--json', ...options]);
  const ms = Math.round(performance.now() - start);
  if (stdout === '') throw new Error(`doctor said nothing: ${stderr}`);
  return { ...(JSON.parse(stdout) as Said), code, ms };
}

export const idsOf = ({ findings }: Said): readonly FindingId[] => findings.map(({ id }) => id);
