// How many songs are safe, how much space the others need, and where to grant it.
import type { VNode } from 'preact';
import type { ShortfallJson } from '../../lib/api/copies.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { shownName } from '../api/computer-names.ts';
import { size } from '../locales/format.ts';
import { copies as words } from '../locales/later-texts.ts';
import { ProtectedSongs } from './protection.tsx';

const COMPUTERS_SHOWN = 3;

type Copies = NonNullable<StatusJson['copies']>;

/** The copies that are still to come. Those that lack space are not. */
export const pendingCopies = ({ toDo, shortfall }: Copies): number => Math.max(0, toDo - (shortfall?.songs ?? 0));

function remedy({ id, name, bytes, suggestedCacheBytes, isDiskTooSmall }: ShortfallJson['computers'][number]): string {
  const computer = shownName({ id, name });
  if (suggestedCacheBytes === null) return words.restartOlder(computer);
  return isDiskTooSmall
    ? words.largerDisk(computer, size(bytes))
    : words.raiseLimit(computer, size(suggestedCacheBytes));
}

export function Protection({ copies }: { readonly copies: Copies }): VNode {
  const { protection, shortfall } = copies;
  return (
    <>
      {protection && <ProtectedSongs protection={protection} />}
      {shortfall && (
        <p>
          <strong>{words.shortfall(shortfall.songs, size(shortfall.bytes))}</strong>{' '}
          {shortfall.computers.slice(0, COMPUTERS_SHOWN).map(remedy).join(' ')} {words.priority}
        </p>
      )}
    </>
  );
}
