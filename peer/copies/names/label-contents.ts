// Decides what a label says about one copied file. A label is a file beside a copy with its original paths and
// descriptions, which make the copy usable without the database.
import type { FileId, SongId } from '../../../lib/ids.ts';
import { encodeHolding, type FileDescription } from '../../../lib/music/song.ts';
import type { FileName } from '../../../storage/cache/file-name.ts';
import type { LabelledFile } from '../../../storage/cache/labels.ts';
import { compareCompleteness } from '../../../storage/library/completeness.ts';
import { cueTracksOf } from '../../../storage/library/cue-tracks.ts';
import { type Holding, isFile } from '../../../storage/library/song-view.ts';

export interface FileFacts {
  readonly file: FileId;
  readonly song: SongId;
  readonly previous: LabelledFile | undefined;
  /** Everything that the catalog knows about the song. */
  readonly holdings: readonly Holding[];
  /** Names that replace the earlier ones from the same computers. */
  readonly newNames: readonly FileName[];
  readonly isCopied: (file: FileDescription) => boolean;
}

function stateOf({ file, previous, holdings, isCopied }: FileFacts): LabelledFile['state'] {
  // A database that has lost the song says nothing about it.
  if (holdings.length === 0) return previous?.state ?? 'current';
  const isThis = ({ description }: Holding): boolean => description.file === file;
  const isHere = ({ description }: Holding): boolean => isCopied(description);
  const originals = holdings.filter(isFile);
  // The file also stays current while none of the song's present files has been copied here, because earlier tags are
  // better than no song.
  if (originals.some(isThis) || (originals.length > 0 && !originals.some(isHere))) return 'current';
  return holdings.some(isThis) || !holdings.some(isHere) ? 'deleted' : 'retagged';
}

interface NameFacts {
  readonly earlier: readonly FileName[];
  readonly newNames: readonly FileName[];
  readonly originals: readonly Pick<Holding, 'origin'>[];
}

/** The names of a file's present owners, or else the last ones that were known. */
export function mergeNames({ earlier, newNames, originals }: NameFacts): FileName[] {
  const updated = newNames.map((name) => ({
    ...earlier.find(({ computer, path }) => computer === name.computer && path === name.path),
    ...name,
  }));
  const others = earlier.filter(({ computer }) => !newNames.some((name) => name.computer === computer));
  const owned = [...updated, ...others.filter(({ computer }) => originals.some(({ origin }) => origin === computer))];
  return (owned.length > 0 ? owned : others).sort((a, b) => a.computer.localeCompare(b.computer, 'en'));
}

/** A label describes the file itself, so it stays the same when its owner gains or loses a duplicate. */
const labelText = ({ timesStored: _, ...description }: FileDescription): string =>
  Buffer.from(encodeHolding(description)).toString('base64');

export function labelFor(facts: FileFacts): LabelledFile {
  const { file, song, previous, holdings } = facts;
  const all = holdings.filter(({ description }) => description.file === file);
  const originals = all.filter(isFile);
  const used = originals.length > 0 ? all.filter(({ description }) => description.goneAtMs === undefined) : all;
  const [whole] = used.flatMap(({ description }) => (description.excerpt ? [] : description)).sort(compareCompleteness);
  const descriptions = whole ? [whole, ...cueTracksOf(used)].map(labelText) : (previous?.descriptions ?? []);
  return {
    file,
    song,
    state: stateOf(facts),
    names: mergeNames({ ...facts, earlier: previous?.names ?? [], originals }),
    descriptions,
  };
}
