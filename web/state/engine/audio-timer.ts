// Calls back at a time on an audio node's clock.

/** Unlike a timeout, a silent source waits during a pause, and isn't delayed in a hidden page. */
export function atAudioTime(node: AudioNode, seconds: number, callback: () => void): void {
  const cue = new ConstantSourceNode(node.context, { offset: 0 });
  cue.connect(node);
  cue.onended = callback;
  cue.start();
  cue.stop(seconds);
}
