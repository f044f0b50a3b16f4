// The registers in which a computer announces the names below its shown music folders, and the files of its libraries.
// They are below `holding/`, so they aren't user data.
//
// Each directory has its own registers, in as many pieces as its files need. Its id in the key is a keyed hash, from
// which nobody can guess its name, because the keys of cleared registers stay.
import type { FileId, SongId } from '../ids.ts';
import { FILE_NAME_CHARACTERS_MAX, LIBRARY_NAME_CHARACTERS_MAX } from '../limits.ts';
import * as codec from '../records/codecs.ts';
import { defineKey, halfIdPart, textPart } from '../records/keys.ts';
import { defineValue, valueOf } from '../records/values.ts';

const directoryParts = { directory: halfIdPart(), piece: textPart((text) => /^\d{1,6}$/.test(text)) };
const fileIds = { song: codec.binaryId<SongId>(), file: codec.binaryId<FileId>() };
const fileName = codec.text(FILE_NAME_CHARACTERS_MAX);

export const SHOWN_FOLDER_KEY = defineKey('holding/folder', directoryParts);

const shownFolder = codec.tuple({
  /** The directory's names below its music folder. Empty for the music folder itself, whose name is never sent. */
  path: codec.list(fileName),
  files: codec.list(codec.tuple({ name: fileName, ...fileIds })),
  /** The id of the named library that the directory is in. Its files don't say, because they may be copies. */
  library: codec.lenient(codec.count),
});

export const SHOWN_FOLDER = valueOf<ShownFolder>({
  // A directory in no named library has no third field, so its registers from earlier releases stay as they are.
  encode: ({ path, files, library }) => shownFolder.encode({ path, files, library }).filter((field) => field !== null),
  decode: shownFolder.decode,
});

export const LIBRARY_FILES_KEY = defineKey('holding/library', directoryParts);

export const LIBRARY_FILES = defineValue({
  name: codec.text(LIBRARY_NAME_CHARACTERS_MAX),
  files: codec.list(codec.tuple(fileIds)),
});

type ShownFields = codec.Decoded<typeof shownFolder>;
export type ShownFolder = Omit<ShownFields, 'library'> & Partial<ShownFields>;
export type LibraryFiles = codec.Decoded<typeof LIBRARY_FILES>;
