// The button that begins a radio.
import { Button } from '../../components/controls.tsx';
import { type RadioSeed, startRadio } from '../../state/player/radio.ts';
import { radio as words } from '../../locales/texts.ts';
import { needsComputer } from '../../components/needs-computer.tsx';

export const RadioButton = ({ text = words.radio, ...beginning }: RadioSeed & { readonly text?: string }) => (
  <Button icon="radio" disabled={beginning.from.length === 0} {...needsComputer(() => startRadio(beginning))}>
    {text}
  </Button>
);
