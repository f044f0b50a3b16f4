// Why songs can't be copied or counted: a lack of space, and files that can't be read.
import type { ShortfallJson, UnreadableJson } from '../../lib/api/copies.ts';
import { shortId } from '../../lib/ids.ts';
import type { Named } from '../../lib/problems/kinds.ts';
import { type House, runOnComputer } from './advice.ts';
import { formatBytes, plural, printable } from './text.ts';

/** The most computers for which a lack of space comes with advice. */
const COMPUTERS_SHOWN = 3;

function remedy(
  { id, name, bytes, suggestedCacheBytes, isDiskTooSmall }: ShortfallJson['computers'][number],
  house: House,
): string {
  const computer = printable(name) || shortId(id);
  const offer = `To make room for ${formatBytes(bytes)}`;
  if (suggestedCacheBytes === null) return `${offer}, restart ${computer} with a larger --cache`;
  const size = formatBytes(suggestedCacheBytes).replace(' ', '');
  return isDiskTooSmall
    ? `${offer}, connect a larger disk to ${computer} and ${runOnComputer({ id, name }, house, `storage --folder DIR --cache ${size}`)}`
    : `${offer}, ${runOnComputer({ id, name }, house, `storage --cache ${size}`)}`;
}

/** How much space is missing, and where to grant it. */
export const shortfallLines = ({ songs, bytes, computers }: ShortfallJson, house: House): string[] => [
  `${plural(songs, 'song')} can't be copied: ${formatBytes(bytes)} more space is needed`,
  ...computers.slice(0, COMPUTERS_SHOWN).map((computer) => remedy(computer, house)),
];

export function unreadableText({ id, name, songs, folders, folderNames }: UnreadableJson): string {
  const computer = printable(name) || shortId(id);
  if (folders === 0)
    return `${plural(songs, 'song')} on ${computer} ${songs === 1 ? 'is' : 'are'} damaged or unreadable, and not counted there`;
  const names = folderNames.map((folder) => ` "${printable(folder)}"`).join(',');
  const uncounted = songs > 0 ? `, so ${plural(songs, 'song')} ${songs === 1 ? "isn't" : "aren't"} counted there` : '';
  return `${computer} can't read its music folder${folders === 1 ? '' : 's'}${names}${uncounted}`;
}

export const checkingText = ({ id, name }: Named): string =>
  `${printable(name) || shortId(id)} found a damaged file, so it doesn't count until it has checked the rest`;
