// A line that shows what a command is doing and is overwritten in place. Pipes and dumb terminals get nothing.
import { columnsOf } from './table.ts';
import { fit } from './text.ts';

export interface Progress {
  show(text: string): void;
  clear(): void;
}

const ERASE_LINE = '\r\x1b[K';

export function progressLine(stream: NodeJS.WriteStream): Progress {
  const isLive = stream.isTTY && process.env['TERM'] !== 'dumb';
  const show = (text: string): void => {
    if (isLive) stream.write(ERASE_LINE + fit(text, columnsOf(stream) - 1).trimEnd());
  };
  return { show, clear: () => show('') };
}
