// Plays a station in this browser, and tells the listener when that fails.
import { signal } from '@preact/signals';
import type { ApiError } from '../../api/client.ts';
import { showToast } from '../../components/toast.tsx';
import { stationProblems as words } from '../../locales/later-texts.ts';
import type { Tuner } from '../engine/live.ts';
import { stayTuned } from '../engine/tuner.ts';

export const isFailing = signal(false);

const PROBLEMS: Readonly<Record<string, keyof typeof words>> = {
  FORMAT: 'format',
  LOCAL_ADDRESS: 'localAddress',
  NEEDS_FFMPEG: 'needsFfmpeg',
  UNSUPPORTED: 'unsupported',
};

export const tuneIn: Tuner = (tuning) =>
  stayTuned(tuning, (fails) => (isFailing.value = fails)).catch(({ code = '' }: Partial<ApiError>) =>
    showToast(words[PROBLEMS[code] ?? 'failed']),
  );
