/** Has some work run whenever it is called, but never twice at the same time: a call while it runs has it run once more
 *  afterwards. During a scan, changes come faster than some answers, which would otherwise never be shown. */
export function oneAtATime(work: () => Promise<unknown>): () => void {
  let isRunning = false;
  let isWanted = false;
  const run = async (): Promise<void> => {
    isRunning = true;
    while (isWanted) {
      isWanted = false;
      await work().catch(console.warn);
    }
    isRunning = false;
  };
  return () => {
    isWanted = true;
    if (!isRunning) void run();
  };
}
