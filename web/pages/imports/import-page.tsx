// The page on which people drop the exports of other programs.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import type { ImportJson } from '../../../lib/api/imports.ts';
import { hasName, isGuest, profile as ownName, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { chooseProfile } from '../../widgets/profiles/account-button.tsx';
import { Meter } from '../../components/forms/meter.tsx';
import { Switch } from '../../components/forms/switch.tsx';
import '../../components/forms/forms.css';
import './import-page.css';
import { MixFolders } from './folder-playlists.tsx';
import { PastImports } from './past-imports.tsx';
import {
  addFiles,
  addMusicFolders,
  apply,
  current,
  hasLooked,
  isBusy,
  problems,
  reading,
  startOver,
} from './session.ts';
import { hasAnythingNew, Summary, WishlistPreview } from './summary.tsx';
import { imports as words, wishlist } from '../../locales/later-texts.ts';

function DropZone(): VNode {
  const picker = useRef<HTMLInputElement>(null);
  const picked = (input: HTMLInputElement): void => {
    const files = [...(input.files ?? [])];
    input.value = '';
    if (files.length > 0) void addFiles(files);
  };
  return (
    <div class="import-drop">
      <b>{words.drop}</b>
      <p class="soft small">{words.formats}</p>
      <div class="line wrap">
        <Button class={current.value ? '' : 'main'} disabled={isBusy.value} onClick={() => picker.current?.click()}>
          {words.choose}
        </Button>
        {session.value?.owner && (
          <Button disabled={isBusy.value} onClick={() => void addMusicFolders()}>
            {words.fromFolders}
          </Button>
        )}
      </div>
      <input ref={picker} type="file" multiple hidden onChange={({ currentTarget }) => picked(currentTarget)} />
    </div>
  );
}

function Progress(): VNode {
  const { state, done = 0, total = 0 } = current.value ?? {};
  const step = state === 'writing' ? words.writing : words.matching;
  const label = reading.value === undefined ? step : words.reading(reading.value);
  return (
    <div role="status">
      <p>{label}</p>
      {reading.value === undefined && <Meter label={label} value={done} max={total} />}
    </div>
  );
}

function Result({ state: { id, state, profile, files, summary } }: { readonly state: ImportJson }): VNode | null {
  const followsFiles = useSignal(false);
  if (summary === null) return null;
  const { playlistFiles = 0, followed } = summary;
  const isDone = state === 'done';
  const isNew = hasAnythingNew(summary) || followsFiles.value;
  return (
    <section class="import-result">
      <h2>{isDone ? words.done(profile) : isNew ? words.preview(profile) : words.nothingNew}</h2>
      <ul class="soft small">
        {files.map(({ name, formats }, i) => (
          <li key={i} dir="auto">
            {name}: {formats.join(', ') || words.nothingInFile}
          </li>
        ))}
      </ul>
      {files
        .flatMap(({ guessed = [] }) => guessed)
        .map(({ name, format, headings }, i) => (
          <p key={i}>{headings ? words.table(name, headings) : words.guessed(name, format)}</p>
        ))}
      <Summary summary={summary} isDone={isDone} />
      {!isDone && playlistFiles > 0 && (
        <Switch
          label={words.follow}
          hint={words.followMore}
          isOn={followsFiles.value}
          save={(isOn) => (followsFiles.value = isOn)}
        />
      )}
      {followed !== undefined && <p>{words.followed(followed, playlistFiles)}</p>}
      {!isDone && isNew && <p class="soft small">{words.canUndo}</p>}
      <div class="line wrap">
        {!isDone && isNew && (
          <Button class="main" onClick={() => void apply(id, { followsFiles: followsFiles.value })}>
            {words.apply}
          </Button>
        )}
        {isDone && summary.playlists.added > 0 && (
          <a class="button" href="/playlists">
            {words.toPlaylists}
          </a>
        )}
        {isDone && Boolean(summary.wishlist?.total) && (
          <a class="button" href="/wishlist">
            {wishlist.open}
          </a>
        )}
        {!isDone && <Button onClick={startOver}>{isNew ? words.cancel : words.close}</Button>}
      </div>
      <WishlistPreview summary={summary} />
    </section>
  );
}

export function ImportPage(): VNode {
  const isOver = useSignal(false);
  const mayImport = hasName.value && !isGuest.value;
  const drop = (event: DragEvent): void => {
    event.preventDefault();
    isOver.value = false;
    const files = [...(event.dataTransfer?.files ?? [])];
    if (mayImport && files.length > 0) void addFiles(files);
  };
  return (
    <div
      class={`import-page ${isOver.value ? 'is-over' : ''}`}
      onDragOver={(event) => {
        event.preventDefault();
        isOver.value = true;
      }}
      onDragLeave={() => (isOver.value = false)}
      onDrop={drop}
    >
      <h1>{words.title}</h1>
      <p class="soft">{words.about}</p>
      {isGuest.value && <p>{words.noGuests}</p>}
      {!hasName.value && (
        <p>
          <Button class="main" onClick={chooseProfile}>
            {words.chooseName}
          </Button>
        </p>
      )}
      {mayImport && <DropZone />}
      {problems.value.map((problem) => (
        <p key={problem} class="setting-fault" role="alert" dir="auto">
          {problem}
        </p>
      ))}
      {mayImport && session.value?.machine && hasLooked.value && !isBusy.value && <MixFolders />}
      {isBusy.value ? <Progress /> : current.value && <Result state={current.value} />}
      {mayImport && <PastImports key={ownName.value} />}
      <details>
        <summary>{words.how}</summary>
        <ul>
          {words.steps.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ul>
      </details>
    </div>
  );
}
