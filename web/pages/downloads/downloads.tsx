// The downloads on this device: their progress, their quality and the space that they use.
import type { VNode } from 'preact';
import { isConnected } from '../../api/connection.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { showError, showToast } from '../../components/toast.tsx';
import { size } from '../../locales/format.ts';
import { downloads as words, settings } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { DOWNLOAD_QUALITIES, type Downloader, downloadQuality } from '../../state/downloads/downloader.ts';
import { downloader, progressOf } from '../../state/downloads/downloads.ts';
import { hasLaunchFailed } from '../../state/downloads/launch.ts';
import { playSongs } from '../../state/player/player.ts';
import { isMine } from '../../state/playlists/your-library.ts';
import type { Download } from '../../storage/downloads.ts';
import { PlayButtons } from '../../widgets/library/play-button.tsx';
import './downloads.css';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { needsComputer } from '../../components/needs-computer.tsx';

const isOthers = ({ playlist }: Download): boolean => playlist !== undefined && !isMine(playlist);

function Row({ list, active }: { readonly list: Download; readonly active: Downloader }): VNode {
  const { done, failed, total } = progressOf(list);
  const source = { href: list.href, name: list.name };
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
      <div class="line">
        <h2 class="cut">
          <a href={list.href} dir="auto">
            {list.name}
          </a>
        </h2>
        <IconButton icon="close" class="push" label={words.remove(list.name)} onClick={askIfOffline} />
      </div>
      <p class="soft">
        {done === total ? `${common.downloaded} · ${common.songs(total)}` : words.progress(done, total)}
        {failed > 0 && ` · ${words.failed(failed)}`}
      </p>
      {list.isGone && <p>{words.gone}</p>}
      {done < total && <progress aria-label={list.name} value={done} max={total} />}
      <div class="line wrap">
        <PlayButtons
          source={source}
          disabled={done === 0}
          play={(isShuffled) => playSongs(list.songs, { source, isShuffled })}
        />
        {done < total && (failed > 0 || active.isFull.value) && (
          <Button {...needsComputer(() => active.retry())}>{words.retry}</Button>
        )}
      </div>
    </li>
  );
}

function Content(): VNode {
  const active = downloader.value;
  const lists = active?.lists.value;
  if (!lists) return <p class="soft">{words.checking}</p>;
  void active.version.value;
  return (
    <>
      {active.isFull.value && (
        <p role="alert">
          <strong>{words.full}</strong>
        </p>
      )}
      {hasLaunchFailed.value && <p role="alert">{words.noLauncher}</p>}
      <p class="soft">{words.used(size([...active.audio.values()].reduce((sum, { blob }) => sum + blob.size, 0)))}</p>
      {lists.length === 0 && <EmptyState title={words.none} text={words.noneMore} />}
      <ul>
        {[...lists]
          .sort((a, b) => Number(isOthers(a)) - Number(isOthers(b)))
          .map((list) => (
            <Row key={list.href} list={list} active={active} />
          ))}
      </ul>
    </>
  );
}

export const Downloads = (): VNode => (
  <section class="downloads">
    <h1>{common.downloadsPage}</h1>
    <Content />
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
);
