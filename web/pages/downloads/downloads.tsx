// The library with only the Downloaded filter on: every download with its progress, and their quality and size.
import type { VNode } from 'preact';
import { isConnected } from '../../api/connection.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { downloadedLabel } from '../../components/download-mark.tsx';
import { showError, showToast } from '../../components/toast.tsx';
import { size } from '../../locales/format.ts';
import { downloads as words, settings } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { DOWNLOAD_QUALITIES, type Downloader, downloadQuality } from '../../state/downloads/downloader.ts';
import { downloader, progressOf } from '../../state/downloads/downloads.ts';
import { withChanges } from '../../state/downloads/library/playlists.ts';
import { playSongs } from '../../state/player/player.ts';
import { isMine } from '../../state/playlists/your-library.ts';
import type { Download } from '../../storage/downloads.ts';
import { isBook, listeningMs, progressOf as progressInBook } from '../../state/library/book-progress.ts';
import { PlayButton, PlayButtons } from '../../widgets/library/play-button.tsx';
import './downloads.css';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { needsComputer } from '../../components/needs-computer.tsx';
import { useState } from 'preact/hooks';
import { Cover } from '../../components/cover.tsx';
import { NoMatches } from '../../components/no-matches.tsx';
import { containsWords } from '../../components/search-matches.ts';
import { LibraryBar, NoDownloads } from '../../widgets/library/library-bar.tsx';

const isOthers = ({ playlist }: Download): boolean => playlist !== undefined && !isMine(playlist);

/** The listener's progress in a book, or its whole length if they haven't begun it. */
function lengthOfBook({ songs }: Download): string {
  const { isBegun, leftMs } = progressInBook(songs);
  if (isBegun) return leftMs > 0 ? common.timeLeft(listeningMs(leftMs, songs[0]?.albumId)) : common.finished;
  return common.length(songs.reduce((sum, song) => sum + song.durationMs, 0));
}

function Row({ list, active }: { readonly list: Download; readonly active: Downloader }): VNode {
  const { done, failed, total, share, text } = progressOf(list);
  const source = { href: list.href, name: list.name };
  const isOneBook = list.href.startsWith('/albums/') && isBook(list.songs);
  const playing = { isInRow: true, source, disabled: done === 0 };
  const play = (isShuffled: boolean): void => playSongs(list.songs, { source, isShuffled });
  const size = isOneBook ? lengthOfBook(list) : common.songs(total);

  const remove = async (): Promise<void> => {
    await active.remove(list.href);
    showToast(words.removed, isConnected.peek() && !list.isGone ? () => active.add(source) : undefined);
  };
  const askIfOffline = (): void => {
    if (isConnected.peek()) return void remove().catch(showError);
    askToConfirm({
      title: words.removeTitle(list.name),
      text: list.isGone ? words.gone : words.removeMore,
      action: words.removeAction,
      worksOffline: true,
      act: remove,
    });
  };
  return (
    <li>
      <Cover id={list.playlist?.cover ?? list.songs.find(({ cover }) => cover)?.cover} name={list.name} />
      <div>
        <h2>
          <a class="cut" href={list.href} dir="auto">
            {list.name}
          </a>
        </h2>
        <p class="soft">
          {done === total ? `${downloadedLabel()} · ${size}` : text}
          {failed > 0 && ` · ${words.failed(failed)}`}
        </p>
        {list.isGone && <p>{words.gone}</p>}
        {done < total && <progress aria-label={list.name} value={share} />}
        <div class="line wrap actions">
          {isOneBook ? <PlayButton {...playing} play={() => play(false)} /> : <PlayButtons {...playing} play={play} />}
          {done < total && (failed > 0 || active.isFull.value) && (
            <Button {...needsComputer(() => active.retry())}>{words.retry}</Button>
          )}
          <IconButton icon="close" label={words.remove(list.name)} onClick={askIfOffline} />
        </div>
      </div>
    </li>
  );
}

function Content({ filter }: { readonly filter: string }): VNode {
  const active = downloader.value;
  const lists = active?.lists.value;
  if (!lists) return <p class="soft">{words.checking}</p>;
  void active.version.value;
  const edits = active.owner.outbox.playlistChanges();
  const shown = lists.filter(({ name }) => filter.trim() === '' || containsWords(name, filter));
  return (
    <>
      {active.isFull.value && (
        <p role="alert">
          <strong>{words.full}</strong>
        </p>
      )}
      <p class="soft">{words.used(size([...active.audio.values()].reduce((sum, { blob }) => sum + blob.size, 0)))}</p>
      {active.clearable().length > 0 && (
        <div>
          <Button onClick={() => void active.clear(active.clearable()).catch(showError)}>{words.clearAhead}</Button>
        </div>
      )}
      {lists.length === 0 && <NoDownloads />}
      {lists.length > 0 && shown.length === 0 && <NoMatches text={filter} />}
      <ul>
        {shown
          .sort((a, b) => Number(isOthers(a)) - Number(isOthers(b)))
          .map((list) => (
            <Row key={list.href} list={withChanges(list, edits)} active={active} />
          ))}
      </ul>
    </>
  );
}

export function Downloads(): VNode {
  const [filter, setFilter] = useState('');
  return (
    <>
      <LibraryBar
        title={common.downloadsPage}
        field={{ label: words.filter, value: filter, onInput: setFilter }}
        filters={[]}
      />
      <section class="downloads">
        <Content filter={filter} />
        <h2 id="download-quality">{words.quality}</h2>
        <fieldset class="line wrap" aria-labelledby="download-quality">
          {DOWNLOAD_QUALITIES.map((value) => (
            <label key={value} class="chip">
              <input
                type="radio"
                name="quality"
                checked={downloadQuality.value === value}
                onChange={() => (downloadQuality.value = value)}
              />
              {settings[value]}
            </label>
          ))}
        </fieldset>
        <p class="soft">{words.caveat(location.host)}</p>
      </section>
    </>
  );
}
