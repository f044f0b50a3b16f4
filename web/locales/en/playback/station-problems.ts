// Problems with playing an internet radio station.
export const stationProblems = {
  reconnecting: 'Can’t reach the station. Reconnecting…',
  failed: 'Couldn’t play this station. Check its address and your internet connection.',
  localAddress:
    'This station is on your own network or hidden by a proxy. To allow it, an owner has to add its address again.',
  format: 'This device can’t play this station’s format. Try another device.',
  unsupported: 'This stream is encrypted or in an unsupported format. Look for the station’s MP3 or AAC stream.',
  needsFfmpeg: 'This station needs ffmpeg. Install it on one of your computers.',
};
