// Decides whether a computer may be switched off.
import type { SafeJson } from '../../../lib/api/copies.ts';
import type { OutageJson } from '../../../lib/api/house.ts';
import type { HouseComputer } from '../../state/house-computers.ts';
import { switchOff as words } from '../../locales/later-texts.ts';

export interface Facts {
  readonly computer: Pick<HouseComputer, 'isOnline' | 'isUnreachable' | 'name' | 'only'>;
  /** Whether no other computer is online. */
  readonly isLast: boolean;
  /** `outage` and `vanishing` are undefined until they have loaded. */
  readonly outage: OutageJson | undefined;
  readonly vanishing: Pick<NonNullable<SafeJson['vanishing']>, 'scanning' | 'total'> | undefined;
}

export interface Verdict {
  readonly tone: 'yes' | 'no' | 'neutral';
  readonly text: string;
}

export function verdictOf({ computer, isLast, outage, vanishing }: Facts): Verdict {
  const { name, only } = computer;
  const keepOn = (reasons: readonly string[]): Verdict => ({ tone: 'no', text: words.keepOn(name, reasons) });
  // An unreachable computer may still be playing music for others.
  if (computer.isUnreachable) return { tone: 'no', text: words.unreachable(name) };
  if (!computer.isOnline)
    return only > 0 ? { tone: 'no', text: words.isMissed(name, only) } : { tone: 'neutral', text: words.isOff(name) };
  if (isLast) return keepOn([words.isLast]);

  const songs = only || (vanishing?.total ?? 0);
  const silenced = new Set(outage?.listeners.filter(({ silent }) => silent).map(({ person }) => person));
  const reasons = [
    songs > 0 && words.songs(songs),
    outage?.alarms && words.alarms(outage.alarms),
    silenced.size > 0 && words.interrupts([...silenced]),
    vanishing?.scanning && words.scanning,
  ].filter((reason) => typeof reason === 'string');
  if (reasons.length > 0) return keepOn(reasons);

  if (!outage || !vanishing) return { tone: 'neutral', text: words.checking(name) };
  if (vanishing.scanning === null) return { tone: 'no', text: words.unreachable(name) };
  if (!outage.responded) return { tone: 'neutral', text: words.songsOnly(name) };
  const { speakers = [] } = outage;
  return { tone: 'yes', text: speakers.length > 0 ? words.yesBut(name, speakers) : words.yes(name) };
}
