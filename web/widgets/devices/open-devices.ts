// Opens the device picker, which loads after the first screen.
import { lazyModule } from '../../components/lazy-module.ts';
import { showError } from '../../components/toast.tsx';

const loadSheet = lazyModule(() => import('./devices-sheet.tsx'));

export const openDevices = (): void => void loadSheet().then(({ showDevicesSheet }) => showDevicesSheet(), showError);
