// Alarms, which wake people with music on a speaker.
import type { FeatureContext } from '../../core/feature-context.ts';
import type { StationRelay } from '../stations/relay.ts';
import { AlarmClock } from './alarm-clock.ts';
import { alarmHandlers } from './routes.ts';

export function openAlarms({ core, clock, trouble, playbackShutdown }: FeatureContext, stations: StationRelay) {
  const alarmClock = new AlarmClock({ core, stations, clock, onError: trouble('alarm') });
  playbackShutdown.add(() => alarmClock.stop());
  core.onEvent(({ kind, changes }) => {
    if (kind !== 'userData') return;
    // Accounts matter because the alarms of someone who has lost theirs don't ring.
    if (changes?.some((change) => change.kind === 'alarms' || change.kind === 'accounts') ?? true) alarmClock.check();
  });
  return { alarmClock, handlers: alarmHandlers(alarmClock) };
}
