// Texts for the device picker and for network speakers.
import type { SpeakerProblemCode } from '../../../../lib/api/playback.ts';
import type { LaterValue } from '../../../../lib/api/later-values.ts';

export const devicePicker = {
  pressPlay: (person: string): string => `${person} wants to play music on this device. Press play once to allow it.`,
  taken: (person: string, device: string): string => `${person} took over ${device}, so your music is paused.`,
  selected: 'Selected',
  playsThere: (person: string, song: string): string => `${person}: ${song}`,
  nothing: 'Not playing',
  soundsNow: 'Now playing',
  inStep: (ms: string): string => `In sync (within ${ms} ms)`,
  late: (device: string): string => `Audio delay for ${device}`,
  lateBy: (ms: string): string => `${ms} ms`,
  lateMore: 'Hearing an echo? Bluetooth adds a delay. Adjust the slider until both rooms are in sync.',
  playOn: (device: string): string => `Play on ${device}`,
  addTo: (device: string): string => `Also play on ${device}`,
  takeFrom: (device: string): string => `Stop playing on ${device}`,
  control: 'Control',
  controlIt: (device: string): string => `Control playback on ${device}`,
  volumeOf: (device: string): string => `Volume on ${device}`,
  rename: (device: string): string => `Rename ${device}`,
  renameOrHide: (device: string): string => `Rename or hide ${device}`,
  hide: 'Hide this speaker',
  isHidden: (device: string): string => `${device} is hidden. You can unhide it in [Speakers].`,
  noSync: 'UPnP, DLNA and Google Cast speakers can’t play in sync with other rooms.',
  networkSpeakers: 'Speakers',
  networkSpeakersMore:
    'Amplifiers, TVs and speakers that support UPnP, DLNA or Google Cast appear in the device list automatically. These settings apply to everyone.',
  discovery: 'Look for speakers',
  hiddenSpeakers: 'Hidden speakers',
  unhide: 'Unhide',
  unhideIt: (device: string): string => `Unhide ${device}`,
  name: 'Device name',
  save: 'Save',
  alone: 'No other devices found. Open the web app on another computer or phone.',
  useAsSpeaker: (name: string): string => `Use ${name} as a speaker`,
  // The server's sentence is in English already. Other languages go by the code.
  problem: (english: string, _code?: SpeakerProblemCode | LaterValue): string => english,
};
