// The songs that are waiting at the party: requests first, then the filler.
import { useSignal } from '@preact/signals';
import type { PartyJson } from '../../../lib/api/party.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { Icon } from '../../components/icon.tsx';
import { number } from '../../locales/format.ts';
import { artistOf, titleOf } from '../../components/names.ts';
import { isSameName } from '../../state/player/shared-queue.ts';
import { act } from './act.ts';
import { party, removeFromParty, refreshParty } from '../../state/player/party.ts';
import { mayChange } from './control.ts';
import { SongTitle } from '../../components/song-names.tsx';
import { partyPage as words } from '../../locales/later-texts.ts';

type Entry = PartyJson['songs'][number];

/** The filler can be a whole playlist, so most of it is collapsed. */
const FILLER_SHOWN = 5;

/** An upcoming song's title and artist, and who requested it. */
export const EntryNames = ({ entry: { song, by, isFiller } }: { readonly entry: Entry }) =>
  song && (
    <span class="party-names">
      <b class="cut" dir="auto">
        <SongTitle song={song} />
      </b>
      <span class="soft cut" dir="auto">
        {artistOf(song)}
      </span>
      {!isFiller && (
        <span class="party-by soft cut" dir="auto">
          {words.by(by)}
        </span>
      )}
    </span>
  );

async function vote(song: string, isFor: boolean): Promise<void> {
  await api('POST /api/party/votes', { body: { profile: profile.peek(), song, isFor } });
  refreshParty();
}

function Row({ entry }: { readonly entry: Entry }) {
  const { id, song, votes } = entry;
  if (song === null) return null;
  const hasVoted = votes.some((name) => isSameName(name, profile.value));
  return (
    <li class="party-row party-song">
      <Cover id={song.cover} name={song.album || song.title} pixels={96} />
      <EntryNames entry={entry} />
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
        <IconButton icon="close" label={words.takeOut(titleOf(song))} onClick={() => act(removeFromParty([id]))} />
      )}
    </li>
  );
}

const List = ({
  title,
  hint,
  entries,
}: {
  readonly title: string;
  readonly hint: string;
  readonly entries: readonly Entry[];
}) => (
  <>
    <div class="heading">
      <h2>{title}</h2>
      <span class="soft small">{hint}</span>
    </div>
    <ol aria-label={title}>
      {entries.map((entry) => (
        <Row key={entry.id} entry={entry} />
      ))}
    </ol>
  </>
);

export function Upcoming() {
  const isExpanded = useSignal(false);
  const requests = party.value.songs.filter(({ isFiller }) => !isFiller);
  const filler = party.value.songs.filter(({ isFiller }) => isFiller);
  return (
    <>
      <div>
        <List title={words.comesNext} hint={words.order} entries={requests} />
        {requests.length === 0 && <p class="soft">{words.nothing}</p>}
      </div>
      {filler.length > 0 && (
        <div>
          <List
            title={words.filler}
            hint={words.fillerMore}
            entries={isExpanded.value ? filler : filler.slice(0, FILLER_SHOWN)}
          />
          {filler.length > FILLER_SHOWN && (
            <Button class="party-more" onClick={() => (isExpanded.value = !isExpanded.value)}>
              {isExpanded.value ? words.showLess : words.showAll(filler.length)}
            </Button>
          )}
        </div>
      )}
    </>
  );
}
