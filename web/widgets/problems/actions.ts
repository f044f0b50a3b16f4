// The label and the target of each remedy's button.
import { entryFor } from '../../../lib/api/later-values.ts';
import { DISK_FAILURES } from '../../../lib/disk-failures.ts';
import type { KINDS, Problem, ProblemKind, Remedy } from '../../../lib/problems/kinds.ts';
import {
  access,
  attention as words,
  backupDisks,
  restore,
  thisComputer,
  unreachable,
} from '../../locales/later-texts.ts';
import { diskFailure } from '../../locales/texts.ts';
import { sectionAddress, THIS_COMPUTER } from '../../state/settings-sections.ts';

export type Action = { readonly label: string } & (
  | { readonly kind: 'page'; readonly path: string }
  /** Lists the songs that only the problem's computer has. */
  | { readonly kind: 'songs' }
  /** Explains something that can't be fixed from a browser. */
  | { readonly kind: 'advice'; readonly text: string }
);

type KindWith<R extends Remedy> = { [K in ProblemKind]: (typeof KINDS)[K][1] extends R ? K : never }[ProblemKind];

const page = (label: string, path: string): Action => ({ kind: 'page', label, path });
const settings = (label: string, section: string): Action => page(label, sectionAddress(section));
const advice = (text: string): Action => ({ kind: 'advice', label: words.howToFix, text });

const reconnect = ({ disk }: Problem<'disk-overdue' | 'disk-unplugged'>): Action =>
  advice(disk.isComputerOffline ? backupDisks.switchOn(disk.computer.name) : backupDisks.connect);

const ADVICE: { readonly [K in KindWith<'advice'>]: (problem: Problem<K>) => Action } = {
  'cannot-save': ({ cause }) => advice(words.diskAdvice[cause]),
  'disk-shared': ({ disk }) => advice(backupDisks.unshare(disk.sharedBy ?? [])),
  'disk-failing': ({ disk }) =>
    advice(`${words.diskAdvice.failing} (${diskFailure(disk.error ?? DISK_FAILURES.unknown)})`),
  'disk-overdue': reconnect,
  'disk-unplugged': reconnect,
  'checking-files': ({ computer }) => advice(words.keepChecking(computer.name)),
  'backup-waiting': () => advice(backupDisks.waiting),
  unreachable: ({ computer, member: { name, cause, tunnel } }) =>
    advice(entryFor(unreachable.advice, cause)?.({ here: computer.name, name, tunnel: tunnel ?? '' }) ?? ''),
  'other-version': () => advice(words.update),
  'other-house': () => settings(words.openSettings, 'network'),
};

/** A remedy with a dialog also has a page, which tells a browser without the login how to get it. */
const ACTIONS: { readonly [R in Remedy]: (problem: Problem<KindWith<R>>) => Action } = {
  advice: (problem) => (ADVICE[problem.kind] as (one: Problem) => Action)(problem),
  'recover-database': () => settings(words.recover, 'logins'),
  'restore-user-data': () => page(backupDisks.restore, '/restore#backups'),
  'restore-disk': () => page(restore.title, '/restore'),
  'open-trash': () => page(words.openTrash, '/recovery'),
  'check-folders': () => settings(words.checkFolders, 'folders'),
  'set-libraries': () => settings(words.setLibraries, 'folders'),
  repair: () => settings(words.repair, 'damaged'),
  'restore-copies': () => settings(words.restoreFiles, 'copy-only'),
  'trust-network': ({ severity }) => settings(severity === 'notice' ? words.openSettings : access.trust, 'network'),
  'make-private': () => page(access.makePrivate, '/house#people'),
  'join-house': ({ computer }) => settings(access.add(computer.name), 'network'),
  'finish-private': () => page(words.finishPrivate, '/house#people'),
  invite: () => page(access.whatToDo, '/house#people'),
  'show-songs': () => ({ kind: 'songs', label: words.showSongs }),
  'add-disk': () => settings(backupDisks.add, 'copies'),
  'check-disk': () => settings(words.checkDisk, 'copies'),
  'check-copies': () => settings(words.openSettings, 'copies'),
  'turn-on-copies': () => settings(words.turnOnCopies, 'safety'),
  'turn-on-check': () => settings(words.turnOnCheck, 'damaged'),
  'make-space': ({ computer }) => settings(words.makeSpace(computer.name), 'copies'),
  'check-network': () => settings(thisComputer.checkNetwork, 'logins'),
  'cancel-leaving': () => page(access.whatToDo, THIS_COMPUTER),
};

export const actionOf = (problem: Problem): Action => (ACTIONS[problem.remedy] as (one: Problem) => Action)(problem);
