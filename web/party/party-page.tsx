// The page of the party: what plays, what waits with its votes, and a field that adds songs.
import { useSignal } from '@preact/signals';
import type { PartyJson } from '../../lib/api/party.ts';
import type { QueueJson } from '../../lib/api/playback.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { useAnswer } from '../api/use-query.ts';
import { api } from '../api/client.ts';
import { beCalled, hasName, profile, session } from '../api/session.ts';
import { titleOf } from '../library/song-names.ts';
import { SongNames } from '../library/song-row.tsx';
import { Button, IconButton, Lamp } from '../components/controls.tsx';
import { Cover } from '../components/cover.tsx';
import { Icon } from '../components/icon.tsx';
import { Person } from '../components/person.tsx';
import { tellTrouble } from '../components/toast.tsx';
import { current, engine, queue as own } from '../player/now.ts';
import { listenAlong } from '../player/play-there.ts';
import { control, isSame, isSameName, queues, sounding } from '../player/shared-queue.ts';
import { number } from '../i18n/language.ts';
import { Invitation } from './invitation.tsx';
import { addToParty, isAtParty, mayChange, party, takeOut, vote } from './party.ts';
import './party.css';
import { Porch } from './porch.tsx';
import { party as words } from './words.ts';

/** Songs of the present queue that a new party takes along. */
const TAKEN_ALONG = 50;

const act = (work: Promise<unknown>): void => void work.catch(tellTrouble);

async function begin(): Promise<void> {
  const { entries, index } = own.peek();
  const songs = entries.slice(index, index + TAKEN_ALONG).map(({ song }) => song.id);
  await api('POST /api/party', { body: {
    profile: profile.peek(),
    songs: [...new Set(songs)],
    positionMs: Math.max(0, Math.round(engine.position * 1_000)),
    devices: sounding.peek(),
  } });
}

const NoParty = () => (
  <section class="party">
    <h1>{words.title}</h1>
    <p>{words.off}</p>
    {current.value === undefined ? (
      <p class="soft">
        <a href="/albums">{words.beginMore}</a>
      </p>
    ) : (
      <>
        {mayChange.value && (
          <Lamp icon="spark" onClick={() => act(begin())}>
            {words.begin}
          </Lamp>
        )}
        <p class="soft">{words.beginWith(titleOf(current.value))}</p>
      </>
    )}
  </section>
);

const Playing = ({ queue, song }: { readonly queue: QueueJson | undefined; readonly song: SongJson }) => (
  <section class="party-playing" aria-label={words.plays}>
    <Cover id={song.cover} name={song.album || song.title} pixels={320} />
    <div>
      <p class="soft small">{words.plays}</p>
      <SongNames song={song} />
      {!isAtParty.value && mayChange.value && queue && (
        <p class="line wrap">
          <Button icon="speaker" onClick={() => act(listenAlong(queue))}>
            {words.listenAlong}
          </Button>
          <Button onClick={() => act(control(queue))}>{words.control}</Button>
        </p>
      )}
    </div>
  </section>
);

function AddSong() {
  const typed = useSignal('');
  const asked = typed.value.trim();
  const { value: found } = useAnswer('GET /api/party/search', asked === '' ? null : { query: { q: asked } }, []).value;
  const add = async (song: SongJson): Promise<void> => {
    await addToParty([song]);
    typed.value = '';
  };
  return (
    <>
      <label class="field">
        <Icon name="search" />
        <input
          type="search"
          aria-label={words.add}
          placeholder={words.add}
          value={typed.value}
          onInput={(event) => (typed.value = event.currentTarget.value)}
        />
      </label>
      {found?.songs.length === 0 && <p class="soft">{words.noSong(asked)}</p>}
      <ul aria-label={words.found}>
        {found?.songs.map((song) => (
          <li key={song.id}>
            <button
              type="button"
              class="choice"
              aria-label={words.addSong(titleOf(song))}
              onClick={() => act(add(song))}
            >
              <Icon name="plus" />
              <SongNames song={song} />
              <Cover id={song.cover} name={song.album || song.title} pixels={96} />
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

function Waiting({ one: { id, song, by, votes } }: { readonly one: PartyJson['songs'][number] }) {
  if (song === null) return null;
  const hasVoted = votes.some((name) => isSameName(name, profile.value));
  return (
    <li class="party-song">
      <Cover id={song.cover} name={song.album || song.title} pixels={96} />
      <span class="cut">
        <b class="cut" dir="auto">
          {titleOf(song)}
        </b>
        <span class="soft small cut" dir="auto">
          {by === '' ? words.byHouse : words.by(by)}
        </span>
      </span>
      <button
        type="button"
        class="button party-vote"
        aria-label={words.vote(titleOf(song), number(votes.length))}
        aria-pressed={hasVoted}
        title={votes.join(', ')}
        onClick={() => act(vote(id, !hasVoted))}
      >
        <Icon name="heart" />
        <span class="number">{number(votes.length)}</span>
      </button>
      {mayChange.value && (
        <IconButton icon="close" label={words.takeOut(titleOf(song))} onClick={() => act(takeOut([id]))} />
      )}
    </li>
  );
}

/** Guests without an account, for the owners of the house. */
const Guests = () => (
  <ul class="party-guests" aria-label={words.guests}>
    {party.value.guests.map(({ name, songsMax }) => (
      <li key={name} class="line">
        <Person name={name} />
        <span class="cut" dir="auto">
          {name}
        </span>
        {session.value?.owner && (
          <span class="line push">
            <label class="line small">
              {words.mayWait}
              <input
                type="number"
                class="party-limit"
                min={0}
                max={100}
                value={songsMax}
                onChange={({ currentTarget }) =>
                  act(api('POST /api/party/guests', { body: { name, songsMax: currentTarget.valueAsNumber || 0 } }))
                }
              />
            </label>
            <IconButton
              icon="close"
              label={words.putOut(name)}
              onClick={() => act(api('POST /api/party/guests', { body: { name, isOut: true } }))}
            />
          </span>
        )}
      </li>
    ))}
  </ul>
);

export function PartyPage() {
  const { queue: owner, playing, songs, people } = party.value;
  if (owner === null) return <NoParty />;
  // The votes of everybody without a name would be one.
  if (!hasName.value) return <Porch onEnter={async (name) => beCalled(name)} />;
  const queue = queues.value.find((one) => isSame(one, owner));
  return (
    <section class="party">
      <div class="line">
        <h1>{words.title}</h1>
        <span class="push party-people" role="group" aria-label={words.people}>
          {people.map((name) => (
            <Person key={name} name={name} />
          ))}
        </span>
      </div>
      {playing && <Playing queue={queue} song={playing} />}
      <AddSong />
      <div class="heading">
        <h2>{words.comesNext}</h2>
        <span class="soft small">{words.order}</span>
      </div>
      {songs.length === 0 && <p class="soft">{words.nothing}</p>}
      <ol>
        {songs.map((one) => (
          <Waiting key={one.id} one={one} />
        ))}
      </ol>
      {mayChange.value && (
        <>
          <Invitation />
          <Guests />
          <p class="line">
            <a href="/party/screen">{words.screen}</a>
            <button type="button" class="link" onClick={() => act(api('POST /api/party/end'))}>
              {words.end}
            </button>
          </p>
        </>
      )}
    </section>
  );
}
