// The lyrics on Now playing, or the reason why there are none.
import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { LyricsJson } from '../../../lib/api/artwork.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api, ApiError, isNotFound } from '../../api/client.ts';
import { lyricsRequest } from '../../api/lyrics.ts';
import { offline } from '../../api/offline.ts';
import { status } from '../../api/status.ts';
import { type QueryResult, useQuery } from '../../api/use-query.ts';
import { isVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { titleOf } from '../../components/names.ts';
import { lookup as words } from '../../locales/later-texts.ts';
import { player } from '../../locales/texts.ts';
import { Credit } from '../../widgets/lookup/credit.tsx';
import { LookupOffer } from '../../widgets/lookup/setting.tsx';
import { Lyrics } from '../../widgets/player/lyrics.tsx';

function NoLyrics({ error, lookUp }: { readonly error?: Error; readonly lookUp: () => void }): VNode {
  const code = error instanceof ApiError && error.code;
  return (
    <div class="lookup-note">
      <p class="soft">{code === 'INTERNET_FAILED' ? words.failed : player.noLyrics}</p>
      {code === 'INTERNET_FAILED' && <Button onClick={lookUp}>{words.retry}</Button>}
      {code === 'NOT_LOOKED_UP' && (
        <>
          <Button onClick={lookUp}>{words.lookUp}</Button>
          <p class="soft small">{words.lookUpMore}</p>
        </>
      )}
      <LookupOffer label={words.findLyrics} />
    </div>
  );
}

interface SongLyricsProps {
  readonly song: SongJson;
  readonly isOpen: boolean;
  readonly onLoad: (hasLyrics: boolean) => void;
}

/** Its state belongs to one song, so it needs a key. */
export function SongLyrics({ song, isOpen, onLoad }: SongLyricsProps): VNode {
  const params = { id: song.id };
  const wasSeen = useRef(false);
  wasSeen.current ||= isOpen && isVisible.value;
  const mayLookUp = wasSeen.current && status.value?.lookup === true;
  const fetched = useQuery('GET /api/songs/:id/lyrics', lyricsRequest(song.id, { mayLookUp }), []).value;

  const [requested, setRequested] = useState<QueryResult<LyricsJson>>();
  const [isRejected, setRejected] = useState(false);
  const { value: lyrics, error } = requested ?? fetched;

  // A cached response may hold lyrics that someone has rejected since.
  const hasLyrics = !!lyrics && !isRejected && !(lyrics.source && isNotFound(error));
  useLayoutEffect(() => {
    if (lyrics || error) onLoad(hasLyrics);
  }, [lyrics, error, hasLyrics]);

  const lookUp = (): void => {
    setRequested({});
    api('POST /api/songs/:id/lyrics/lookup', { params }).then(
      (value) => setRequested({ value }),
      (failure: Error) => setRequested({ error: failure }),
    );
  };
  const reject = async (): Promise<void> => {
    await api('POST /api/songs/:id/lyrics/reject', { params });
    await offline.forgetLyrics?.(song.id);
    setRejected(true);
  };

  if (!lyrics && !error) return <p class="soft">{status.value?.lookup && words.loading}</p>;
  if (!hasLyrics) return <NoLyrics error={error} lookUp={lookUp} />;
  return (
    <>
      <Lyrics {...lyrics} />
      {lyrics.source && <Credit kind="lyrics" name={titleOf(song)} reject={reject} />}
    </>
  );
}
