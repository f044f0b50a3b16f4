// The dialog that corrects tags for everyone. The files aren't modified.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import type { TrackJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { isAudiobookGenre, isPodcastGenre } from '../../../lib/playback/resumable.ts';
import { useQuery } from '../../api/use-query.ts';
import { base64Of } from '../../api/base64.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Button } from '../../components/controls.tsx';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { correctPage as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import './correct-sheet.css';
import { CorrectedBefore } from './corrected-before.tsx';
import {
  type Correction,
  correctTags,
  type Edits,
  idsOf,
  removeCorrections,
  revert,
  type Tags,
} from '../../state/library/corrections.ts';
import { CoverField } from './cover-field.tsx';

type Field = Exclude<keyof Tags, 'cover'>;
/** The text that was typed into each field. Untouched fields are missing. */
type Typed = Readonly<Partial<Record<Field, string>>>;

const NUMERIC_FIELDS: readonly Field[] = ['disc', 'track', 'year'];
const FIELDS_OF_ONE_SONG: readonly Field[] = [
  'title',
  'artist',
  'album',
  'albumArtist',
  'disc',
  'track',
  'year',
  'genre',
];
const FIELDS_OF_SEVERAL_SONGS: readonly Field[] = ['artist', 'album', 'albumArtist', 'disc', 'year', 'genre'];
/** The songs' own artists follow the album's where they are the same, and are listed with the titles. */
const FIELDS_OF_ALBUM: readonly Field[] = ['album', 'albumArtist', 'disc', 'year', 'genre'];

const FIELDS_OF_EACH_SONG = ['track', 'title', 'artist'] as const;

function textOf(song: SongJson, field: Field): string {
  // Without a tag, the album's artist is inferred from its songs.
  if (field === 'albumArtist') return song.albumArtist || (song.albumArtists?.[0]?.name ?? '');
  return field === 'genre' ? song.genre.join(', ') : String(song[field] || '');
}

/** The value that all songs share; undefined if they differ. */
function sharedBy(songs: readonly SongJson[], field: Field): string | undefined {
  const values = new Set(songs.map((song) => textOf(song, field)));
  return values.size === 1 ? [...values][0] : undefined;
}

/** The genre that is left when somebody says that a book is music. */
const musicGenreOf = (songs: readonly SongJson[]): string =>
  songs.flatMap(({ genre }) => genre).find((name) => !isAudiobookGenre(name)) ?? '';

/** Converts typed texts to tags, leaving out the unchanged ones. */
const changesOf = (typed: Typed, before: (field: Field) => string | undefined): Tags =>
  Object.fromEntries(
    Object.entries(typed)
      .filter(([field, text]) => text.trim() !== (before(field as Field) ?? ''))
      .map(([field, text]) => [field, NUMERIC_FIELDS.includes(field as Field) ? Number(text) : text.trim()]),
  );

const isEdited = (typed: string | undefined, before: string | undefined): boolean =>
  typed !== undefined && typed.trim() !== (before ?? '');

interface TagFieldProps {
  readonly field: Field;
  readonly label: string;
  /** The current value; undefined if the songs have different ones. */
  readonly before: string | undefined;
  readonly typed: string | undefined;
  readonly isRequired?: boolean;
  readonly onType: (text: string) => void;
}

function TagField({ field, label, before, typed, isRequired, onType }: TagFieldProps) {
  return (
    <span class={`field ${isEdited(typed, before) ? 'changed' : ''}`}>
      <input
        aria-label={label}
        dir="auto"
        autofocus={field === 'title'}
        value={typed ?? before ?? ''}
        placeholder={before === undefined ? words.different : ''}
        required={isRequired || (field === 'title' && before !== '')}
        {...((field === 'title' || field === 'album') && { pattern: '.*\\S.*', title: words.notBlank })}
        maxLength={512}
        {...(NUMERIC_FIELDS.includes(field) && {
          inputMode: 'numeric',
          pattern: '[0-9]{0,4}',
          title: words.numberOnly,
        })}
        onInput={({ currentTarget }) => onType(currentTarget.value)}
      />
    </span>
  );
}

