// The dialog that starts a restore from a backup disk, and asks about privacy and namesakes where that is needed.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { RebuiltJson } from '../../../lib/api/backups.ts';
import type { RestoreDiskJson } from '../../../lib/api/restore-offers.ts';
import { apiHere } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { openSession, session } from '../../api/session.ts';
import { houseDisks } from '../../api/status.ts';
import { navigate } from '../../components/navigate.ts';
import { closeSheet, openSheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { backupDisks, backups, network, restore as words } from '../../locales/later-texts.ts';
import { finishFirstRun } from '../../state/first-run.ts';
import { diskRestore, latestRestore, setDiskRestore } from '../../state/restore.ts';
import { ChangeSheet, others } from '../accounts/network-sheets.tsx';
import { enter, loginIn, PasswordInput } from '../accounts/person-sheets.tsx';
import { setWithData, UserDataQuestion } from '../accounts/user-data-question.tsx';
import { TargetFolder } from './target-folder.tsx';

interface Props {
  readonly disk: RestoreDiskJson;
  readonly folder: string;
  readonly onlyMissing: boolean;
}

const Namesakes = ({ people }: RebuiltJson): VNode => (
  <>
    <p role="alert">{backups.accountsMore(people.join(', '))}</p>
    <label class="line">
      <input type="checkbox" name="samePeople" required />
      {backups.samePeople}
    </label>
  </>
);

export const Owner = ({ people, ownerExists }: Pick<RebuiltJson, 'people' | 'ownerExists'>): VNode => (
  <>
    <div class="setting-note" role="radiogroup" aria-label={words.who}>
      <b role="alert">{words.who}</b>
      <p class="small soft">{ownerExists ? words.ownerAgain : words.ownerMore}</p>
      {people.map((name) => (
        <label key={name} class="line">
          <input type="radio" name="name" value={name} required />
          {name}
        </label>
      ))}
    </div>
    <PasswordInput isOwn isFirst={false} />
  </>
);

function RestoreDiskSheet({ disk, folder, onlyMissing }: Props): VNode {
  const { from, house } = disk;
  const withData = useSignal(disk.backup !== null);
  const asked = useSignal<RebuiltJson | undefined>(undefined);

  // The card counts the songs that were never here, but a restore also writes those of computers that are off.
  const songs = useSignal(onlyMissing && disk.songs > 0 ? undefined : disk.songs);
  const onCount = onlyMissing ? (count: number) => (songs.value = count) : undefined;
  const hasMusic = (songs.value ?? disk.missing.songs) > 0;

  const goPrivate = withData.value && disk.isPrivate && session.value?.open;
  const savingDisks = goPrivate ? houseDisks.value.filter((one) => one.withData) : [];
  const keepsSaving = useSignal(true);

  const hasUnreadable = useSignal(false);
  useEffect(() => {
    const listing = apiHere('POST /api/backup-disk/list', { body: { from } });
    listing.then(({ unreadable }) => (hasUnreadable.value = unreadable.length > 0), console.warn);
  }, [from]);

  const restore = async (_: string, form: FormData): Promise<void> => {
    const to = disk.songs > 0 ? String(form.get('to') ?? folder).trim() : undefined;
    const backup = (withData.value && disk.backup) || undefined;
    const owner = form.has('password') ? loginIn(form) : undefined;
    const body = { from, house, to, backup, onlyMissing, goPrivate, owner, samePeople: form.has('samePeople') };

    if (!keepsSaving.value) for (const one of savingDisks) await setWithData(one, false);
    // The house may have become private even if a later step failed.
    const result = await apiHere('POST /api/backup-disk/rebuild', { body }).finally(openSession);
    if (result.question) return void (asked.value = result);

    // A restore that continues an interrupted one also reports what that one brought back.
    const earlier = diskRestore.value?.disk.from === from ? diskRestore.value : undefined;
    const invitations = [...(earlier?.invitations ?? []), ...result.invitations];
    // The user data is merged before the music arrives, when its songs are still unknown.
    const data = result.data && hasMusic ? { ...result.data, unknownSongs: 0 } : result.data;
    latestRestore.value = result.music;
    setDiskRestore({ disk, awaitsMusic: hasMusic, invitations, data: data ?? earlier?.data ?? null });

    if (owner) await enter(owner.name, owner.password).catch(showError);
    reconnections.value += 1;
    changes.network.value += 1;

    closeSheet();
    finishFirstRun();
    navigate('/restore');
  };

  const Question = asked.value?.question === 'samePeople' ? Namesakes : Owner;
  return (
    <ChangeSheet
      title={words.from(disk.name)}
      action={goPrivate ? words.goPrivate : words.title}
      onSend={restore}
      isWaiting={songs.value === undefined}
    >
      {disk.songs > 0 && <TargetFolder folder={folder} selection={{ from, house, onlyMissing }} onCount={onCount} />}
      {hasMusic && disk.backup !== null && (
        <label class="line">
          <input type="checkbox" checked={withData.value} onChange={() => (withData.value = !withData.value)} />
          {backupDisks.withData}
        </label>
      )}
      <p class="soft small">{onlyMissing ? words.onlyMissing : backups.mergeMore}</p>
      {hasUnreadable.value && <p class="setting-fault">{words.unreadable}</p>}
      {goPrivate && (
        <p>
          {words.wasPrivate} {others() > 0 && network.outside(others())}
        </p>
      )}
      {savingDisks.length > 0 && (
        <UserDataQuestion
          question={backupDisks.keepSaving(savingDisks.map(({ name }) => name))}
          onAnswer={(answer) => (keepsSaving.value = answer)}
        />
      )}
      {withData.value && asked.value && <Question {...asked.value} />}
    </ChangeSheet>
  );
}

export const openRestoreDisk = (props: Props): void => openSheet(<RestoreDiskSheet {...props} />);
