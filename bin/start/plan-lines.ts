// The lines of `start` that say what it shares, and which settings it took over from last time.
import { displayPath } from '../../lib/system/path-bytes.ts';
import type { DroppedFolder } from '../../peer/core/startup/folder-choice.ts';
import type { SettingName, StartPlan } from '../../peer/core/startup/start-plan.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { formatBytes, printable, quoted } from '../output/text.ts';

const FOLDERS_SHOWN_MAX = 10;

/** The word for each setting in `--reset`. */
export const RESET_WORDS: Readonly<Record<SettingName, string>> = {
  folders: 'folders',
  name: 'name',
  cacheBytes: 'cache',
  speaker: 'speaker',
  soundCard: 'sound-card',
  cloudFiles: 'cloud-files',
};

export function planLines(plan: StartPlan): (readonly [heading: string, text: string])[] {
  const { folders, folderSource, suggestedFolder, reused, settings } = plan;
  const lines: (readonly [string, string])[] = [['sharing', folderList(folders)]];
  if (suggestedFolder !== undefined) {
    const command = commandFor(`start ${printable(quoted(suggestedFolder))}`);
    lines.push(['', `not found; to share your Music folder instead, press Ctrl+C and run: ${command}`]);
  }
  if (folderSource === 'inferred') {
    lines.push([
      '',
      `detected from the songs you shared before upgrading; to change them, see: ${commandFor('folders --help')}`,
    ]);
  }

  for (const folder of plan.dropped) lines.push(['', droppedText(folder)]);
  if (settings.speaker) lines.push(['speaker', 'on; to turn it off, start with --no-speaker']);

  if (reused.length > 0) {
    const described: Record<SettingName, string> = {
      folders: 'folders',
      name: `name ${printable(settings.name ?? '')}`,
      cacheBytes: `${formatBytes(settings.cacheBytes ?? 0)} for copies`,
      speaker: 'speaker',
      soundCard: `sound card ${printable(settings.soundCard ?? '')}`,
      cloudFiles: 'cloud files',
    };
    lines.push(['reusing', `${reused.map((name) => described[name]).join(', ')} (from last time)`]);
    const words = reused.map((name) => RESET_WORDS[name]).join(',');
    lines.push(['', `to go back to the defaults, ${runHere(`start --reset ${words}`)}`]);
  }
  return lines;
}

export function droppedText({ path, isMissing, except }: DroppedFolder): string {
  const rest = except.length > 0 ? `, apart from ${folderList(except)}` : '';
  const when = isMissing ? " once it's back" : '';
  const command = commandFor(`folders add ${printable(quoted(path))}`);
  return `stopped sharing ${folderList([path])}${rest}; to share it again${when}, run: ${command}`;
}

function folderList(folders: readonly string[]): string {
  if (folders.length === 0) return `no music folder; to share one, use the web app or ${runHere('folders add DIR')}`;
  const shown = folders.slice(0, FOLDERS_SHOWN_MAX).map((folder) => printable(displayPath(folder)));
  return `${shown.join(', ')}${folders.length > shown.length ? ` and ${folders.length - shown.length} more` : ''}`;
}
