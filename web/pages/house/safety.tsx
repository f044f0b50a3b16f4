// Answers "is my music safe?", and lists what needs attention.
import type { VNode } from 'preact';
import type { StatusJson } from '../../../lib/api/status.ts';
import { type Headline, headlineOf } from '../../../lib/problems/problems.ts';
import { api } from '../../api/client.ts';
import { isGuest, session } from '../../api/session.ts';
import { useQueryHere } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { attention, folders, house as words, restore } from '../../locales/later-texts.ts';
import { problems } from '../../state/problems.ts';
import { useRestoreDisks } from '../../state/restore.ts';
import { RemedyButton } from '../../widgets/problems/remedy-button.tsx';
import { sentencesOf } from '../../widgets/problems/texts.ts';
import { reliesOn } from '../../widgets/protection.tsx';
import { RestoreCard } from '../../widgets/restore/restore-card.tsx';

const dismissLibraries = (): void => void api('POST /api/missing-libraries/dismiss').catch(showError);

/** Needs the computer's own login, because paths are private. */
function IgnoreFiles(): VNode[] {
  const { value = [] } = useQueryHere('GET /api/folders', {}, ['scan']).value;
  const labels = value.flatMap(({ ignoreFiles = [] }) => ignoreFiles.map(({ label }) => label));
  return labels.map((label) => (
    <b key={label} class="ignore-file">
      {label}
    </b>
  ));
}

export function Safety({ now }: { readonly now: StatusJson }): VNode {
  const backups = useRestoreDisks();
  const isLoading = session.value?.machine && !backups.value && !backups.error;
  const { songs = 0, total = 0, offline = [] } = now.copies?.protection ?? {};
  const { unreadableFolders } = now.catalog;
  const headlines: Record<Headline, string> = {
    'not-restored': words.notRestored,
    retiring: words.retiring(now.peer.name),
    counting: words.counting,
    attention: words.needsAttention,
    empty: unreadableFolders ? folders.unreadable(unreadableFolders, now.peer.name) : words.empty,
    'all-safe': words.allSafe,
    'some-safe': words.someSafe(songs, total),
    'none-safe': words.noneSafe,
  };
  return (
    <>
      <h1>{headlines[isLoading ? 'counting' : headlineOf(now, { backups: backups.value })]}</h1>
      {offline.length > 0 && (
        <p class="soft" dir="auto">
          {offline.map(reliesOn).join(' ')}
        </p>
      )}
      <RestoreCard {...backups} />
      {problems.value.length > 0 && (
        <ul class="attention" aria-label={attention.title}>
          {problems.value.map((problem) => (
            <li key={sentencesOf(problem)[0]} data-severity={problem.severity}>
              <p dir="auto">
                {sentencesOf(problem).join(' ')}
                {problem.kind === 'ignored-songs' && session.value?.machine && <IgnoreFiles />}
              </p>
              {!isGuest.value && <RemedyButton problem={problem} />}
              {!isGuest.value && problem.kind === 'missing-libraries' && (
                <Button onClick={dismissLibraries}>{restore.dismiss}</Button>
              )}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
