// The button that begins a radio.
import { Button } from '../components/controls.tsx';
import { tellTrouble } from '../components/toast.tsx';
import { type Beginning, startRadio } from './radio.ts';
import { radio as words } from './words.ts';

export const RadioButton = ({ text = words.radio, ...beginning }: Beginning & { readonly text?: string }) => (
  <Button
    icon="radio"
    disabled={beginning.from.length === 0}
    onClick={() => void startRadio(beginning).catch(tellTrouble)}
  >
    {text}
  </Button>
);
