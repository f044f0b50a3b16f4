// Texts about playback devices.

export const devices = {
  title: 'Connect to a device',
  thisOne: 'This device',
  of: { computer: 'computer', phone: 'phone', tablet: 'tablet', speaker: 'speaker' },
  ofPerson: (person: string, type: string): string => `${person}’s ${type}`,
  on: (device: string): string => `on ${device}`,
  whose: (person: string, where: string): string => `${person}’s music ${where}`,
  hereAndOn: (device: string): string => `here and on ${device}`,
  other: 'another device',
  andMore: (device: string, others: string): string => `${device} and ${others} more`,
  hasProblem: 'Speaker problem',
};
