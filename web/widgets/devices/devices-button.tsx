// The button that opens the device picker, which loads after the first screen.
import type { VNode } from 'preact';
import { IconButton } from '../../components/controls.tsx';
import { lazyModule } from '../../components/lazy-module.ts';
import { needsComputer } from '../../components/needs-computer.tsx';
import { showError } from '../../components/toast.tsx';
import { devices as words } from '../../locales/texts.ts';
import { elsewhere } from '../../state/player/devices.ts';

const loadSheet = lazyModule(() => import('./devices-sheet.tsx'));

export const openDevices = (): void => void loadSheet().then(({ showDevicesSheet }) => showDevicesSheet(), showError);

export const DevicesButton = (props: { readonly class?: string }): VNode => (
  <IconButton
    icon="speaker"
    label={words.title}
    aria-pressed={elsewhere.value !== undefined}
    {...needsComputer(openDevices)}
    {...props}
  />
);
