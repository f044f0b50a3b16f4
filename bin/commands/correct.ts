// Corrects tags for the whole network, without modifying any file.
import type { AlbumJson } from '../../lib/api/library.ts';
import type { Input } from '../../lib/api/request.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { messageOf, PeerError } from '../../lib/errors.ts';
import { HTTP_PICTURE_BYTES_MAX, HTTP_SONGS_MAX } from '../../lib/limits.ts';
import { Client } from '../client.ts';
import { fail } from '../exit.ts';
import { base64Of } from '../input-file.ts';
import { dataFolder } from '../options/data-folder.ts';
import type { ProfileOptions } from '../options/profile.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { plural, printable, quoted } from '../output/text.ts';
import { tellWritten, titleOf, titleOrId } from '../output/user-data.ts';
import { albumOrSong } from '../resolve/album-or-song.ts';
import { profileOf } from '../resolve/person.ts';
import { selectSongs } from '../resolve/selection.ts';

export interface CorrectOptions extends ProfileOptions {
  readonly title?: readonly string[];
  readonly artist?: readonly string[];
  readonly album?: readonly string[];
  readonly albumArtist?: readonly string[];
  readonly disc?: string;
  readonly genre?: readonly string[];
  readonly track?: string;
  readonly year?: string;
  readonly cover?: string;
  readonly undo?: boolean;
}

/** The new tags. Those that were not given are undefined. */
type Fields = Omit<Input<'POST /api/corrections'>['body'], 'profile' | 'songs'>;

export async function correct(words: readonly string[], options: CorrectOptions): Promise<void> {
  const { undo = false } = options;
  const fields = await readFields(options);
  const hasEdits = givenFields(fields).length > 0;
  const client = await Client.any(dataFolder(options));

  if (words.length === 0 && !undo && !hasEdits) return list(client, options);
  checkUsage(words, { undo, hasEdits });

  const { isSong, albums } = await albumOrSong(client, words);
  if (!isSong) return refuseAlbums(words, albums, options);

  const { songs } = await selectSongs(client, { words, album: undefined, artist: undefined, all: false }, 'change');
  checkSelection(songs, options);

  await (undo ? undoEdits(client, songs, options) : applyEdits(client, { words, songs, fields }, options));

  const largerAlbums = albums.filter((album) => album.songs > 1 && suitsAlbum(album, options));
  for (const album of largerAlbums) process.stderr.write(`${albumAdvice(album, options)}\n`);
}

const VALUE_OPTIONS = [
  'title',
  'artist',
  'album',
  'albumArtist',
  'disc',
  'genre',
  'track',
  'year',
  'cover',
  'profile',
] as const;

/** A field's name in options and messages. */
const spelled = (field: string, separator = ' '): string =>
  field === 'albumArtist' ? `album${separator}artist` : field;

/** Writes an `edit` command that can be pasted into a shell. */
function editCommand(words: readonly string[], options: CorrectOptions): string {
  const values = VALUE_OPTIONS.flatMap((name) => {
    const value = options[name];
    return value === undefined ? [] : [`--${spelled(name, '-')}`, [value].flat().join(' ')];
  });
  const flags = (['undo', 'json'] as const).filter((name) => options[name]).map((name) => `--${name}`);
  return printable(commandFor(`edit ${[...words, ...values, ...flags].map((word) => quoted(word)).join(' ')}`));
}

const suitsAlbum = ({ songs }: AlbumJson, { title, track }: CorrectOptions): boolean =>
  songs === 1 || (title === undefined && track === undefined);

function albumAdvice({ id, name, artist, songs }: AlbumJson, options: CorrectOptions): string {
  const album = printable(`${name}${artist ? ` by ${artist}` : ''} (${plural(songs, 'song')})`);
  return `For the whole album ${album}, run: ${editCommand([id], options)}`;
}

/** An error's message is one line, so the commands are printed after it. */
function refuseAlbums(words: readonly string[], albums: readonly AlbumJson[], options: CorrectOptions): void {
  const reason = printable(`'${words.join(' ')}' is not a song's title, so nothing was changed`);
  const advice = albums.every((album) => suitsAlbum(album, options))
    ? albums.map((album) => albumAdvice(album, options))
    : ["--title and --track need a song's title or ID. To rename an album, use --album."];

  fail(new PeerError('BAD_USAGE', reason), { debug: false });
  process.stderr.write(`${advice.join('\n')}\n`);
}

