// The songs of an empty or missing music folder don't count as deleted, because its disk may only be unplugged.
import { command } from '../../lib/system/command.ts';
import { shortId } from '../../lib/ids.ts';

export const missingFolderHint = (self: string): string =>
  'A music folder on this computer is empty or missing. ' +
  `To restore its songs, run: ${command()} restore --computer ${shortId(self)} --to DIR --original-names`;