const REASONS = { BAD_FILE: words.noPicture };

interface FormProps {
  readonly songs: readonly (SongJson | TrackJson)[];
  readonly fields: readonly Field[];
  /** The corrections that these songs already have. */
  readonly earlier: readonly Correction[];
}

/** The form for these songs. It saves only the fields that were changed. */
function CorrectForm({ songs, fields, earlier }: FormProps) {
  const [first] = songs;
  const typed = useSignal<Typed>({});
  const typedBySong = useSignal<Readonly<Record<string, Typed>>>({});
  const picture = useSignal<File | undefined>(undefined);
  const { attempt, fault } = useAttempt();
  const form = useRef<HTMLFormElement>(null);
  const { current: edits } = useRef<Edits>([]);

  const spoken = useQuery('GET /api/corrections/:id/spoken-genre', first ? { params: { id: first.id } } : null, [
    'corrections',
    'catalog',
  ]).value;

  if (first === undefined) return null;
  const ids = idsOf(songs);

  // A song is an audiobook because of its genre, so the checkbox edits that field. A former podcast becomes one again.
  const { genre } = typed.value;
  const wasBook = songs.every((song) => song.genre.some(isAudiobookGenre));
  const isBook = genre === undefined ? wasBook : isAudiobookGenre(genre);
  const setBook = (checked: boolean): void => {
    const { genre: _, ...others } = typed.value;
    const spokenGenre = isPodcastGenre(spoken.value?.genre ?? '') ? 'Podcast' : 'Audiobook';
    typed.value = checked === wasBook ? others : { ...others, genre: checked ? spokenGenre : musicGenreOf(songs) };
  };

  const sharedChanges = {
    ...changesOf(typed.value, (field) => sharedBy(songs, field)),
    // An empty field for songs with different genres otherwise means that they keep them.
    ...(isBook !== wasBook && { genre: genre?.trim() ?? '' }),
  };
  const changesBySong = songs
    .map((song) => ({ song, tags: changesOf(typedBySong.value[song.id] ?? {}, (field) => textOf(song, field)) }))
    .filter(({ tags }) => Object.keys(tags).length > 0);
  const isChanged = Object.keys(sharedChanges).length > 0 || changesBySong.length > 0 || picture.value !== undefined;
  const close = (): void => form.current?.closest('dialog')?.close();

  const save = (): Promise<boolean> =>
    attempt(async () => {
      const cover = picture.value && (await base64Of(picture.value));
      if (Object.keys(sharedChanges).length > 0 || cover !== undefined)
        await correctTags(ids, { ...sharedChanges, ...(cover !== undefined && { cover }) }, edits);
      for (const { song, tags } of changesBySong) await correctTags(idsOf([song]), tags, edits);
      close();
      showToast(words.saved(songs.length), () => revert(edits));
    }, REASONS);

  const undo = (songIds: readonly string[]): Promise<boolean> =>
    attempt(async () => {
      const removal = await removeCorrections(songIds);
      close();
      showToast(words.takenBack, () => revert(removal));
    });

  return (
    <form
      ref={form}
      class="correct-form"
      onSubmit={(event) => {
        event.preventDefault();
        void save();
      }}
    >
      <CoverField song={first} picture={picture.value} onChoose={(file) => (picture.value = file)} />
      <div>
        {fields.map((field) => {
          const before = sharedBy(songs, field);
          const text = typed.value[field];
          return (
            <div key={field} class="correct-field">
              <span class="soft small" aria-hidden="true">
                {words.fields[field]}
              </span>
              <TagField
                field={field}
                label={words.fields[field]}
                before={before}
                typed={text}
                isRequired={field === 'album' && songs.length > 1 && Boolean(before)}
                onType={(now) => (typed.value = { ...typed.value, [field]: now })}
              />
              {isEdited(text, before) && before && (
                <span class="soft small was">
                  {words.was} <s dir="auto">{before}</s>
                </span>
              )}
            </div>
          );
        })}
        <label class="line correct-book">
          <input
            type="checkbox"
            checked={isBook}
            disabled={!spoken.value && !spoken.error}
            onChange={() => setBook(!isBook)}
          />
          {words.isBook}
        </label>
        {songs.length > 1 && (
          <details onInvalidCapture={({ currentTarget }) => (currentTarget.open = true)}>
            <summary>{words.titles(songs.length)}</summary>
            <ol>
              {songs.map((song) => {
                const onTypeIn = (field: Field) => (text: string) =>
                  (typedBySong.value = {
                    ...typedBySong.value,
                    [song.id]: { ...typedBySong.value[song.id], [field]: text },
                  });
                return (
                  <li key={song.id} class="correct-title">
                    {FIELDS_OF_EACH_SONG.map((field) => (
                      <TagField
                        key={field}
                        field={field}
                        label={words.fieldOf(field, song.title)}
                        before={textOf(song, field)}
                        typed={typedBySong.value[song.id]?.[field]}
                        onType={onTypeIn(field)}
                      />
                    ))}
                  </li>
                );
              })}
            </ol>
          </details>
        )}
      </div>
      <div class="correct-end">
        {fault}
        <div class="line wrap">
          <Button type="submit" icon="check" class="main" disabled={!isChanged}>
            {words.save(songs.length)}
          </Button>
          <Button onClick={close}>{words.cancel}</Button>
        </div>
        {earlier.length > 0 && <CorrectedBefore corrections={earlier} onUndo={(songIds) => void undo(songIds)} />}
      </div>
    </form>
  );
}

