// Works out the settings of a run: what was asked for, else what the last start used, else the default.
import { PeerError } from '../../../lib/errors.ts';
import {
  chooseFolders,
  type DroppedFolder,
  droppedFolders,
  type FolderSource,
  type KnownPaths,
} from './folder-choice.ts';
import type { StartSettings } from '../settings/settings-format.ts';

export type SettingName = Exclude<keyof StartSettings, 'addedFolders' | 'realPaths'>;

export interface StartRequest extends Pick<StartSettings, SettingName> {
  /** Settings that go back to their default, unless they are given too. */
  readonly reset?: readonly SettingName[] | undefined;
  /** Finds the folder to share when none is given or remembered. */
  readonly defaultFolder?: (() => Promise<string | undefined>) | undefined;
}

export interface StartPlan {
  /** What applies now, and is remembered for the next start. */
  readonly settings: StartSettings;
  /** The settings that were taken over from the last start. */
  readonly reused: readonly SettingName[];
  /** The paths to scan. */
  readonly folders: readonly string[];
  /** The real paths of the last run's folders. */
  readonly formerFolders: readonly string[];
  readonly folderSource: FolderSource;
  readonly dropped: readonly DroppedFolder[];
  readonly suggestedFolder?: string | undefined;
  readonly warnings: readonly string[];
}

/** @throws PeerError BAD_USAGE */
export async function planStart(request: StartRequest, last: StartSettings, known: KnownPaths): Promise<StartPlan> {
  const { reset = [], defaultFolder = async () => undefined } = request;
  const folderRequest = { given: request.folders, reset: reset.includes('folders'), last, known, defaultFolder };
  const { source, paths, remember, suggestedFolder, warnings } = await chooseFolders(folderRequest);
  const dropped = await droppedFolders(paths, folderRequest);

  const reused: SettingName[] = source === 'remembered' ? ['folders'] : [];
  const choose = <Name extends SettingName>(name: Name): StartSettings[Name] | undefined => {
    const given: StartSettings[Name] = (request as StartSettings)[name];
    if (given !== undefined || reset.includes(name)) return given;
    if (last[name] || last[name] === 0) reused.push(name);
    return last[name];
  };
  const settings: StartSettings = {
    ...last,
    ...remember,
    name: choose('name'),
    cacheBytes: choose('cacheBytes'),
    speaker: choose('speaker'),
    soundCard: choose('soundCard'),
    cloudFiles: choose('cloudFiles'),
  };
  if (request.soundCard !== undefined && !settings.speaker)
    throw new PeerError('BAD_USAGE', '--sound-card needs --speaker');
  // The sound card stays remembered while the speaker is off, but is not in use.
  const inUse = reused.filter((name) => name !== 'soundCard' || settings.speaker);
  const formerFolders = [...(last.folders ?? []), ...(last.addedFolders ?? [])].map(
    (path) => last.realPaths?.[path] ?? path,
  );
  return {
    settings,
    reused: inUse,
    folders: paths,
    formerFolders,
    folderSource: source,
    dropped,
    suggestedFolder,
    warnings,
  };
}
