// The songs of an empty or missing music folder don't count as deleted, because its disk may only be unplugged.
import { type Message, runHere, say, THIS_COMPUTER } from '../../lib/advice.ts';
import { shortId } from '../../lib/ids.ts';

export const missingFolderHint = (self: string): Message =>
  say`A music folder on ${THIS_COMPUTER} is empty or missing. To restore its songs, ${runHere(`restore --computer ${shortId(self)} --to DIR`)}`;
