// The names of the house's libraries. Only a library's computer knows its folder, so a rebuild loses the library, and
// its name is kept to remind people to set it again. Last write wins: removing a library and dismissing the reminder
// both delete the name, and a restore doesn't bring a deleted name back.
import type { PeerId } from '../../lib/ids.ts';
import { LIBRARY_NAME_CHARACTERS_MAX } from '../../lib/limits.ts';
import { isNamedLibrary, libraryIdOf } from '../../lib/music/libraries.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineKey, textPart } from '../../lib/records/keys.ts';
import { defineValue } from '../../lib/records/values.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Change } from '../replication/transaction.ts';
import { defineLine } from './base/backup-line.ts';
import type { Backup } from './base/backup.ts';
import { type ActionsOf, defineKind, defineRegister } from './base/kind.ts';
import { newest, readable } from './base/merge.ts';
import { unchanged } from './base/move.ts';

const nameField = codec.text(LIBRARY_NAME_CHARACTERS_MAX);

const LIBRARY_NAME_KEY = defineKey('library-name', { library: textPart((text) => /^\d{1,10}$/.test(text)) });

const LIBRARY_NAME = defineValue({
  name: nameField,
  /** Whether the computer that wrote this has a folder in the library. False for a name from a backup. */
  hasFolder: codec.flag,
});

const LIBRARY_LINE = defineLine('library', { name: nameField });

interface KnownLibrary {
  /** Undefined if the name was deleted last. */
  readonly name: string | undefined;
  /** The computers that have a folder in the library, each with its spelling of the name. */
  readonly computers: ReadonlyMap<PeerId, string>;
}

type All = Map<string, KnownLibrary>;

const keyOf = (name: string): string => LIBRARY_NAME_KEY.of({ library: String(libraryIdOf(name)) });
const nameChange = (name: string, hasFolder: boolean): Change => ({
  key: keyOf(name),
  value: LIBRARY_NAME.encode({ name, hasFolder }),
});
const deletion = (key: string): Change => ({ key, value: null });

export const libraryNames = defineKind({
  registers: {
    'library-name': defineRegister<All, { readonly library: string }>({
      parts: LIBRARY_NAME_KEY.parse,
      move: unchanged,
      put: (all, parts, winners) => {
        const computers = new Map<PeerId, string>();
        for (const { origin, value } of winners) {
          const record = value && readable(value, LIBRARY_NAME.decode);
          if (record?.hasFolder) computers.set(origin, record.name);
        }
        const name = newest(winners, LIBRARY_NAME.decode)?.record.name;
        if (winners.length > 0) all.set(LIBRARY_NAME_KEY.of(parts), { name, computers });
        else all.delete(LIBRARY_NAME_KEY.of(parts));
      },
    }),
  },
  empty: (): All => new Map(),
  actions: (writer, all) => {
    const nameInUse = ({ computers }: KnownLibrary): string | undefined =>
      [...computers].find(([computer]) => !writer.forgottenComputers.includes(computer))?.[1];
    const missing = (): string[] => [...all().values()].flatMap((one) => (nameInUse(one) ? [] : (one.name ?? [])));

    return {
      /** The libraries that are set on a computer, and the missing ones. */
      all: (): string[] => [...all().values()].flatMap((one) => nameInUse(one) ?? one.name ?? []).sort(),
      /** The libraries that only a backup, a forgotten computer or a lost folder had. */
      missing: (): string[] => missing().sort(),
      /** The computers that have a folder in a library. */
      computersWith: (name: string): PeerId[] =>
        [...(all().get(keyOf(name))?.computers.keys() ?? [])].filter((one) => !writer.forgottenComputers.includes(one)),
      /** Also true of a library that was removed or dismissed. */
      wasEverKnown: (name: string): boolean => all().has(keyOf(name)),
      dismissMissing: (): Promise<Acknowledgement> => writer.write(missing().map(keyOf).map(deletion)),
      /** Records which libraries have a folder on this computer.
       *  @param lost the libraries whose folder was renamed or deleted, which keep their names for the reminder */
      setOwn: (names: readonly string[], lost: readonly string[] = []): Promise<void> =>
        writer.inTurn('library names', async () => {
          const wanted = new Map(names.map((name) => [keyOf(name), name]));
          const added = [...wanted].filter(([key, name]) => all().get(key)?.computers.get(writer.self) !== name);
          const removed = [...all()].filter(([key, { computers }]) => computers.has(writer.self) && !wanted.has(key));
          const reminders = new Map(lost.map((name) => [keyOf(name), nameChange(name, false)]));
          const changes = [
            ...added.map(([, name]) => nameChange(name, true)),
            ...removed.map(([key]) => reminders.get(key) ?? deletion(key)),
          ];
          if (changes.length > 0) await writer.note(changes);
        }),
    };
  },
});

type People = { readonly libraryNames: ActionsOf<typeof libraryNames> };

export const libraryNameBackup: Backup<People, codec.Decoded<typeof LIBRARY_LINE>> = {
  parsers: { library: LIBRARY_LINE.decode },
  export: ({ people }) => people.libraryNames.all().map((name) => ({ type: 'library', name })),
  merger:
    ({ people }) =>
    ({ name }) =>
      isNamedLibrary(libraryIdOf(name)) && !people.libraryNames.wasEverKnown(name) ? [nameChange(name, false)] : [],
};
