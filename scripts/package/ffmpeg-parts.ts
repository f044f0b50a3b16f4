// Everything that the program asks of ffmpeg, by the names that ffmpeg's `configure` uses. The ffmpeg in the Windows
// downloads has nothing else, and test/integration/project/ffmpeg-parts.ts holds the code to this list.
const RAW = ['pcm_u8', 'pcm_s16le', 'pcm_s24le', 'pcm_s32le', 'pcm_f32le'];

export const FFMPEG_PARTS = {
  protocol: ['file', 'pipe', 'http', 'tcp'],
  indev: ['lavfi'],
  demuxer: 'aac aiff ape asf dsf flac matroska mov mp3 mpc mpc8 mpegts ogg wav wv'.split(' '),
  parser: 'aac aac_latm ac3 dca flac mpegaudio opus vorbis'.split(' '),
  decoder: [
    ...'aac aac_latm ac3 eac3 dca gsm_ms mp1float mp2float mp3float mpc7 mpc8 opus speex vorbis'.split(' '),
    ...'alac ape flac tta wavpack wmalossless wmapro wmav1 wmav2 wmavoice'.split(' '),
    ...'adpcm_ima_qt adpcm_ima_wav adpcm_ms dsd_* pcm_*'.split(' '),
  ],
  encoder: ['aac', 'flac', 'libmp3lame', 'libopus', ...RAW],
  muxer: ['adts', 'flac', 'mp3', 'null', 'ogg', 'wav', ...RAW],
  // ffmpeg adds the first four by itself, to convert samples and to cut.
  filter: ['aformat', 'anull', 'aresample', 'atrim', 'ametadata', 'anullsrc', 'apad', 'concat', 'ebur128'],
};
