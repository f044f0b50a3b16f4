import { showError } from '../../components/toast.tsx';

/** Runs a button's action, and shows a message if it fails. */
export const act = (work: Promise<unknown>): void => void work.catch(showError);
