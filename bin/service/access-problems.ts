// Explains the permissions that a running service turned out to lack.
import type { AccessJson } from '../../lib/api/computer.ts';
import { blockedSends } from '../../peer/doctor/faults-here.ts';
import { reasonOf } from '../../storage/scanner/folders/folder.ts';

function folderProblem(code: string, platform: NodeJS.Platform): string {
  const reason = reasonOf({ code }, platform);
  if (code === 'ENOENT') return `${reason}. Connect its disk, or remove it in House > This computer.`;
  if (code === 'EACCES') return `${reason}. Give the service's user access to it.`;
  if (code !== 'ETIMEDOUT') return `${reason}.`;
  return `isn't responding. Check its disk${platform === 'darwin' ? ', and answer any permission prompt' : ''}.`;
}

export function accessProblems({ sends, folders }: AccessJson, platform = process.platform): string[] {
  const blocked = blockedSends(sends, platform);
  return [
    ...(blocked ? [`${blocked.cause} ${blocked.evidence} ${blocked.advice}`] : []),
    ...folders.flatMap(({ label, error }) => (error ? `${label} ${folderProblem(error, platform)}` : [])),
  ];
}