function CorrectSheet({ songs }: { readonly songs: readonly (SongJson | TrackJson)[] }) {
  const single = songs.length === 1 ? songs[0] : undefined;
  const isWholeAlbum = useSignal(false);
  const id = songs.every(({ albumId }) => albumId === songs[0]?.albumId) ? songs[0]?.albumId : undefined;
  const album = useQuery('GET /api/albums/:id', id == null ? null : { params: { id } }).value.value;
  const corrections = useQuery('GET /api/corrections', {}, ['corrections', 'catalog']).value.value?.corrections ?? [];

  // The album's track is used if there is one, because it lists the song's other encodings, which are corrected too.
  const track = album?.tracks.find(({ id, versions }) => id === single?.id || versions.includes(single?.id ?? ''));
  const songsToCorrect =
    isWholeAlbum.value && album !== undefined ? album.tracks : track !== undefined ? [track] : songs;
  const ids = new Set(idsOf(songsToCorrect));
  // Until the album has loaded, its form is the likelier one.
  const isAlbum = id != null && (album?.tracks.every((each) => ids.has(each.id)) ?? true);
  const artist = sharedBy(songsToCorrect, 'artist');
  const hasOtherArtist = artist !== undefined && artist !== sharedBy(songsToCorrect, 'albumArtist');
  const fieldsOfSeveral = isAlbum && !hasOtherArtist ? FIELDS_OF_ALBUM : FIELDS_OF_SEVERAL_SONGS;

  return (
    <Sheet title={words.title} isWide onClose={closeSheet}>
      <p class="soft">{words.about}</p>
      {single !== undefined && album !== undefined && album.tracks.length > 1 && (
        <div class="line wrap correct-what" role="radiogroup" aria-label={words.what}>
          {[false, true].map((whole) => (
            <label key={String(whole)} class="chip">
              <input
                type="radio"
                name="correct-what"
                checked={isWholeAlbum.value === whole}
                onChange={() => (isWholeAlbum.value = whole)}
              />
              <span dir="auto">
                {whole ? words.wholeAlbum(album.tracks.length) : words.onlySong(single.title || common.unknownTitle)}
              </span>
            </label>
          ))}
        </div>
      )}
      <CorrectForm
        key={String(isWholeAlbum.value)}
        songs={songsToCorrect}
        fields={songsToCorrect.length === 1 ? FIELDS_OF_ONE_SONG : fieldsOfSeveral}
        earlier={corrections.filter(({ songId }) => ids.has(songId))}
      />
    </Sheet>
  );
}

/** The dialog for one song, or for several of an album. */
export const correctSheet = (songs: readonly (SongJson | TrackJson)[]): VNode => <CorrectSheet songs={songs} />;
