// The dialog with a song's rating, credits, formats and less common actions.
import { Fragment, type VNode } from 'preact';
import type { SongJson } from '../../../lib/api/songs.ts';
import { isGuest } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Cover } from '../../components/cover.tsx';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { clock } from '../../locales/format.ts';
import { artistOf, titleOf } from '../../components/names.ts';
import './details-sheet.css';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { type MenuItem, usableItems } from '../../components/menu.tsx';
import { conversion, current } from '../../state/player/now.ts';
import { playsHere } from '../../state/player/shared-queue.ts';
import { formatOf, Formats } from './formats.tsx';
import { Rating } from './rating.tsx';
import { albumPage, songDetails as words } from '../../locales/later-texts.ts';
import { openVersions } from './versions-sheet.tsx';

export const songDetailsSheet = (song: SongJson, actions: readonly MenuItem[]): VNode => (
  <SongDetailsSheet key={song.id} listed={song} actions={actions} />
);

type Fact = readonly [label: string, values: readonly (string | number | undefined)[]];

function creditsOf({ artist, artists = [], albumArtist, composers = [], contributors = [] }: SongJson): Fact[] {
  const roles = [...new Set(contributors.map(({ role }) => role))].map((role): Fact => [
    Object.entries(words.roles).find(([known]) => known === role)?.[1] ?? role,
    contributors
      .filter((one) => one.role === role)
      .map(({ name, subRole }) => (subRole ? `${name} (${subRole})` : name)),
  ]);
  return [
    [words.artist, artists.length > 0 ? artists.map(({ name }) => name) : [artist]],
    [words.albumArtist, albumArtist === artist ? [] : [albumArtist]],
    [words.composer, composers],
    ...roles,
  ];
}

const tagsOf = (song: SongJson): Fact[] => [
  [words.album, [song.album]],
  [words.work, song.works ?? []],
  [words.disc, [song.disc]],
  [words.track, [song.track]],
  [words.year, [song.year]],
  [words.genre, song.genre],
  [words.duration, [song.durationMs && clock(song.durationMs / 1_000)]],
  ['BPM', [song.bpm]],
  ['ISRC', song.isrcs ?? []],
  [words.comment, [song.comment]],
];

/** Leaves out empty tags, and the whole section if all are empty. */
function Facts({ title, facts }: { readonly title: string; readonly facts: readonly Fact[] }) {
  const known = facts.filter(([, values]) => values.some(Boolean));
  if (known.length === 0) return null;
  return (
    <section>
      <h3>{title}</h3>
      <dl>
        {known.map(([label, values]) => (
          <Fragment key={label}>
            <dt class="soft">{label}</dt>
            <dd dir="auto">{values.join(', ')}</dd>
          </Fragment>
        ))}
      </dl>
    </section>
  );
}

const Actions = ({ actions }: { readonly actions: readonly MenuItem[] }): VNode => (
  <section class="song-details-actions">
    {usableItems(actions).map((item, index) => (
      <Button key={index} icon={item.icon} onClick={() => void Promise.resolve(item.act()).catch(showError)}>
        {item.text}
      </Button>
    ))}
  </section>
);

function HeardFormat({ song }: { readonly song: SongJson }): VNode | null {
  if (!playsHere.value || current.value?.id !== song.id) return null;
  const { codec, kbps = 0 } = conversion.value ?? {};
  const format = formatOf(codec === undefined ? song : { codec, bitrate: kbps * 1_000 });
  return <p class="heard-format soft small">{words.playingAs(format)}</p>;
}

function SongDetailsSheet({ listed, actions }: { readonly listed: SongJson; readonly actions: readonly MenuItem[] }) {
  // A song in the queue may have been loaded long ago, before it was copied to other computers.
  const { value: song = listed } = useQuery('GET /api/songs/:id', { params: { id: listed.id } }).value;
  return (
    <Sheet title={words.title} onClose={closeSheet}>
      <div class="song-details">
        <div class="line">
          <Cover id={song.cover} name={song.album || song.title} />
          <div>
            <b dir="auto">{titleOf(song)}</b>
            <p class="soft" dir="auto">
              {artistOf(song)}
            </p>
            {!isGuest.value && <Rating song={song.id} />}
          </div>
        </div>
        <Actions actions={actions} />
        <section>
          <h3>{words.formats}</h3>
          <HeardFormat song={song} />
          <Formats song={song} />
          {!isGuest.value && (
            <button type="button" class="link" onClick={() => openVersions({ id: song.id, name: song.title })}>
              {albumPage.splitOrMerge}
            </button>
          )}
        </section>
        <Facts title={words.credits} facts={creditsOf(song)} />
        <Facts title={words.about} facts={tagsOf(song)} />
      </div>
    </Sheet>
  );
}