async function readFields(options: CorrectOptions): Promise<Fields> {
  const { title, artist, album, albumArtist, disc, genre, track, year, cover } = options;
  return {
    title: title?.join(' '),
    artist: artist?.join(' '),
    album: album?.join(' '),
    albumArtist: albumArtist?.join(' '),
    disc: disc === undefined ? undefined : wholeNumber('--disc', disc, 0),
    genre: genre?.join(' '),
    track: track === undefined ? undefined : wholeNumber('--track', track, 0),
    year: year === undefined ? undefined : wholeNumber('--year', year, 0),
    cover: cover === undefined ? undefined : await pictureIn(cover),
  };
}

const givenFields = (fields: Fields) => Object.entries(fields).filter(([, value]) => value !== undefined);

function checkUsage(words: readonly string[], { undo, hasEdits }: { undo: boolean; hasEdits: boolean }): void {
  if (words.length === 0)
    throw new PeerError(
      'BAD_USAGE',
      `specify a song, for example: ${commandFor(`edit SONG ${undo ? '--undo' : '--title …'}`)}`,
    );
  if (undo && hasEdits)
    throw new PeerError('BAD_USAGE', "--undo reverts all your edits and can't be combined with new ones");
  if (!undo && !hasEdits)
    throw new PeerError('BAD_USAGE', `specify what to change, for example: ${editCommand(words, {})} --title …`);
}

function checkSelection(songs: readonly SongJson[], { title, track }: CorrectOptions): void {
  if (songs.length > HTTP_SONGS_MAX)
    throw new PeerError(
      'BAD_USAGE',
      `you can edit up to ${HTTP_SONGS_MAX} songs at once, but ${songs.length} were selected`,
    );
  if (songs.length > 1 && (title || track !== undefined))
    throw new PeerError(
      'BAD_USAGE',
      `${songs.length} songs were selected, but the ${title ? 'title' : 'track number'} can only be set for one; use more search terms or a song ID`,
    );
}

async function undoEdits(client: Client, songs: readonly SongJson[], options: ProfileOptions): Promise<void> {
  const undone = await client.api('POST /api/corrections/undo', {
    body: { profile: await profileOf(client, options), songs: songs.map(({ id }) => id) },
  });
  tellWritten(options, undone, `Undid ${plural(undone.undone, 'edit')} to ${named(songs)}`);
}

async function applyEdits(
  client: Client,
  { words, songs, fields }: { words: readonly string[]; songs: readonly SongJson[]; fields: Fields },
  options: ProfileOptions,
): Promise<void> {
  const ids = songs.map(({ id }) => id);
  const written = await client.api('POST /api/corrections', {
    body: { profile: await profileOf(client, options), songs: ids, ...fields },
  });

  const changes = givenFields(fields).map(([field, value]) =>
    field === 'cover' ? 'new cover' : printable(`${spelled(field)} ${value === '' ? 'none' : String(value)}`),
  );
  const selector = ids.length === 1 ? ids.map((id) => id.slice(0, 8)) : words;
  const undo = editCommand(selector, { undo: true, profile: options.profile });
  tellWritten(
    options,
    { ...written, songs: ids },
    `Updated ${named(songs)} for everyone: ${changes.join(', ')}. To undo, run: ${undo}`,
  );
}

const named = (songs: readonly SongJson[]): string =>
  songs.length === 1 ? titleOf(songs[0] as SongJson) : plural(songs.length, 'song');

/** @throws PeerError BAD_FILE, TOO_LARGE */
function pictureIn(path: string): Promise<string> {
  return base64Of(path, HTTP_PICTURE_BYTES_MAX).catch((cause: unknown) => {
    if (cause instanceof PeerError) throw cause;
    throw new PeerError('BAD_FILE', `cannot read ${path}: ${messageOf(cause)}`, { cause });
  });
}

async function list(client: Client, { json }: ProfileOptions): Promise<void> {
  const { total, corrections } = await client.api('GET /api/corrections');
  if (json) return void process.stdout.write(`${JSON.stringify(corrections)}\n`);
  if (total === 0)
    return void process.stdout.write(`No songs have been edited yet. To edit one, ${runHere('edit SONG --title …')}\n`);

  for (const { songId, fields, song } of corrections) {
    const what = fields
      .map(({ field, value }) => (field === 'cover' ? 'cover' : `${spelled(field)} ${value}`))
      .join(', ');
    process.stdout.write(`${printable(`${titleOrId(song, songId)}: ${what}`)}\n`);
  }
}
